//! Combines the model's analysis of a node with the findings about its devices and levels.
//!
//! Some findings are certain, and others depend on what the files do not show, so the attempts of the fencer are followed twice:
//!
//! | case | findings that count | what is unknown | verdict |
//! |---|---|---|---|
//! | the worst, `surely_works` | all | fails | if the node is stopped even then, it can be fenced |
//! | the best, `may_work` | the certain ones | works | if it is not stopped even then, its fencing is broken |
//!
//! Anything between the two is disputed. A later level that certainly switches another machine, or none, and reports success
//! also breaks the node: it does so on the day on which the first level fails. Only a finding about safety counts
//! for this.

use std::cell::OnceCell;

use cib_model::Cluster;
use cib_model::cluster::{FencingStep, FencingVerdict, NodeFencing, StepDevice};
use cib_model::internal::uses_reservations;
use cib_rules::finding::Finding;
use cib_rules::internal::{Classification, FencingEffect, Impact};
use cib_rules::{Category, Rule, Severity};
use foldhash::HashMap;

use super::scopes::{Scope, ScopeIndex};
use super::{Fenceability, NodeVerdict};

/// The way in which something does not fence a node, from the mildest to the worst.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Malfunction {
    #[default]
    None,
    /// The attempt fails. The fencer then makes the next one.
    Failure,
    /// The attempt succeeds while the node keeps running. The fencer then makes no other.
    FalseSuccess,
}

/// What the findings of one rule say about one scope: a device, a level, a node or the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Fault {
    rule: &'static str,
    /// The malfunction in the best case. `None` for an uncertain finding.
    certain: Malfunction,
    /// The malfunction in the worst case.
    possible: Malfunction,
    /// Whether the rule is about data, and proves a false success.
    endangers_data: bool,
}

impl Fault {
    fn new(
        cluster: &Cluster<'_>,
        rule: &Rule,
        finding: &Finding,
        classification: Classification,
    ) -> Self {
        let possible = match classification.effect {
            FencingEffect::FalseSuccess | FencingEffect::SbdFails => Malfunction::FalseSuccess,
            _ => Malfunction::Failure,
        };

        // The file of a libvirt daemon does not say which of several hosts it is from.
        let is_host_unknown = classification.effect == FencingEffect::HypervisorFails
            && !cluster.has_one_hypervisor();
        let is_uncertain = classification.impact != Impact::Fails || is_host_unknown;

        // Only an error or a finding about safety proves a false success. A device with an unknown domain, for example,
        // certainly does not stop the node, but only some agents then report success.
        let proves_worst_case = rule.category == Category::Safety
            || finding.severity.unwrap_or(rule.severity) == Severity::Error;

        let certain = if is_uncertain {
            Malfunction::None
        } else if proves_worst_case {
            possible
        } else {
            Malfunction::Failure
        };
        Self {
            rule: rule.id,
            certain,
            possible,
            endangers_data: certain == Malfunction::FalseSuccess
                && rule.category == Category::Safety,
        }
    }
}

/// The findings that dispute the fencing of a cluster.
pub(super) struct Faults<'v, 'c> {
    cluster: &'v Cluster<'c>,
    /// Most clusters have no such finding, and need no index.
    index: OnceCell<ScopeIndex>,
    by_scope: HashMap<Scope, Vec<Fault>>,
    /// Whether a level selects its targets by an attribute, which the nodes lack because they are not listed.
    hides_levels: bool,
}

impl<'v, 'c> Faults<'v, 'c> {
    pub(super) fn new(cluster: &'v Cluster<'c>) -> Self {
        Self {
            cluster,
            index: OnceCell::new(),
            by_scope: HashMap::default(),
            hides_levels: cluster.nodes().is_none()
                && cluster
                    .cib
                    .fencing_levels()
                    .any(|level| level.target_attribute.is_some()),
        }
    }

    /// Records a finding.
    pub(super) fn add(&mut self, rule: &Rule, finding: &Finding, classification: Classification) {
        let fault = Fault::new(self.cluster, rule, finding, classification);
        for scope in self.scopes(rule, finding, classification) {
            let known = self.by_scope.entry(scope).or_default();
            if !known.contains(&fault) {
                known.push(fault);
            }
        }
    }

    /// Returns what a finding disputes.
    pub(super) fn scopes(
        &self,
        rule: &Rule,
        finding: &Finding,
        classification: Classification,
    ) -> Vec<Scope> {
        if !classification.effect.disputes_fencing() {
            return Vec::new();
        }

        let index = self.index.get_or_init(|| ScopeIndex::new(self.cluster));
        index.find(self.cluster, rule, finding, classification.effect)
    }

    /// Returns the verdict on a node.
    pub(super) fn verdict(&self, fencing: &NodeFencing<'_, '_>) -> NodeVerdict {
        let mut result = NodeVerdict::of_model(fencing);

        // The node seems to have no levels, but one for `target-attribute` could replace its devices.
        if self.hides_levels
            && fencing.verdict == FencingVerdict::Covered
            && fencing.steps.iter().all(|step| step.level.is_none())
        {
            result.verdict = Fenceability::Unknown;
            return result;
        }
        if self.by_scope.is_empty() || result.verdict == Fenceability::Unused {
            return result;
        }

        let mut faults = self.of_all(&self.dependencies(fencing));
        let has_harmful_level = self.has_harmful_level(fencing);
        if faults.is_empty() || (self.surely_works(fencing, &[]) && !has_harmful_level) {
            return result;
        }

        let is_certain = certain_malfunction(&faults) != Malfunction::None;
        if has_harmful_level || (is_certain && !self.may_work(fencing)) {
            result.verdict = Fenceability::Broken;
            faults.retain(|fault| fault.certain != Malfunction::None);
        } else if result.verdict != Fenceability::Broken {
            result.verdict = Fenceability::Disputed;
        }

        for fault in faults {
            if !result.rules.contains(&fault.rule) {
                result.rules.push(fault.rule);
            }
        }
        result
    }

    /// Returns whether a finding about safety proves a false success in any level, even after a level that works.
    fn has_harmful_level(&self, fencing: &NodeFencing<'_, '_>) -> bool {
        let mut levels = fencing.steps.iter().filter(|step| step.level.is_some());
        levels.any(|step| {
            reports_false_success(step, |device| {
                let faults = self.of_device(device, fencing);
                if faults.iter().any(|fault| fault.endangers_data) && !is_helper(device, step) {
                    Malfunction::FalseSuccess
                } else {
                    Malfunction::None
                }
            })
        })
    }

    /// Returns whether another device, another level or the watchdog stops the node if these devices fail.
    pub(super) fn has_fallback(&self, fencing: &NodeFencing<'_, '_>, failed: &[&str]) -> bool {
        self.surely_works(fencing, failed)
            || (self.cluster.is_fenced_by_watchdog(&fencing.node)
                && self.of(&Scope::Watchdog).is_empty())
    }

    /// Returns whether the node is stopped even if every uncertain finding is right, and the `failed` devices do not work.
    fn surely_works(&self, fencing: &NodeFencing<'_, '_>, failed: &[&str]) -> bool {
        if fencing.verdict.can_be_fenced() != Some(true) || !self.of_node(fencing).is_empty() {
            return false;
        }

        for step in &fencing.steps {
            let malfunction = |device: &StepDevice<'_, '_>| {
                possible_malfunction(&self.of_device(device, fencing))
            };
            if reports_false_success(step, malfunction) {
                return false;
            }

            let is_sound = |device: &StepDevice<'_, '_>| {
                device.is_usable() == Some(true)
                    && malfunction(device) == Malfunction::None
                    && !failed.contains(&device.name)
            };
            if fencing.verdict == FencingVerdict::Covered
                && self.of_level(step, fencing).is_empty()
                && stops_node(step, is_sound)
            {
                return true;
            }
        }

        match fencing.verdict {
            FencingVerdict::WithItsHost => true,
            FencingVerdict::ByWatchdog => self.of(&Scope::Watchdog).is_empty(),
            _ => false,
        }
    }

    /// Returns whether the node is stopped if every uncertain finding is wrong, and all that is unknown works.
    fn may_work(&self, fencing: &NodeFencing<'_, '_>) -> bool {
        if fencing.verdict.can_be_fenced() == Some(false)
            || certain_malfunction(&self.of_node(fencing)) != Malfunction::None
        {
            return false;
        }

        for step in &fencing.steps {
            let malfunction = |device: &StepDevice<'_, '_>| {
                // In the best case, the real device of the level stops the node, whatever its helper reports.
                if is_helper(device, step) {
                    return Malfunction::None;
                }
                certain_malfunction(&self.of_device(device, fencing))
            };
            if reports_false_success(step, malfunction) {
                return false;
            }

            let may_succeed = |device: &StepDevice<'_, '_>| {
                device.is_usable() != Some(false) && malfunction(device) == Malfunction::None
            };
            if certain_malfunction(&self.of_level(step, fencing)) == Malfunction::None
                && stops_node(step, may_succeed)
            {
                return true;
            }
        }

        // After all devices have failed, the fencer waits for the watchdog. A script may leave a device to another file.
        let has_watchdog = self.cluster.is_fenced_by_watchdog(&fencing.node)
            && certain_malfunction(self.of(&Scope::Watchdog)) == Malfunction::None;
        has_watchdog || !self.cluster.knows_fence_devices()
    }

    /// Returns all that the fencing of a node depends on, the most specific first.
    fn dependencies(&self, fencing: &NodeFencing<'_, '_>) -> Vec<Scope> {
        let mut scopes = Vec::new();
        for step in &fencing.steps {
            for device in &step.devices {
                scopes.extend(device_scopes(device, fencing));
            }
            scopes.extend(Scope::levels(step, &fencing.node.name));
        }

        if fencing.verdict != FencingVerdict::WithItsHost
            && self.cluster.is_fenced_by_watchdog(&fencing.node)
        {
            scopes.push(Scope::Watchdog);
        }
        scopes.extend(node_scopes(fencing));
        scopes
    }

    /// Returns the scope and the rule of each fault that is responsible for the verdict on a node.
    pub(super) fn behind(
        &self,
        verdict: &NodeVerdict,
        fencing: &NodeFencing<'_, '_>,
    ) -> Vec<(Scope, &'static str)> {
        // While fencing is disabled, for example, no device decides the verdict.
        let scopes = match certain_malfunction(self.of(&Scope::Cluster)) {
            Malfunction::None => self.dependencies(fencing),
            _ => node_scopes(fencing),
        };

        let mut responsible = Vec::new();
        for scope in scopes {
            for fault in self.of(&scope) {
                if verdict.rules.contains(&fault.rule) {
                    responsible.push((scope.clone(), fault.rule));
                }
            }
        }
        responsible
    }

    fn of(&self, scope: &Scope) -> &[Fault] {
        self.by_scope.get(scope).map_or(&[], Vec::as_slice)
    }

    fn of_all(&self, scopes: &[Scope]) -> Vec<Fault> {
        scopes
            .iter()
            .flat_map(|scope| self.of(scope))
            .copied()
            .collect()
    }

    fn of_node(&self, fencing: &NodeFencing<'_, '_>) -> Vec<Fault> {
        self.of_all(&node_scopes(fencing))
    }

    fn of_level(&self, step: &FencingStep<'_, '_>, fencing: &NodeFencing<'_, '_>) -> Vec<Fault> {
        self.of_all(&Scope::levels(step, &fencing.node.name))
    }

    fn of_device(&self, device: &StepDevice<'_, '_>, fencing: &NodeFencing<'_, '_>) -> Vec<Fault> {
        self.of_all(&device_scopes(device, fencing))
    }
}

fn node_scopes(fencing: &NodeFencing<'_, '_>) -> Vec<Scope> {
    let own = Scope::Node(fencing.node.name.to_string());
    // Pacemaker stops the resource of a guest node even without fence devices.
    if fencing.verdict == FencingVerdict::WithItsHost {
        return vec![own];
    }
    vec![own, Scope::Cluster]
}

fn device_scopes(device: &StepDevice<'_, '_>, fencing: &NodeFencing<'_, '_>) -> Vec<Scope> {
    if device.is_watchdog {
        return vec![Scope::Watchdog];
    }
    vec![
        Scope::target(device.name, &fencing.node.name),
        Scope::device(device.name),
    ]
}

/// Returns whether a device such as `fence_dummy` stops nothing, but lets the real device of its level do that.
fn is_helper(device: &StepDevice<'_, '_>, step: &FencingStep<'_, '_>) -> bool {
    let is_real = |other: &StepDevice<'_, '_>| !is_for_tests(other) && !other.stops_nothing();
    is_for_tests(device) && step.level.is_some() && step.devices.iter().any(is_real)
}

fn is_for_tests(device: &StepDevice<'_, '_>) -> bool {
    let agent = device.device.and_then(|device| device.known);
    agent.is_some_and(|agent| agent.testing)
}

fn certain_malfunction(faults: &[Fault]) -> Malfunction {
    faults
        .iter()
        .map(|fault| fault.certain)
        .max()
        .unwrap_or_default()
}

fn possible_malfunction(faults: &[Fault]) -> Malfunction {
    faults
        .iter()
        .map(|fault| fault.possible)
        .max()
        .unwrap_or_default()
}

/// Returns whether the fencer can end with this step although the node still runs.
fn reports_false_success(
    step: &FencingStep<'_, '_>,
    malfunction: impl Fn(&StepDevice<'_, '_>) -> Malfunction,
) -> bool {
    // Another device makes the step fail anyway. A single unusable device can still be one for reservations, see below.
    if step.works() == Some(false) && step.devices.len() > 1 {
        return false;
    }

    step.devices.iter().any(|device| {
        // With a wrong key, a device for reservations cannot fence, but still reports success.
        let is_tried =
            device.is_usable() != Some(false) || device.device.is_some_and(uses_reservations);
        is_tried && malfunction(device) == Malfunction::FalseSuccess
    })
}

/// Returns whether a step stops the node if exactly these devices succeed. A level needs all its devices.
fn stops_node(step: &FencingStep<'_, '_>, succeeds: impl Fn(&StepDevice<'_, '_>) -> bool) -> bool {
    if step.level.is_some() && !step.devices.iter().all(&succeeds) {
        return false;
    }

    step.devices
        .iter()
        .any(|device| succeeds(device) && !device.stops_nothing())
}
