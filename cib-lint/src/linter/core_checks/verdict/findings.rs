//! Runs the rules about fencing for a report other than the lint, whichever rules the user has selected.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Cluster;
use cib_model::cluster::{FencingVerdict, NodeFencing};
use cib_model::input::{Companions, HostFiles};
use cib_model::internal::describe_lingering_bans;
use cib_model::secrets::Secrets;
use cib_rules::internal::{CoreCheck, Impact, ids, traits};
use cib_rules::{Area, Category, Rule, Severity};
use foldhash::HashMap;

use super::NodeVerdict;
use super::judge::Judge;
use super::scopes::Scope;
use crate::linter::Config;
use crate::linter::analysis::AnalysisCache;
use crate::linter::core_checks::with_findings::impact_on;
use crate::linter::diagnostic::Diagnostic;
use crate::linter::project::Project;
use crate::linter::survey::CibSurvey;
use crate::text::phrases::as_clause;

/// The maximum number of findings shown for one device, level or node. The lint reports all of them.
const MAX_PER_OBJECT: usize = 5;

/// The findings about the fencing of a cluster, and the verdicts that follow from them.
pub(crate) struct FencingFindings {
    /// The verdict on each of the [`fencing_nodes`], in their order, with secrets masked.
    pub(crate) verdicts: Vec<NodeVerdict>,
    /// The rule and first message of each kind of finding that fails the check of fencing whatever the verdicts, such as
    /// `startup-fencing-disabled`.
    pub(crate) failures: Vec<(&'static str, String)>,
    /// The first clause of the first finding with which the check passes at risk, such as a fence race.
    pub(crate) risk: Option<String>,
    /// Each message ends with the id of its rule.
    messages: HashMap<Scope, Vec<String>>,
    /// The first of the messages about an expired ban, by the id of the device.
    lingering_bans: BTreeMap<String, String>,
}

impl FencingFindings {
    pub(crate) fn of_project(project: &Project<'_>) -> Self {
        Self::with_cache(
            project.cluster,
            project.companions,
            project.hosts,
            project.config,
            project.cache,
        )
    }

    pub(crate) fn new<'c>(
        cluster: &'c Cluster<'c>,
        companions: &'c Companions<'c>,
        hosts: &'c HostFiles<'c>,
        config: &'c Config,
    ) -> Self {
        Self::with_cache(
            cluster,
            companions,
            hosts,
            config,
            &AnalysisCache::default(),
        )
    }

    /// Like [`new`](Self::new), with the results of the rules that have already run on this cluster.
    pub(crate) fn with_cache<'c>(
        cluster: &'c Cluster<'c>,
        companions: &'c Companions<'c>,
        hosts: &'c HostFiles<'c>,
        config: &'c Config,
        cache: &AnalysisCache,
    ) -> Self {
        let validation = config.validate(cluster.parsed());
        let mut context = config.context(cluster, &validation, companions, hosts);
        // These reports describe the cluster as it is, so they share no results with the check of an upgrade.
        let own_cache = AnalysisCache::default();
        let cache = match context.upgrade.take() {
            Some(_) => &own_cache,
            None => cache,
        };
        let is_wanted = |rule: &Rule| finds_weak_points(rule) || traits(rule).core_check.is_some();
        let (mut found, _) =
            config.run_for_verdicts(is_wanted, context, cache, &mut CibSurvey::default());
        found.retain(|found| found.severity() != Severity::Info);

        // A finding about the votes can quote `corosync.conf`.
        let confs = companions.corosync.iter().map(|conf| conf.source);
        let secrets = Secrets::of(confs.chain([cluster.parsed().source]));
        let mut judge = Judge::new(cluster, companions, config);
        for found in &found {
            judge.add(found.rule, &found.finding, found.core.classification);
        }

        let mut verdicts = Vec::new();
        for node in cluster.fencing_nodes().unwrap_or_default() {
            let mut verdict = judge.verdict(&cluster.fencing_with(node, companions));
            verdict.redact(&secrets);
            verdicts.push(verdict);
        }

        let no_node_lacks_device = judge.no_node_lacks_device(&verdicts);
        let mut failures = Vec::new();
        let mut risk = None;
        let mut messages: HashMap<_, Vec<String>> = HashMap::default();
        let mut lingering_bans = BTreeMap::new();
        // `rule-expired` is about constraints, so its findings name no device.
        for device in cluster.fence_devices() {
            for mut message in describe_lingering_bans(cluster, device) {
                secrets.hide_in_message(&mut message);
                let known = messages.entry(Scope::device(device.id())).or_default();
                let message = format!("{message} ({})", ids::RULE_EXPIRED);
                known.push(message.clone());
                lingering_bans
                    .entry(device.id().to_owned())
                    .or_insert(message);
            }
        }
        for Diagnostic {
            rule,
            mut finding,
            core,
            ..
        } in found
        {
            let classification = core.classification;
            let scopes = judge.faults.scopes(rule, &finding, classification);
            let mut objects: BTreeSet<_> = scopes.into_iter().map(whole_object).collect();
            if finds_weak_points(rule)
                && finding.subject.kind == "primitive"
                && cluster.fence_device(&finding.subject.id).is_some()
            {
                objects.insert(Scope::device(&finding.subject.id));
            }

            secrets.hide_in_message(&mut finding.message);
            let concerns_fencing = classification.concerns(CoreCheck::Fencing);
            // With `no-quorum-policy=ignore`, for example, both sides of a split fence.
            let is_risk = concerns_fencing
                || (classification.concerns(CoreCheck::Quorum)
                    && classification.impact == Impact::Fails);
            if concerns_fencing
                && impact_on(
                    CoreCheck::Fencing,
                    rule,
                    classification,
                    no_node_lacks_device,
                ) == Impact::Fails
            {
                failures.push((rule.id, finding.message.clone()));
            } else if is_risk && risk.is_none() {
                risk = Some(format!("{} ({})", as_clause(rule.summary), rule.id));
            }

            for object in objects {
                let known = messages.entry(object).or_default();
                if known.len() < MAX_PER_OBJECT {
                    known.push(format!("{} ({})", finding.message, rule.id));
                }
            }
        }
        failures.dedup_by_key(|(rule, _)| *rule);
        Self {
            verdicts,
            failures,
            risk,
            messages,
            lingering_bans,
        }
    }

    /// Returns the message about an expired ban that still applies to a device of a node.
    pub(crate) fn lingering_ban(&self, fencing: &NodeFencing<'_, '_>) -> Option<&String> {
        let mut devices = fencing.steps.iter().flat_map(|step| &step.devices);
        devices.find_map(|device| self.lingering_bans.get(device.name))
    }

    /// Returns the messages about a node and about what its fencing depends on.
    pub(crate) fn messages(&self, fencing: &NodeFencing<'_, '_>) -> Vec<&String> {
        let devices = fencing.steps.iter().flat_map(|step| &step.devices);
        let mut objects: BTreeSet<_> = devices
            .clone()
            .map(|device| Scope::device(device.name))
            .collect();

        // Otherwise the model says why the node cannot be fenced, and only the devices add something.
        if fencing.verdict.can_be_fenced() != Some(false) {
            objects.extend([Scope::Cluster, Scope::Node(fencing.node.name.to_string())]);
            objects.extend(
                fencing
                    .steps
                    .iter()
                    .flat_map(|step| Scope::levels(step, &fencing.node.name)),
            );
        }
        if fencing.verdict == FencingVerdict::ByWatchdog
            || devices.clone().any(|device| device.is_watchdog)
        {
            objects.insert(Scope::Watchdog);
        }

        let mut seen = BTreeSet::new();
        let messages = objects
            .iter()
            .filter_map(|object| self.messages.get(object));
        messages
            .flatten()
            .filter(|message| seen.insert(*message))
            .collect()
    }
}

/// Widens one target of a device to the device.
fn whole_object(scope: Scope) -> Scope {
    match scope {
        Scope::Device(id, _) => Scope::Device(id, None),
        other => other,
    }
}

/// Returns whether the report shows the findings of a rule about a device even if they do not change the verdict.
fn finds_weak_points(rule: &Rule) -> bool {
    let is_harmful = matches!(
        rule.category,
        Category::Safety | Category::Availability | Category::Correctness
    );
    (rule.area == Area::Fencing && is_harmful && !rule.requires_profile())
        || traits(rule).checks_any_resource
}
