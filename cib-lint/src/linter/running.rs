//! Runs the rules and the own checks on a parsed CIB.

use super::causes::Trials;
use super::preview::Previewer;
use super::read_errors::malformed_libvirt_xml_finding;
use super::related::RelatedFiles;
use super::survey::CibInfo;
use super::{Config, Linter, RuleFindings, checks, threads, trial};
use crate::report::broken_fencing::breaks_fencing;
use crate::report::links::FindingId;
use crate::report::not_checked::{Cause, NotChecked, Topic};
use cib_model::analysis::Upgrade;
use cib_model::resolved::Model;
use cib_model::schema::ValidationReport;
use cib_model::text::Language;
use cib_model::{Cluster, Parsed, Span};
use cib_rules::internal::{meaning, traits};
use cib_rules::{Context, Rule, reading};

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
        let needs_details = !self.is_brief || language != Language::Xml || survey.links.is_some();
        let language = self.config.commands.unwrap_or(language);
        let context = self.context(&cluster, validate(), related);
        let rules = &self.config.rules;
        // Each thread has its own context, which collects the findings of one rule at a time.
        let mut found = threads::map(self.threads(parsed.source), rules, || {
            let mut context = context.fork();
            move |rule| {
                (rule.check)(&mut context);
                let mut found = RuleFindings::new();
                for mut finding in context.take_findings() {
                    if !needs_details {
                        (finding.help, finding.fix, finding.related) = (None, None, Vec::new());
                    }
                    found.push((*rule, finding));
                }
                found
            }
        });
        self.excuse_shipped_agents(&cluster, &mut found, survey);
        // Causes and previews both lint corrected copies, so they come after all findings are known.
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
                if breaks_fencing(rule, meaning(&cluster, rule, finding)) {
                    links.broken_fencing.insert(FindingId::new(
                        rule,
                        &finding.subject,
                        &finding.message,
                    ));
                }
            }
        }
        Previewer::new(self, &cluster, related, language).add_all(&mut found, survey);
        findings.extend(self.run_checks(rules, &cluster, related, is_written, survey));
        found.push(findings);
        found
    }

    /// Drops what the catalogue of agents says about those that a repository brings along, unless it has their metadata.
    fn excuse_shipped_agents(
        &self,
        cluster: &Cluster<'_>,
        found: &mut [RuleFindings],
        survey: &mut CibInfo,
    ) {
        for shipped in &self.config.shipped_agents {
            for primitive in cluster.primitives() {
                let agent = primitive.agent_name();
                if agent.rsplit([':', '/']).next() != Some(shipped)
                    || self.config.agents.iter().any(|known| known.name == agent)
                {
                    continue;
                }
                let operations = cluster.operations(primitive);
                let mut subjects: Vec<_> = operations
                    .into_iter()
                    .map(|operation| operation.id())
                    .collect();
                subjects.push(primitive.id());
                for findings in &mut *found {
                    findings.retain(|(rule, finding)| {
                        !traits(rule).uses_agent_metadata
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
    }

    /// Runs the team's own checks among `rules`, and records the values that they cannot decide.
    fn run_checks(
        &self,
        rules: &[&'static Rule],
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
            findings.extend(outcome.findings.into_iter().map(|it| (check.rule, it)));
        }
        findings
    }

    /// Runs some rules and own checks for a trial, without causes and previews.
    pub(super) fn rerun(
        &self,
        cluster: &Cluster<'_>,
        related: &RelatedFiles<'_>,
        rules: &[&'static Rule],
    ) -> RuleFindings {
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let validation = ValidationReport::new(cluster.parsed(), schema, pacemaker);
        let mut context = self.context(cluster, &validation, related);
        let mut found =
            self.run_checks(rules, cluster, related, &|_| true, &mut CibInfo::default());
        for rule in rules {
            (rule.check)(&mut context);
            found.extend(context.take_findings().into_iter().map(|it| (*rule, it)));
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
