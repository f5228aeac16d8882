//! A source to a report.

pub(crate) mod fix;
pub(crate) mod load;
mod read_errors;
pub(crate) mod selector;
pub(crate) mod suppress;
mod survey;
pub(crate) mod threads;

use std::sync::OnceLock;

use cib_model::change::Commands;
use cib_model::cib::WellFormed;
use cib_model::cluster::Upgrade;
use cib_model::facts::{Agent, Platform, Profile, Schema};
use cib_model::input::{Companions, FileId, FileKind, Translation};
use cib_model::schema::ValidationReport;
use cib_model::secrets::Secrets;
use cib_model::text::Language;
use cib_model::value::DateTime;
use cib_model::xml::{Root, XmlRecovery};
use cib_model::{Cluster, Parsed, SourceFile, Span, Version, parse};
use cib_rules::finding::Finding;
use cib_rules::{Context, Rule, Severity, reading};
use read_errors::{flawed, foreign_document, malformed_companion, moved};
use survey::Survey;

use crate::linter::selector::RuleSelector;
use crate::linter::suppress::allow::Allow;
use crate::linter::suppress::review::{Origin, Review};
use crate::linter::threads::Processors;
use crate::report::not_checked::syntax;
use crate::report::{FileReport, Report, ReportedFinding, help};

/// What to look for, and for whom.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Config {
    /// The release of Pacemaker to judge for. None: the release that wrote the document, else the newest known.
    pub pacemaker: Option<Version>,
    /// The schema to judge by. None: the one that the document names.
    pub schema: Option<&'static Schema>,
    /// The release that the cluster is to be upgraded to: what the rules of the category `upgrade` judge for, and
    /// without which most of them are silent.
    pub target: Option<Version>,
    /// The platform that the cluster is to be upgraded to: what it ships and supports counts too, and its release of
    /// Pacemaker, unless [`target`](Self::target) is another.
    pub platform: Option<&'static Platform>,
    /// What the clock says. None: nothing is said that depends on it, so that a report depends on the files alone.
    pub now: Option<DateTime>,
    /// The kinds of cluster whose vendors' advice is to be held.
    pub profiles: Vec<&'static Profile>,
    /// Agents as they are installed where the configuration is used: each takes the place of what is known of it. Of two
    /// with the same name the first counts.
    pub agents: Vec<Agent>,
    /// The tool whose commands the help shows. None: the tool in whose words the configuration is.
    pub commands: Option<Language>,
    /// Whether rules do the fire drill of large clusters too, which can take seconds.
    pub drill: bool,
    /// The rules that run, in this order.
    pub rules: Vec<&'static Rule>,
    /// How bad the findings of some rules are for this user. Of several that cover a rule the last counts.
    pub severities: Vec<(RuleSelector, Severity)>,
    /// Findings that are accepted.
    pub allows: Vec<Allow>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            pacemaker: None,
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
        }
    }
}

/// What is found, each with the rule that found it.
type Found = Vec<(&'static Rule, Finding)>;

/// Runs rules over configurations.
#[derive(Debug, Default)]
pub struct Linter {
    config: Config,
    processors: Processors,
    /// Whether only the place, severity and message of each finding are shown.
    is_brief: bool,
}

impl Linter {
    /// A linter with these settings.
    pub fn new(config: Config) -> Self {
        Self {
            config,
            processors: Processors::default(),
            is_brief: false,
        }
    }

    /// The same where nothing else is linted at the same time.
    #[cfg(feature = "cli")]
    pub(crate) fn alone(mut self) -> Self {
        self.processors.are_idle = true;
        self
    }

    /// The same where nobody sees the help, the fix and the other places of a finding.
    #[cfg(feature = "cli")]
    pub(crate) fn brief(mut self) -> Self {
        self.is_brief = true;
        self
    }

    pub(crate) fn is_brief(&self) -> bool {
        self.is_brief
    }

    pub(crate) fn runs(&self, rule: &str) -> bool {
        self.config.rules.iter().any(|own| own.id == rule)
    }

    pub(crate) fn config(&self) -> &Config {
        &self.config
    }

    /// Everything that is wrong with one source. Never fails: a text that cannot be read is a finding too.
    pub fn lint(&self, source: &SourceFile) -> Report {
        self.lint_cluster(std::slice::from_ref(source))
    }

    /// Everything that is wrong with the files of one cluster, in any order: its CIB, and those that stand beside it,
    /// told by their content ([`FileKind`]). Of several CIBs each is a cluster of its own, and nobody knows which of
    /// them the other files belong to: then these are judged without one.
    ///
    /// What is accepted is left out: [`review`](Self::review) has it.
    pub fn lint_cluster(&self, sources: &[SourceFile]) -> Report {
        self.review(sources).report
    }

    /// Returns all findings, accepted or not, and the record of what was not checked.
    pub(crate) fn all(&self, sources: &[SourceFile]) -> Review {
        let is_cib = |at: &usize| FileKind::is_read_as_cib(&sources[*at]);
        let (cibs, others): (Vec<_>, Vec<_>) = (0..sources.len()).partition(is_cib);
        let lead = match cibs[..] {
            [cib] => cib,
            _ => others.first().copied().unwrap_or_default(),
        };
        let mut review = Review::default();
        review.report.rules.clone_from(&self.config.rules);
        for source in sources {
            review.origins.push(Origin::new(lead));
            review.report.files.push(FileReport {
                name: source.name().to_owned(),
                findings: Vec::new(),
            });
        }
        let companions = Companions::read(sources);
        let secrets = Secrets::of(sources);
        if let [cib] = cibs[..] {
            self.judge(sources, Some(cib), &companions, &secrets, &mut review);
        } else {
            for cib in cibs {
                let alone = Companions::default();
                self.judge(sources, Some(cib), &alone, &secrets, &mut review);
            }
            if !others.is_empty() {
                self.judge(sources, None, &companions, &secrets, &mut review);
            }
        }
        let unread = syntax::of_companions(sources, &companions, &secrets);
        review.not_checked.extend(unread);
        for file in &mut review.report.files {
            let findings = &mut file.findings;
            findings.sort_by_cached_key(|finding| (finding.primary.span, finding.rule.id));
        }
        review
    }

    /// Adds what is wrong with one cluster to the reports of its files.
    fn judge(
        &self,
        sources: &[SourceFile],
        cib: Option<usize>,
        companions: &Companions<'_>,
        secrets: &Secrets<'_>,
        review: &mut Review,
    ) {
        let nothing = nothing_known();
        let source = cib.and_then(|at| sources.get(at)).unwrap_or(&nothing);
        let mut survey = Survey::default();
        let found = self.findings(source, companions, &mut survey);
        review.not_checked.extend(survey.entries(source, secrets));
        if let Some(cib) = cib
            && let Some(origin) = review.origins.get_mut(cib)
        {
            origin.lead = cib;
            origin.identity = survey.identity.redacted(secrets);
            origin.language = survey.language;
        }
        let files = &mut review.report.files;
        let at = |file| match file {
            FileId::Cib => cib,
            FileId::Companion(at) => Some(at),
        };
        if let Some(file) = cib.and_then(|at| files.get_mut(at)) {
            file.findings.reserve(found.iter().map(Vec::len).sum());
        }
        for (rule, finding) in found.into_iter().flatten() {
            let Some(home) = at(finding.primary.file) else {
                continue;
            };
            let source_of = |file| at(file).and_then(|at| sources.get(at));
            if let (Some(source), Some(file)) = (sources.get(home), files.get_mut(home)) {
                let finding = ReportedFinding::new(rule, finding, secrets, source, source_of);
                file.findings.push(finding);
            }
        }
    }

    /// Everything that is wrong with a source and the files beside it, in any number of lists.
    fn findings(
        &self,
        source: &SourceFile,
        companions: &Companions<'_>,
        survey: &mut Survey,
    ) -> Vec<Found> {
        if let Some(translation) = Translation::of(source) {
            return vec![self.translated(&translation, companions, survey)];
        }
        // Nearly every configuration has findings: each needs its line, and none may quote a secret.
        let prepare_findings = || {
            Secrets::of([source]).is_empty();
            source.position(0);
        };
        let threads = self.threads(source);
        let read = || WellFormed::read(source);
        let (tag, salvage) = match threads::beside(threads, read, prepare_findings) {
            Ok(text) => match self.well_formed(&text, companions, threads, survey) {
                Ok(found) => return found,
                Err(tag) => (Some(tag), XmlRecovery::of(source)),
            },
            Err(salvage) => (None, salvage),
        };
        vec![match foreign_document(source, tag, &salvage) {
            Some(finding) => {
                survey.add_unread(finding.primary.span, &finding.message);
                let mut findings = self.beside(companions);
                self.keep(&mut findings, reading::FOREIGN_DOCUMENT, finding);
                findings
            }
            None => self.salvaged(&salvage, companions, survey),
        }]
    }

    /// What is wrong with a configuration, or its first tag where it is none.
    fn well_formed(
        &self,
        text: &WellFormed<'_>,
        companions: &Companions<'_>,
        threads: usize,
        survey: &mut Survey,
    ) -> Result<Vec<Found>, Span> {
        // The schema needs nothing but the text, and only the rules need what it says.
        let judgement = OnceLock::new();
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let judge =
            || judgement.get_or_init(|| ValidationReport::of(text.clone(), schema, pacemaker));
        if threads == 1 {
            // The model then gets the memory that this needs for a while.
            judge();
        }
        let own = || {
            let parsed = text.clone().parse();
            if parsed.root == Root::Unknown {
                return Err(parsed.root_tag);
            }
            Ok(self.configured(&parsed, judge, companions, Language::Xml, survey))
        };
        threads::beside(threads, own, || {
            judge();
        })
    }

    /// What is wrong with a configuration and the files beside it, in a list for each rule.
    fn configured<'j>(
        &self,
        parsed: &Parsed<'_>,
        judge: impl FnOnce() -> &'j ValidationReport<'j>,
        companions: &Companions<'_>,
        language: Language,
        survey: &mut Survey,
    ) -> Vec<Found> {
        let mut findings = Vec::new();
        for malformed in &companions.malformed {
            let finding = malformed_companion(&malformed.it).in_file(malformed.file);
            self.keep(&mut findings, reading::XML_SYNTAX, finding);
        }
        let cluster = Cluster::with_agents(parsed, self.config.pacemaker, &self.config.agents);
        survey.inspect(parsed.source.name(), &cluster, self);
        let language = self.config.commands.unwrap_or(language);
        let platform = self.config.platform;
        let target = self.config.target.or(platform.map(|it| it.release));
        let upgrade = target.map(|target| Upgrade::new(parsed, target).on(platform));
        let mut context = Context::new(&cluster, judge(), companions);
        context.upgrade = upgrade;
        context.now = self.config.now;
        context.profiles = &self.config.profiles;
        context.drills_all = self.config.drill;
        context.advises = !self.is_brief;
        context.shows_commands = language != Language::Xml;
        let rules = &self.config.rules;
        let mut found = threads::each(self.threads(parsed.source), rules, || {
            let mut context = context.fork();
            let commands = Commands::new(&cluster, language);
            move |rule| {
                (rule.check)(&mut context);
                let found = context.take_findings().into_iter();
                let found = found.map(|it| {
                    if context.advises {
                        (*rule, help::with_command(it, &commands))
                    } else {
                        (*rule, help::left_out(it))
                    }
                });
                found.collect::<Found>()
            }
        });
        found.push(findings);
        found
    }

    /// What is wrong with a text that cannot be read as it stands, and with the configuration in it.
    fn salvaged(
        &self,
        salvage: &XmlRecovery,
        companions: &Companions<'_>,
        survey: &mut Survey,
    ) -> Found {
        survey.add_flaws(salvage.flaws());
        let mut findings = Vec::new();
        for flaw in salvage.flaws() {
            self.keep(&mut findings, reading::XML_SYNTAX, flawed(flaw));
        }
        let Some(rest) = salvage.rest().and_then(|rest| parse(rest).ok()) else {
            findings.extend(self.beside(companions));
            return findings;
        };
        findings.extend(
            self.copied(&rest, companions, Language::Xml, survey, |place| {
                Some(salvage.original(place))
            }),
        );
        findings
    }

    /// What is wrong with a configuration in the words of another tool, and with these words.
    fn translated(
        &self,
        translation: &Translation,
        companions: &Companions<'_>,
        survey: &mut Survey,
    ) -> Found {
        survey.language = Some(translation.language());
        survey.add_flaws(syntax::untranslated(translation));
        let mut findings = Vec::new();
        for flaw in translation.unread() {
            self.keep(&mut findings, reading::LINE_UNREADABLE, flawed(flaw));
        }
        for flaw in translation.ignored() {
            let finding = flawed(flaw).severity(Severity::Info);
            self.keep(&mut findings, reading::LINE_UNREADABLE, finding);
        }
        if let Some(damage) = translation.damage() {
            self.keep(&mut findings, reading::TEXT_DAMAGED, flawed(damage));
        }
        let Ok(parsed) = translation.parse() else {
            survey.add_unread(Span::new(0, 0), "the text cannot be converted to a CIB");
            findings.extend(self.beside(companions));
            return findings;
        };
        findings.extend(self.copied(
            &parsed,
            companions,
            translation.language(),
            survey,
            |place| translation.original(place),
        ));
        findings
    }

    /// What is wrong with a configuration that was made from another text, at its places in that one.
    fn copied(
        &self,
        parsed: &Parsed<'_>,
        companions: &Companions<'_>,
        language: Language,
        survey: &mut Survey,
        original: impl Fn(Span) -> Option<Span>,
    ) -> Found {
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let judgement = ValidationReport::new(parsed, schema, pacemaker);
        let found = self.configured(parsed, || &judgement, companions, language, survey);
        let found = found.into_iter().flatten();
        let moved = found.filter_map(|(rule, finding)| Some((rule, moved(finding, &original)?)));
        moved.collect()
    }

    /// What is wrong with the companions of a CIB that cannot be read.
    fn beside(&self, companions: &Companions<'_>) -> Found {
        if companions.is_empty() {
            return Vec::new();
        }
        let found = self.findings(&nothing_known(), companions, &mut Survey::default());
        found.into_iter().flatten().collect()
    }

    /// How many threads a file is worth.
    fn threads(&self, source: &SourceFile) -> usize {
        self.processors.threads(source.text().len())
    }

    fn keep(&self, findings: &mut Found, rule: &'static Rule, finding: Finding) {
        if self.runs(rule.id) {
            findings.push((rule, finding));
        }
    }
}

/// The configuration of a cluster of which none is given: no rule finds anything in it.
fn nothing_known() -> SourceFile {
    SourceFile::new("", "<tags/>")
}
