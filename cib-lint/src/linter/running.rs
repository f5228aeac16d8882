//! Runs the rules and the own checks on a parsed CIB.

use super::causes::link_causes;
use super::core_checks::NodeSummary;
use super::diagnostic::{Diagnostic, add_owners};
use super::preview::{Previews, add_proposals};
use super::read_errors::malformed_libvirt_xml_finding;
use super::related::RelatedFiles;
use super::survey::CibInfo;
use super::{Config, Diagnostics, Linter, checks, core_checks, threads, trial};
use crate::report::not_checked::{Cause, NotChecked, Topic, unjudged};
use crate::report::record::State;
use cib_model::analysis::Upgrade;
use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::resolved::Model;
use cib_model::schema::ValidationReport;
use cib_model::text::Language;
use cib_model::{Cluster, Parsed, Span};
use cib_rules::internal::{
    Meaning, Skip, ids, lower_in_guide, may_concern_core_check, meaning, take_skips, traits,
};
use cib_rules::{Category, Context, Rule, reading};
use foldhash::HashSet;

/// The rules that gave up, each with its reason.
type Skips = Vec<(&'static Rule, Skip)>;

impl Linter {
    /// Runs the rules on a parsed CIB and its related files. Returns one list of findings for each rule.
    pub(super) fn run_rules<'j>(
        &self,
        parsed: &Parsed<'_>,
        validate: impl FnOnce() -> &'j ValidationReport<'j>,
        related: &RelatedFiles<'_>,
        language: Language,
        survey: &mut CibInfo,
        is_written: &dyn Fn(Span) -> bool,
    ) -> Vec<Diagnostics> {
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
        let needs_details = !self.is_brief || language != Language::Xml || survey.wanted.causes;
        let context = self.context(&cluster, validate(), related);
        let rules = &self.config.rules;
        // Each thread has its own context, which collects the findings of one rule at a time.
        let results = threads::map(self.threads(parsed.source), rules, || {
            let mut context = context.fork();
            move |rule| {
                let (mut found, skips) = run(rule, &mut context);
                // The fix of a broken device can reveal other findings.
                for Diagnostic { finding, record } in &mut found {
                    if !needs_details && !record.meaning.effect.disputes_fencing() {
                        (finding.help, finding.fix, finding.related) = (None, None, Vec::new());
                    }
                }
                (found, skips)
            }
        });
        let (mut found, skips): (Vec<_>, Vec<_>) = results.into_iter().unzip();
        let mut skips = skips.concat();
        if survey.wanted.core_checks {
            survey.areas = core_checks::areas(&cluster, &related.companions, self);
        }
        survey.add_skips(parsed.source.name(), &skips);
        self.excuse_shipped_agents(&cluster, &mut found, survey);
        let original = trial::Original {
            linter: self,
            cluster: &cluster,
            related,
        };
        if survey.wanted.causes {
            link_causes(original, &mut found);
        }

        let mut ignored = [Vec::new()];
        if survey.wanted.core_checks || rules.iter().any(|rule| traits(rule).needs_working_devices)
        {
            ignored = [self.run_ignored_core_rules(context.fork(), &mut skips)];
            self.excuse_shipped_agents(&cluster, &mut ignored, survey);
        }
        original.reveal(&mut found, &ignored[0]);
        if self.previews != Previews::None && !survey.omits_commands {
            add_proposals(&mut found, survey.document);
        }

        if survey.wanted.core_checks {
            found.extend(ignored);
            let nodes = NodeSummary::new(&cluster, &related.companions, &mut found);
            if self.is_enabled(ids::NODE_WITHOUT_FENCING) {
                survey.unjudged.extend(unjudged::fencing(
                    parsed.source.name(),
                    &cluster,
                    &nodes.unknown,
                ));
            }
            survey.core = Some(core_checks::outcomes(
                &cluster,
                &related.companions,
                &nodes,
                &skips,
                self,
            ));
        }

        findings.extend(self.run_checks(rules, &cluster, related, is_written, survey));
        found.push(findings);
        if !self.config.allows.is_empty() {
            add_owners(&cluster, found.iter_mut().flatten());
        }
        found
    }

    /// Runs the remaining rules of the selected core checks: ignoring a rule hides its findings, but passes no check.
    fn run_ignored_core_rules(&self, mut context: Context<'_>, skips: &mut Skips) -> Diagnostics {
        let enabled: HashSet<_> = self.config.rules.iter().map(|rule| rule.id).collect();
        let selected = core_checks::selected(self);
        let mut all = Vec::new();
        for rule in cib_rules::ALL {
            if enabled.contains(rule.id) || selected.is_empty() || !may_concern_core_check(rule) {
                continue;
            }
            let (found, own_skips) = run(rule, &mut context);
            skips.extend(own_skips);
            for mut found in found {
                found.record.state = State::Ignored;
                if found.record.meaning != Meaning::NOT_CORE {
                    all.push(found);
                }
            }
        }
        all
    }

    /// Drops what the catalogue of agents says about those that a repository brings along, unless it has their metadata.
    fn excuse_shipped_agents(
        &self,
        cluster: &Cluster<'_>,
        found: &mut [Diagnostics],
        survey: &mut CibInfo,
    ) {
        for primitive in cluster.primitives() {
            let Some(shipped) = self.config.shipped_agent(primitive) else {
                continue;
            };
            let operations = cluster.operations(primitive);
            let mut subjects: Vec<_> = operations.into_iter().map(Operation::id).collect();
            subjects.push(primitive.id());
            for findings in &mut *found {
                findings.retain(|Diagnostic { finding, record }| {
                    !traits(record.rule).uses_agent_metadata
                        || !subjects.contains(&&*finding.subject.id)
                });
            }
            let entry = NotChecked::new(
                Cause::Agent,
                cluster.parsed().source.name(),
                format!("the parameters of the repository's own agent `{shipped}`"),
            )
            .about(Topic::ShippedAgent);
            if primitive.known_agent().is_some() && !survey.unjudged.contains(&entry) {
                survey.unjudged.push(entry);
            }
        }
    }

    /// Runs the team's own checks among `rules`, and records the values that they cannot decide.
    fn run_checks(
        &self,
        rules: &[&'static Rule],
        cluster: &Cluster<'_>,
        related: &RelatedFiles<'_>,
        is_written: &dyn Fn(Span) -> bool,
        survey: &mut CibInfo,
    ) -> Diagnostics {
        let (mut model, mut findings) = (None, Vec::new());
        for check in self
            .config
            .checks
            .iter()
            .filter(|check| rules.iter().any(|rule| rule.id == check.rule.id))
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
            findings.extend(
                outcome
                    .findings
                    .into_iter()
                    .map(|finding| Diagnostic::new(check.rule, finding)),
            );
        }
        findings
    }

    /// Runs some rules and own checks for a trial, without causes and previews.
    pub(super) fn rerun(
        &self,
        cluster: &Cluster<'_>,
        related: &RelatedFiles<'_>,
        rules: &[&'static Rule],
    ) -> Diagnostics {
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let validation = ValidationReport::new(cluster.parsed(), schema, pacemaker);
        let mut context = self.context(cluster, &validation, related);
        let mut found =
            self.run_checks(rules, cluster, related, &|_| true, &mut CibInfo::default());
        for rule in rules {
            found.extend(run(rule, &mut context).0);
        }
        found
    }

    /// Returns the input of the rules for a cluster.
    pub(super) fn context<'c>(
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
}

impl Config {
    /// Returns the name of a primitive's agent if the repository brings it along, but not its metadata.
    pub(super) fn shipped_agent(&self, primitive: &ResolvedPrimitive<'_>) -> Option<&String> {
        self.shipped_agents.iter().find(|shipped| {
            let agent = primitive.agent_name();
            agent.rsplit([':', '/']).next() == Some(shipped)
                && self.agents.iter().all(|known| known.name != agent)
        })
    }
}

/// Runs one rule. Returns its findings, and the reasons why it gave up.
fn run(rule: &'static Rule, context: &mut Context<'_>) -> (Diagnostics, Skips) {
    (rule.check)(context);
    let mut found = Vec::new();
    for mut finding in context.take_findings() {
        if rule.category == Category::State {
            finding = lower_in_guide(finding, rule, context.cluster.parsed());
        }

        let mut diagnostic = Diagnostic::new(rule, finding);
        diagnostic.record.meaning = meaning(context, rule, &diagnostic.finding);
        found.push(diagnostic);
    }
    let skips = take_skips(context).into_iter().map(|skip| (rule, skip));
    (found, skips.collect())
}
