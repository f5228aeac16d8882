//! Runs the rules on source files and builds the report.

mod alternatives;
mod causes;
#[cfg_attr(
    not(feature = "cli"),
    allow(dead_code, reason = "only the settings file defines checks")
)]
pub(crate) mod checks;
mod commands;
mod continuation;
pub(crate) mod fix;
pub(crate) mod preview;
pub(crate) mod project;
mod read_errors;
mod related;
mod role;
pub(crate) mod selector;
pub(crate) mod suppress;
mod survey;
pub(crate) mod threads;
mod trial;

use std::sync::OnceLock;

use causes::Trials;
use cib_model::analysis::Upgrade;
use cib_model::cib::WellFormed;
use cib_model::facts::{Agent, Platform, Profile, Schema};
use cib_model::input::{FileId, FileKind, Translation};
use cib_model::resolved::Model;
use cib_model::schema::ValidationReport;
use cib_model::secrets::Secrets;
use cib_model::text::Language;
use cib_model::value::DateTime;
use cib_model::xml::{Root, XmlRecovery};
use cib_model::{Cluster, Parsed, SourceFile, Span, Version, parse};
use cib_rules::finding::Finding;
use cib_rules::{Context, ProfileOverride, Rule, Severity, reading};
use foldhash::HashSet;
use preview::{Previewer, Previews};
use read_errors::{
    foreign_document, malformed_libvirt_xml_finding, map_to_original, syntax_finding,
};
use related::RelatedFiles;
use survey::CibInfo;

use crate::linter::selector::{RuleSelector, is_own_id};
use crate::linter::suppress::allow::Allow;
use crate::linter::suppress::review::{Origin, Review};
use crate::linter::threads::Processors;
use crate::report::broken_fencing::breaks_fencing;
use crate::report::links::{FindingId, Links};
use crate::report::not_checked::{Cause, syntax, unjudged};
use crate::report::{FileReport, Report, ReportedFinding, help};

/// The settings of a [`Linter`]: which rules run, and for which kind of cluster.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Config {
    /// The Pacemaker release to check for. `None` selects the release that wrote the document, else the newest known.
    pub pacemaker: Option<Version>,
    /// The corosync release to check for. `None` infers it from a package list, the CIB or `corosync.conf`.
    pub corosync: Option<Version>,
    /// The schema to validate against. `None` selects the one that the document names.
    pub schema: Option<&'static Schema>,
    /// The release that the cluster will be upgraded to. Most rules of the category `upgrade` report nothing without
    /// it.
    pub target: Option<Version>,
    /// The platform that the cluster will be upgraded to. Rules then check what it ships and supports. Its Pacemaker
    /// release is the default for [`target`](Self::target).
    pub platform: Option<&'static Platform>,
    /// The current time. `None` skips time-dependent checks, so that a report depends only on the files.
    pub now: Option<DateTime>,
    /// The profiles whose vendor recommendations are checked.
    pub profiles: Vec<&'static Profile>,
    /// Metadata of the agents installed on the cluster, which overrides the built-in metadata. If two have the same
    /// name, the first wins.
    pub agents: Vec<Agent>,
    /// The tool whose commands the help shows. `None` selects the tool that printed the configuration.
    pub commands: Option<Language>,
    /// Whether rules also simulate failures in large clusters, which can take seconds.
    pub drill: bool,
    /// The rules that run, in this order.
    pub rules: Vec<&'static Rule>,
    /// Severity overrides. If several match a rule, the last wins.
    pub severities: Vec<(RuleSelector, Severity)>,
    /// The findings to accept instead of reporting them.
    pub allows: Vec<Allow>,
    /// The platform that the cluster runs on, if the user has stated it.
    pub(crate) current_platform: Option<&'static Platform>,
    /// The node on which a script runs.
    pub(crate) local_node: Option<String>,
    /// The patterns of the values that a comparison treats as state.
    pub(crate) ignored_values: Vec<String>,
    /// The team's own checks. One runs if [`rules`](Self::rules) has its rule.
    pub(crate) checks: Vec<checks::Check>,
    /// The team's replacements for values of the profiles.
    pub(crate) overrides: Vec<ProfileOverride>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            pacemaker: None,
            corosync: None,
            schema: None,
            target: None,
            platform: None,
            now: None,
            profiles: Vec::new(),
            agents: Vec::new(),
            commands: None,
            drill: false,
            rules: cib_rules::ALL.to_vec(),
            severities: Vec::new(),
            allows: Vec::new(),
            current_platform: None,
            local_node: None,
            ignored_values: Vec::new(),
            checks: Vec::new(),
            overrides: Vec::new(),
        }
    }
}

/// Findings, each with the rule that produced it.
type RuleFindings = Vec<(&'static Rule, Finding)>;

/// Runs rules over configurations.
#[derive(Debug, Default)]
pub struct Linter {
    config: Config,
    processors: Processors,
    /// Whether only the location, severity and message of each finding are needed.
    is_brief: bool,
    previews: Previews,
    /// The findings that get no preview, because they are accepted or known.
    hidden: HashSet<FindingId>,
}

impl Linter {
    /// Creates a linter with these settings.
    pub fn new(config: Config) -> Self {
        Self {
            config,
            ..Self::default()
        }
    }

    /// Declares that nothing else is linted at the same time, so that this linter may use all processors.
    #[cfg(feature = "cli")]
    pub(crate) fn with_all_processors(mut self) -> Self {
        self.processors.are_idle = true;
        self
    }

    /// Skips the help, fix and related locations of findings, for output that does not show them.
    #[cfg(feature = "cli")]
    pub(crate) fn without_details(mut self) -> Self {
        self.is_brief = true;
        self.with_previews(Previews::None)
    }

    /// Limits the work on suggestions to those that the output shows.
    pub(crate) fn with_previews(mut self, previews: Previews) -> Self {
        self.previews = previews;
        self
    }

    /// Returns a linter with the same settings, for findings whose help is not shown.
    pub(crate) fn without_previews(&self) -> Self {
        Self::new(self.config.clone()).with_previews(Previews::None)
    }

    pub(crate) fn is_brief(&self) -> bool {
        self.is_brief
    }

    pub(crate) fn is_enabled(&self, rule: &str) -> bool {
        self.config.rules.iter().any(|own| own.id == rule)
    }

    pub(crate) fn config(&self) -> &Config {
        &self.config
    }

    /// Lints one source. Never fails: a text that cannot be parsed produces a finding.
    pub fn lint(&self, source: &SourceFile) -> Report {
        self.lint_cluster(std::slice::from_ref(source))
    }

    /// Lints the files of one cluster: its CIB and related files, in any order. They are identified by content
    /// ([`FileKind`]).
    ///
    /// If there are several CIBs, each is a separate cluster. The other files cannot be assigned to one of them, and
    /// are checked without a CIB.
    ///
    /// Accepted findings are left out; [`review`](Self::review) returns them too.
    pub fn lint_cluster(&self, sources: &[SourceFile]) -> Report {
        self.filter(self.lint_unfiltered(sources, false), sources)
            .report
    }

    /// Returns all findings, accepted or not, and the record of what was not checked. `with_causes` also finds
    /// which findings follow from others.
    pub(crate) fn lint_unfiltered(&self, sources: &[SourceFile], with_causes: bool) -> Review {
        let is_cib = |at: &usize| FileKind::is_read_as_cib(&sources[*at]);
        let (cibs, others): (Vec<_>, Vec<_>) = (0..sources.len()).partition(is_cib);
        let main_file = match cibs[..] {
            [cib] => cib,
            _ => others.first().copied().unwrap_or_default(),
        };
        let mut review = Review::default();
        review.report.rules.clone_from(&self.config.rules);
        for source in sources {
            review.origins.push(Origin::new(main_file));
            review.report.files.push(FileReport {
                name: source.name().to_owned(),
                findings: Vec::new(),
            });
        }
        let related = RelatedFiles::read(sources);
        let secrets = Secrets::of(sources);
        let mut add = |cib, related: &RelatedFiles<'_>| {
            let mut survey = CibInfo::default();
            survey.links = with_causes.then(Links::default);
            self.add_cluster_findings(sources, cib, related, &secrets, survey, &mut review);
        };
        if let [cib] = cibs[..] {
            add(Some(cib), &related);
        } else {
            for cib in cibs {
                add(Some(cib), &RelatedFiles::default());
            }
            if !others.is_empty() || !related.companions.is_empty() {
                add(None, &related);
            }
        }
        let unread = syntax::companion_entries(sources, &related.companions, &secrets);
        review.not_checked.extend(unread);
        review
            .not_checked
            .extend(syntax::host_entries(sources, &related.hosts, &secrets));
        review.not_checked.extend(unjudged::templates(
            sources,
            &related.companions,
            &related.hosts,
        ));
        for file in &mut review.report.files {
            let findings = &mut file.findings;
            findings.sort_by_cached_key(|finding| (finding.primary.span, finding.rule.id));
        }
        review
    }

    /// Lints one CIB with its related files, and adds the findings to the report of each file.
    fn add_cluster_findings(
        &self,
        sources: &[SourceFile],
        cib: Option<usize>,
        related: &RelatedFiles<'_>,
        secrets: &Secrets<'_>,
        mut survey: CibInfo,
        review: &mut Review,
    ) {
        let nothing = placeholder_cib();
        let source = cib.and_then(|at| sources.get(at)).unwrap_or(&nothing);
        let found = self.lint_source(source, related, &mut survey);
        review.not_checked.extend(survey.entries(source, secrets));
        if cib.is_some() || review.upgrades.is_empty() {
            review.upgrades.extend(survey.upgrade.take());
            review.rolling_upgrades.extend(survey.rolling_upgrade);
        }
        let files = &mut review.report.files;
        let at = |file| match file {
            FileId::Cib => cib,
            FileId::Companion(at) => Some(at),
        };
        if let Some(file) = cib.and_then(|at| files.get_mut(at)) {
            file.findings.reserve(found.iter().map(Vec::len).sum());
        }
        for (rule, mut finding) in found.into_iter().flatten() {
            let Some(file_index) = at(finding.primary.file) else {
                continue;
            };
            let source_of = |file| at(file).and_then(|at| sources.get(at));
            if let (Some(source), Some(file)) = (sources.get(file_index), files.get_mut(file_index))
            {
                let plural = finding.plural.take();
                let finding = ReportedFinding::new(rule, finding, secrets, source, source_of);
                if let (Some(mut plural), Some(links)) = (plural, &mut survey.links) {
                    secrets.hide_in_message(plural.to_mut());
                    links.plurals.insert(FindingId::of(&finding), plural);
                }
                file.findings.push(finding);
            }
        }
        if let Some(cib) = cib
            && let Some(origin) = review.origins.get_mut(cib)
        {
            origin.main_file = cib;
            origin.identity = survey.identity.redacted(secrets);
            origin.profile_note = survey.profile_note;
            origin.language = survey.language;
            origin.last_written = survey.last_written;
            if let Some(time) = &mut origin.last_written {
                secrets.hide_in_value(time);
            }
            origin.links = survey.links.unwrap_or_default();
            origin.links.redact_effects(secrets);
        }
    }

    /// Returns the findings for a source and its related files, in several lists.
    fn lint_source(
        &self,
        source: &SourceFile,
        related: &RelatedFiles<'_>,
        survey: &mut CibInfo,
    ) -> Vec<RuleFindings> {
        if let Some(translation) = Translation::of(source) {
            return vec![self.lint_translated(source, &translation, related, survey)];
        }
        // Nearly every configuration has findings, so compute the secrets and the line index in the background.
        let prepare_findings = || {
            Secrets::of([source]).is_empty();
            source.position(0);
        };
        let threads = self.threads(source);
        let read = || WellFormed::read(source);
        let (tag, recovery) = match threads::with_background(threads, read, prepare_findings) {
            Ok(text) => match self.lint_well_formed(&text, related, threads, survey) {
                Ok(found) => return found,
                Err(tag) => (Some(tag), XmlRecovery::of(source)),
            },
            Err(recovery) => (None, recovery),
        };
        vec![match foreign_document(source, tag, &recovery) {
            Some(finding) => {
                survey.add_unread(finding.primary.span, &finding.message);
                let mut findings = self.lint_companions(related);
                self.push_if_enabled(&mut findings, reading::FOREIGN_DOCUMENT, finding);
                findings
            }
            None => self.lint_recovered(&recovery, related, survey),
        }]
    }

    /// Lints well-formed XML. Returns the span of the root tag as the error if it is not a CIB.
    fn lint_well_formed(
        &self,
        text: &WellFormed<'_>,
        related: &RelatedFiles<'_>,
        threads: usize,
        survey: &mut CibInfo,
    ) -> Result<Vec<RuleFindings>, Span> {
        // Schema validation needs only the text, and only the rules need its result, so it can run in parallel with
        // parsing.
        let validation = OnceLock::new();
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let validate =
            || validation.get_or_init(|| ValidationReport::of(text.clone(), schema, pacemaker));
        if threads == 1 {
            // Validate first, so that the model can reuse the memory that validation frees.
            validate();
        }
        let own = || {
            let parsed = text.clone().parse();
            if parsed.root == Root::Unknown {
                return Err(parsed.root_tag);
            }
            Ok(self.run_rules(&parsed, validate, related, Language::Xml, survey, &|_| true))
        };
        threads::with_background(threads, own, || {
            validate();
        })
    }

    /// Runs the rules on a parsed CIB and its related files. Returns one list of findings for each rule.
    fn run_rules<'j>(
        &self,
        parsed: &Parsed<'_>,
        validate: impl FnOnce() -> &'j ValidationReport<'j>,
        related: &RelatedFiles<'_>,
        language: Language,
        survey: &mut CibInfo,
        is_written: &dyn Fn(Span) -> bool,
    ) -> Vec<RuleFindings> {
        let mut findings = Vec::new();
        for malformed in &related.companions.malformed {
            let finding = malformed_libvirt_xml_finding(malformed).in_file(malformed.file);
            self.push_if_enabled(&mut findings, reading::XML_SYNTAX, finding);
        }
        let cluster = self
            .config
            .cluster(parsed, &related.companions)
            .with_hosts(&related.hosts);
        survey.inspect(parsed.source.name(), &cluster, &related.companions, self);
        // In crm and pcs text, the related locations decide whether a conflict is real.
        let needs_details = !self.is_brief || language != Language::Xml;
        let language = self.config.commands.unwrap_or(language);
        let context = self.context(&cluster, validate(), related);
        let rules = &self.config.rules;
        let mut found = threads::map(self.threads(parsed.source), rules, || {
            let mut context = context.fork();
            move |rule| {
                (rule.check)(&mut context);
                let found = context.take_findings().into_iter();
                let found = found.map(|finding| {
                    if needs_details {
                        (*rule, finding)
                    } else {
                        (*rule, help::strip_details(finding))
                    }
                });
                found.collect::<RuleFindings>()
            }
        });
        if let Some(links) = &mut survey.links {
            let trials = Trials {
                original: trial::Original {
                    linter: self,
                    cluster: &cluster,
                    related,
                },
                rules,
                found: &found,
            };
            trials.link(links);
            for (rule, finding) in found.iter().flatten() {
                if breaks_fencing(&cluster, rule, finding) {
                    links.broken_fencing.insert(FindingId::new(
                        rule,
                        &finding.subject,
                        &finding.message,
                    ));
                }
            }
        }
        Previewer::new(self, &cluster, related, language)
            .add_all(&mut found, survey.links.as_mut());
        findings.extend(self.run_checks(&cluster, related, is_written, survey));
        found.push(findings);
        found
    }

    /// Runs the team's own checks, and records the values that they cannot decide.
    fn run_checks(
        &self,
        cluster: &Cluster<'_>,
        related: &RelatedFiles<'_>,
        is_written: &dyn Fn(Span) -> bool,
        survey: &mut CibInfo,
    ) -> RuleFindings {
        let (mut model, mut findings) = (None, Vec::new());
        for check in self
            .config
            .checks
            .iter()
            .filter(|it| self.is_enabled(it.rule.id))
        {
            let model = model.get_or_insert_with(|| Model::new(cluster, is_written));
            let companions = &related.companions;
            let outcome = check.run(&checks::Input {
                cluster,
                model,
                companions,
                hosts: &related.hosts,
                is_written,
            });
            survey.add_undecided(check.rule, &outcome.unknown, cluster, companions);
            findings.extend(outcome.findings.into_iter().map(|it| (check.rule, it)));
        }
        findings
    }

    /// Runs some rules on an edited copy of a CIB, without advice.
    fn rerun(
        &self,
        parsed: &Parsed<'_>,
        related: &RelatedFiles<'_>,
        rules: &[&'static Rule],
    ) -> RuleFindings {
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let cluster = self
            .config
            .cluster(parsed, &related.companions)
            .with_hosts(&related.hosts);
        let validation = ValidationReport::new(parsed, schema, pacemaker);
        let mut context = self.context(&cluster, &validation, related);
        let mut found = Vec::new();
        for rule in rules {
            (rule.check)(&mut context);
            found.extend(context.take_findings().into_iter().map(|it| (*rule, it)));
        }
        found
    }

    /// Returns the input of the rules for a cluster.
    fn context<'c>(
        &'c self,
        cluster: &'c Cluster<'c>,
        validation: &'c ValidationReport<'c>,
        related: &'c RelatedFiles<'c>,
    ) -> Context<'c> {
        let platform = self.config.platform;
        let target = self.config.target_release();
        let mut context = Context::new(cluster, validation, &related.companions);
        context.hosts = &related.hosts;
        context.upgrade = target.map(|target| Upgrade::new(cluster.parsed(), target).on(platform));
        context.now = self.config.now;
        context.profiles = &self.config.profiles;
        context.overrides = &self.config.overrides;
        context.drills_all = self.config.drill;
        context
    }

    /// Reports the syntax errors of malformed XML, and lints the configuration that could be recovered.
    fn lint_recovered(
        &self,
        recovery: &XmlRecovery,
        related: &RelatedFiles<'_>,
        survey: &mut CibInfo,
    ) -> RuleFindings {
        survey.add_syntax_errors(Cause::Syntax, recovery.flaws());
        let mut findings = Vec::new();
        for flaw in recovery.flaws() {
            self.push_if_enabled(&mut findings, reading::XML_SYNTAX, syntax_finding(flaw));
        }
        let Some(rest) = recovery.rest().and_then(|rest| parse(rest).ok()) else {
            findings.extend(self.lint_companions(related));
            return findings;
        };
        findings.extend(
            self.lint_derived(&rest, related, Language::Xml, survey, |place| {
                Some(recovery.original(place))
            }),
        );
        findings
    }

    /// Reports the syntax errors of crm or pcs text, and lints its translation to XML.
    fn lint_translated(
        &self,
        source: &SourceFile,
        translation: &Translation,
        related: &RelatedFiles<'_>,
        survey: &mut CibInfo,
    ) -> RuleFindings {
        survey.language = Some(translation.language());
        let parsed = translation.parse();
        let is_script = parsed.as_ref().is_ok_and(|it| it.is_script);
        let cause = if is_script {
            Cause::Command
        } else {
            Cause::Syntax
        };
        survey.add_syntax_errors(cause, translation.unread());
        survey.add_syntax_errors(Cause::Command, translation.ignored());
        let mut findings = Vec::new();
        for flaw in translation.unread() {
            self.push_if_enabled(
                &mut findings,
                reading::LINE_UNREADABLE,
                syntax_finding(flaw),
            );
        }
        for flaw in translation.ignored() {
            let finding = syntax_finding(flaw);
            self.push_if_enabled(&mut findings, reading::COMMAND_NOT_CHECKED, finding);
        }
        if let Some(damage) = translation.damage() {
            self.push_if_enabled(&mut findings, reading::TEXT_DAMAGED, syntax_finding(damage));
        }
        let Ok(parsed) = parsed else {
            survey.add_unread(Span::new(0, 0), "the text cannot be converted to a CIB");
            findings.extend(self.lint_companions(related));
            return findings;
        };
        findings.extend(self.check_commands(source, translation, &parsed, survey));
        let original = |place| translation.original(place);
        let language = translation.language();
        let completed = related.with_role(translation);
        let related = completed.as_ref().unwrap_or(related);
        let mut found = self.lint_derived(&parsed, related, language, survey, original);
        if let Some(variables) = translation.role() {
            found.retain_mut(|(rule, finding)| {
                role::map_to_variables(finding, variables) || is_own_id(rule.id)
            });
            if self.config.commands.is_none() {
                for (_, finding) in &mut found {
                    role::remove_command(finding);
                }
            }
            for finding in role::ignored_keys(variables) {
                self.push_if_enabled(&mut findings, reading::ROLE_VARIABLE_IGNORED, finding);
            }
        }
        if let Some((restored, translation)) =
            continuation::restore_backslashes(source, translation)
            && let Ok(parsed) = translation.parse()
        {
            // A missing backslash is one mistake: drop the findings that disappear when it is added.
            let original = |place| translation.original(place);
            let unused = &mut CibInfo::default();
            let remaining = self.lint_derived(&parsed, related, language, unused, original);
            let remaining: HashSet<_> = remaining
                .iter()
                .map(|it| finding_key(it, &restored))
                .collect();
            found.retain(|it| remaining.contains(&finding_key(it, source)));
        }
        self.add_alternative_findings(translation, &mut found);
        found.retain(|it| !alternatives::is_between_branches(it, translation));
        findings.extend(found);
        findings
    }

    /// Lints a CIB that was derived from another text, and maps the spans of the findings back to that text.
    fn lint_derived(
        &self,
        parsed: &Parsed<'_>,
        related: &RelatedFiles<'_>,
        language: Language,
        survey: &mut CibInfo,
        original: impl Fn(Span) -> Option<Span>,
    ) -> RuleFindings {
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let validation = ValidationReport::new(parsed, schema, pacemaker);
        let found = self.run_rules(parsed, || &validation, related, language, survey, &|span| {
            original(span).is_some()
        });
        let mapped = found.into_iter().flatten().filter_map(|(rule, finding)| {
            // A team's check also applies to what the text only implies.
            let start = is_own_id(rule.id).then(|| Span::new(0, 0));
            Some((
                rule,
                map_to_original(finding, |span| original(span).or(start))?,
            ))
        });
        mapped.collect()
    }

    /// Lints only the related files, for a CIB that cannot be read.
    fn lint_companions(&self, related: &RelatedFiles<'_>) -> RuleFindings {
        if related.companions.is_empty() && related.hosts.is_empty() {
            return Vec::new();
        }
        let found = self.lint_source(&placeholder_cib(), related, &mut CibInfo::default());
        found.into_iter().flatten().collect()
    }

    /// Returns the number of threads to use for a file of this size.
    fn threads(&self, source: &SourceFile) -> usize {
        self.processors.threads(source.text().len())
    }

    fn push_if_enabled(&self, findings: &mut RuleFindings, rule: &'static Rule, finding: Finding) {
        if self.is_enabled(rule.id) {
            findings.push((rule, finding));
        }
    }
}

/// Identifies a finding by its rule and position, which stay the same if text is added to the ends of lines in `cib`.
fn finding_key(
    (rule, finding): &(&'static Rule, Finding),
    cib: &SourceFile,
) -> (&'static str, u32, u32) {
    let start = finding.primary.span.start();
    match finding.primary.file {
        FileId::Cib => {
            let position = cib.position(start);
            (rule.id, position.line, position.column)
        }
        FileId::Companion(_) => (rule.id, 0, start),
    }
}

/// Returns a placeholder CIB in which no rule finds anything, for linting related files alone.
fn placeholder_cib() -> SourceFile {
    SourceFile::new("", "<tags/>")
}
