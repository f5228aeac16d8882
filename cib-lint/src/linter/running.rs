//! The steps for one parsed CIB, in their order. [`run`](crate::run) has those that follow, for all clusters.
//!
//! Suppose that the fence device of `node2` has `shh` for `ssh` in its URI:
//!
//! | step | in the example | module |
//! |---|---|---|
//! | Each rule queries the `Cluster`, and reports findings. | The transport is unknown; `node2` has no usable device. | |
//! | Each mistake is corrected in a copy. Findings that then disappear are its consequences, and those that appear were hidden by a broken device. | The first finding causes the second. | `causes`, `revealed` |
//! | If the CIB has rules with dates, the findings of later times are added. | It has none. | `periods` |
//! | From its devices, the votes and the findings, each node gets one verdict, such as fenceable, broken, or disputed by an uncertain finding. | `node2` is broken. | `core_checks` |
//! | Helps that need working fencing get that as their first step. | Neither needs it. | `fencing_first` |

use cib_model::analysis::Upgrade;
use cib_model::input::{Companions, HostFiles};
use cib_model::resolved::Model;
use cib_model::schema::ValidationReport;
use cib_model::{Cluster, Parsed, Span};
use cib_rules::internal::{Classification, Skip, ids, may_concern_core_check, traits};
use cib_rules::{Context, Rule, Severity, reading};

use super::allow::offer_allow;
use super::analysis::{Analysis, AnalysisCache, RuleResult};
use super::causes::link_causes;
use super::cluster_findings::ClusterFindings;
use super::core_checks::NodeSummary;
use super::diagnostic::{Diagnostic, add_owners, add_values};
use super::fencing_first::put_fencing_first;
use super::options::{Detail, LintOptions};
use super::preview::{add_disturbance, add_proposals};
use super::read_errors::malformed_libvirt_xml_finding;
use super::related::RelatedFiles;
use super::review::machines::ClusterMachines;
use super::survey::CibSurvey;
use super::{Config, Diagnostics, Linter, checks, core_checks, threads};
use crate::report::not_checked::unjudged;
use crate::report::state::State;
use crate::report::suggestion::Document;

/// The rules that gave up, each with its reason.
type Skips = Vec<(&'static Rule, Skip)>;

impl Linter {
    /// Lints a parsed CIB with its related files: runs the rules, links the causes, judges the nodes, and completes the helps.
    ///
    /// `is_written` tells whether the user's text has a span of the CIB: crm text, for example, only implies the ids of
    /// operations.
    pub(super) fn lint_cib(
        &self,
        original: Analysis<'_>,
        document: Document,
        options: LintOptions,
        survey: &mut CibSurvey,
        is_written: &dyn Fn(Span) -> bool,
    ) -> ClusterFindings {
        let Analysis {
            cluster,
            related,
            cache,
            ..
        } = original;
        let parsed = cluster.parsed();
        let file = parsed.source.name();
        survey.inspect(file, cluster, &related.companions, self);
        if options.judges_nodes {
            survey.areas = core_checks::areas(cluster, &related.companions, self);
        }
        survey.machines = ClusterMachines::new(cluster, &related.companions);

        // Run the selected rules.
        let validation = self.config.validate(parsed);
        let context =
            self.config
                .context(cluster, &validation, &related.companions, &related.hosts);
        let (mut by_rule, mut skips) =
            self.run_selected_rules(&context, cache, document, options.detail);
        survey.add_skips(file, &skips);
        self.config
            .excuse_shipped_agents(cluster, &mut by_rule, survey);

        // The verdicts need the core rules even if the user ignores them. So does a rule that assumes working devices.
        let rules = &self.config.rules;
        let mut ignored = Vec::new();
        if options.judges_nodes || rules.iter().any(|rule| traits(rule).needs_working_devices) {
            ignored = self.run_ignored_core_rules(context.fork(), cache, &mut skips, survey);
        }

        // Correct the mistakes in a copy, to see which findings they cause, and which they hide.
        let rule_work = context.simulated_work();
        // The other half is left for trying the suggestions.
        let mut budget = self.budget(cluster, rule_work).half();
        if options.links_causes && needs_causes(cluster, &by_rule, options.detail) {
            link_causes(original, &mut by_rule, &mut budget);
        }
        original.add_hidden_findings(&mut by_rule, &ignored);

        // The present is checked even if there are too many later periods, so this skip decides no core check.
        let skipped_periods = original.add_periods(&mut by_rule, &mut budget);
        survey.work += rule_work + budget.take_spent();
        survey.add_skips(file, skipped_periods.as_slice());

        let mut found = ClusterFindings {
            by_rule,
            ..ClusterFindings::default()
        };
        if options.judges_nodes {
            found.ignored = ignored;
            self.judge_nodes(cluster, related, &mut found, &skips, survey);
        }
        self.complete_helps(original, document, options.detail, &mut found);
        self.hide_unselected(&mut found);

        found.other = self.malformed_related_files(related);
        found
            .other
            .extend(self.run_own_checks(rules, cluster, related, is_written, survey));

        if options.detail != Detail::Brief {
            add_values(parsed, found.iter_mut());
        }

        // An allow for a resource also accepts the findings about its operations.
        if !self.config.allows.is_empty() {
            add_owners(cluster, found.iter_mut());
        }
        found
    }

    /// Adds the first step, the way to accept a risk, and the known effect to each help, and keeps the suggested changes for the previews.
    fn complete_helps(
        &self,
        original: Analysis<'_>,
        document: Document,
        detail: Detail,
        found: &mut ClusterFindings,
    ) {
        put_fencing_first(original, found);
        if !self.config.lacks_options {
            found.iter_mut().for_each(offer_allow);
        }
        // A preview may replace the known effect, so its advice must not have that yet.
        if detail.keeps_proposals() {
            add_proposals(&mut found.by_rule, document);
        }
        for Diagnostic { finding, .. } in found.iter_mut() {
            add_disturbance(finding);
        }
    }

    fn run_selected_rules(
        &self,
        context: &Context<'_>,
        cache: &AnalysisCache,
        document: Document,
        detail: Detail,
    ) -> (Vec<Diagnostics>, Skips) {
        // In crm and pcs text, the related locations decide whether a conflict is real.
        let is_translated = matches!(document, Document::Translated | Document::Alternative(_));
        let needs_details = detail != Detail::Brief || is_translated || is_small(context.cluster);

        // Each thread has its own context, which collects the findings of one rule at a time.
        let threads = self.threads(context.cluster.parsed().source);
        let results = threads::map(threads, &self.config.rules, || {
            let mut context = context.fork();
            move |rule| {
                if needs_details {
                    return diagnostics(rule, cache.result(rule, &mut context));
                }
                // The cache would keep the details.
                let (mut findings, skips) = diagnostics(rule, RuleResult::new(rule, &mut context));
                drop_details(&mut findings);
                (findings, skips)
            }
        });

        let (by_rule, skips): (Vec<_>, Vec<_>) = results.into_iter().unzip();
        (by_rule, skips.concat())
    }

    /// Gives each node its verdict, and answers the core checks as far as the verdicts and the model do.
    /// [`Review::core_checks`](super::Review::core_checks) completes the answers with the findings.
    fn judge_nodes(
        &self,
        cluster: &Cluster<'_>,
        related: &RelatedFiles<'_>,
        found: &mut ClusterFindings,
        skips: &Skips,
        survey: &mut CibSurvey,
    ) {
        let nodes = NodeSummary::new(cluster, &related.companions, &self.config, found);
        if self.is_enabled(ids::NODE_WITHOUT_FENCING)
            && let Some(doubt) = &nodes.doubt
            && let (Some(reason), Some(help)) = (&doubt.reason, &doubt.help)
        {
            let file = cluster.parsed().source.name();
            survey.unjudged.extend(unjudged::fencing(
                file,
                cluster,
                &nodes.unknown,
                reason,
                help,
            ));
        }

        survey.core = Some(core_checks::outcomes(
            cluster,
            &related.companions,
            &nodes,
            skips,
            self,
        ));
        survey.verdicts = nodes.verdicts;
    }

    fn malformed_related_files(&self, related: &RelatedFiles<'_>) -> Diagnostics {
        let mut findings = Vec::new();
        for malformed in &related.companions.malformed {
            let finding = malformed_libvirt_xml_finding(malformed).in_file(malformed.file);
            self.push_if_enabled(&mut findings, reading::XML_SYNTAX, finding);
        }
        findings
    }

    /// Runs the core rules that are not selected: that hides their findings, but makes no node fenceable.
    fn run_ignored_core_rules(
        &self,
        context: Context<'_>,
        cache: &AnalysisCache,
        skips: &mut Skips,
        survey: &mut CibSurvey,
    ) -> Diagnostics {
        let is_wanted = |rule: &Rule| !self.is_enabled(rule.id) && may_concern_core_check(rule);
        let (mut found, own_skips) = self
            .config
            .run_for_verdicts(is_wanted, context, cache, survey);
        skips.extend(own_skips);
        found.retain(|found| found.core.classification != Classification::NOT_CORE);
        for found in &mut found {
            found.state = State::Ignored;
        }
        found
    }

    /// Runs the team's own checks among `rules`, and records the values that they cannot decide.
    fn run_own_checks(
        &self,
        rules: &[&'static Rule],
        cluster: &Cluster<'_>,
        related: &RelatedFiles<'_>,
        is_written: &dyn Fn(Span) -> bool,
        survey: &mut CibSurvey,
    ) -> Diagnostics {
        let mut model = None;
        let mut findings = Vec::new();
        for check in &self.config.checks {
            if !rules.iter().any(|rule| rule.id == check.rule.id) {
                continue;
            }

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
}

impl Analysis<'_> {
    /// Returns the findings of some rules and own checks, without causes and previews.
    pub(crate) fn findings(self, rules: &[&'static Rule]) -> Diagnostics {
        let Self {
            linter,
            cluster,
            related,
            cache,
        } = self;
        let config = &linter.config;
        let validation = config.validate(cluster.parsed());
        let mut context = config.context(cluster, &validation, &related.companions, &related.hosts);
        let mut found = linter.run_own_checks(
            rules,
            cluster,
            related,
            &|_| true,
            &mut CibSurvey::default(),
        );
        for rule in rules {
            found.extend(diagnostics(rule, cache.result(rule, &mut context)).0);
        }
        found
    }
}

impl Config {
    /// Validates a CIB against the configured schema and release.
    pub(super) fn validate<'c>(&self, parsed: &'c Parsed<'c>) -> ValidationReport<'c> {
        ValidationReport::new(parsed, self.schema, self.pacemaker)
    }

    /// Returns the input of the rules for a cluster. The lint, its trials and the other reports all use this.
    pub(super) fn context<'c>(
        &'c self,
        cluster: &'c Cluster<'c>,
        validation: &'c ValidationReport<'c>,
        companions: &'c Companions<'c>,
        hosts: &'c HostFiles<'c>,
    ) -> Context<'c> {
        let upgrade = |target| Upgrade::new(cluster.parsed(), target).on(self.platform);
        let mut context = Context::new(cluster, validation, companions);
        context.hosts = hosts;
        context.upgrade = self.target_release().map(upgrade);
        context.now = cluster.now();
        context.profiles = &self.profiles;
        context.overrides = &self.overrides;
        context.drills_all = self.drill;
        context
    }

    /// Runs rules whether or not they are selected, for the verdicts on the nodes. Returns their findings, and the reasons why
    /// some gave up.
    pub(super) fn run_for_verdicts(
        &self,
        is_wanted: impl Fn(&Rule) -> bool,
        mut context: Context<'_>,
        cache: &AnalysisCache,
        survey: &mut CibSurvey,
    ) -> (Diagnostics, Skips) {
        let (mut found, mut skips) = (Vec::new(), Vec::new());
        for rule in cib_rules::ALL.iter().filter(|rule| is_wanted(rule)) {
            context.is_for_verdicts = traits(rule).is_shorter_for_verdicts;
            let (own, own_skips) = diagnostics(rule, cache.result(rule, &mut context));
            found.extend(own);
            skips.extend(own_skips);
        }
        self.excuse_shipped_agents(context.cluster, std::slice::from_mut(&mut found), survey);
        (found, skips)
    }
}

/// Gives each finding of a rule a new id, and adds the rule to the reasons why it gave up.
fn diagnostics(rule: &'static Rule, result: RuleResult) -> (Diagnostics, Skips) {
    let mut found = Vec::new();
    for (finding, classification) in result.findings {
        let mut diagnostic = Diagnostic::new(rule, finding);
        diagnostic.core.classification = classification;
        found.push(diagnostic);
    }
    let skips = result.skips.into_iter().map(|skip| (rule, skip));
    (found, skips.collect())
}

/// Returns whether the causes are worth their trials. A brief report of a large file needs them only to raise a severity.
fn needs_causes(cluster: &Cluster<'_>, found: &[Diagnostics], detail: Detail) -> bool {
    let has = |severity| {
        found
            .iter()
            .flatten()
            .any(|found| found.severity() == severity)
    };
    if detail != Detail::Brief
        || is_small(cluster)
        || (has(Severity::Warning) && has(Severity::Error))
    {
        return true;
    }
    log::debug!("limit: in a large file, this format names no causes");
    false
}

/// Returns whether even a brief report says which findings follow from others.
fn is_small(cluster: &Cluster<'_>) -> bool {
    cluster.parsed().source.text().len() <= 128 << 10
}

/// Frees what a brief report does not show. The fix of a warning or error stays, because it can cause or hide other findings.
fn drop_details(findings: &mut Diagnostics) {
    for found in findings {
        if found.severity() == Severity::Info {
            let finding = &mut found.finding;
            finding.help = None;
            finding.fix = None;
            finding.related = Vec::new();
        }
    }
}
