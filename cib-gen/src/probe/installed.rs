//! Compares the devices that the probe has tested with those of the cluster.

use cib_lint::probe::Check;
use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeKind};
use cib_model::text::quote_value;

use super::{Obstacle, Verdict};
use crate::base::membership::node_or_assumed_member;
use crate::diagnostic::text::quoted_list;
use crate::plan::existing::ownership::is_generated;
use crate::plan::{Device, Plan};
use crate::spec::Spec;

/// The start of the problem of a guest whose planned device works, but is not the one in the cluster.
pub(crate) const DIFFERS: &str = "differs from the specification: ";
const HELP: &str = "the specified device works, so you can apply the specification; this probe fails until then, unless you add `--allow-differences`; `cib-lint fencing --live --probe` tests the devices as the cluster has them";
const LEFTOVER_HELP: &str = "Pacemaker may use that device, and applying the specification does not change it: correct or remove it";

/// The fencing that a cluster has, and the fencing that it would have with the specification.
pub(crate) struct Installed<'i, 'c> {
    pub(crate) cluster: &'i Cluster<'c>,
    /// The checks for the planned devices.
    pub(crate) tested: &'i [Check],
    /// The plan for a merge into this cluster, unless the specification conflicts with it.
    pub(crate) merge: Option<Plan>,
    /// Whether a difference is only a note.
    pub(crate) allows_differences: bool,
}

impl<'c> Installed<'_, 'c> {
    /// Gives a verdict the id of the cluster's device, and a problem if the cluster fences the guest in another way.
    ///
    /// A guest without a device is no problem, because a probe comes before the first merge.
    pub(crate) fn compare(&self, verdict: &mut Verdict) {
        let mut devices = self.libvirt_devices(&verdict.node);
        if devices.is_empty() {
            add_note(verdict, "the cluster does not have this device yet");
            return;
        }

        let leftovers = self.take_leftovers(&mut devices, &verdict.node);
        let tested = self.tested.iter().find(|check| {
            check.device == verdict.device && check.node.eq_ignore_ascii_case(&verdict.node)
        });
        let counterpart = devices.iter().find(|device| {
            let own = Check::new(self.cluster, device, &verdict.node);
            tested.is_some_and(|tested| tested.endpoint() == own.endpoint())
        });
        let counterpart = counterpart.unwrap_or(&devices[0]);
        counterpart.id().clone_into(&mut verdict.device);
        let mut differences = devices
            .iter()
            .filter_map(|device| self.difference(device, &verdict.node));
        if verdict.problem.is_some() {
            return;
        }

        let difference = differences
            .next()
            .or_else(|| self.second_level_difference(&verdict.node))
            .map(|says| (says, HELP))
            .or_else(|| {
                let says = leftovers
                    .iter()
                    .find_map(|device| self.other_domain(device, &verdict.node))?;
                Some((says, LEFTOVER_HELP))
            });
        if let Some((mut says, help)) = difference {
            self.cluster.secrets().hide_in_message(&mut says);
            if !self.allows_differences {
                verdict.problem = Some(Obstacle::new(format!("{DIFFERS}{says}"), help));
                return;
            }
            add_note(verdict, &says);
        }
        if let Some(tested) = tested
            && let Some(note) = untested_parameters(
                tested,
                &Check::new(self.cluster, counterpart, &verdict.node),
            )
        {
            add_note(verdict, &note);
        }
        for device in leftovers {
            let [id, agent] = [device.id(), device.agent()].map(quote_value);
            let mut note = format!("{id} ({agent}) can also fence it, and was not tested");
            self.cluster.secrets().hide_in_message(&mut note);
            add_note(verdict, &note);
        }
    }

    /// Splits off the user's devices of other agents, if the node also has one of the specified agent. A merge keeps them,
    /// so they are no difference.
    fn take_leftovers<'d>(
        &self,
        devices: &mut Vec<&'d FenceDevice<'c>>,
        node: &str,
    ) -> Vec<&'d FenceDevice<'c>> {
        let has_tested_agent = |device: &FenceDevice<'c>| {
            self.checks_of(node)
                .any(|check| check.agent == device.agent())
        };
        if !devices.iter().any(|device| has_tested_agent(device)) {
            return Vec::new();
        }
        devices
            .extract_if(.., |device| {
                !has_tested_agent(device) && !is_generated(device, self.cluster)
            })
            .collect()
    }

    fn checks_of(&self, node: &str) -> impl Iterator<Item = &Check> {
        let checks = self.tested.iter();
        checks.filter(move |check| check.node.eq_ignore_ascii_case(node))
    }

    /// Describes a device that stops another domain than the specification has for the node.
    fn other_domain(&self, device: &FenceDevice<'c>, node: &str) -> Option<String> {
        let own = Check::new(self.cluster, device, node);
        if self
            .checks_of(node)
            .any(|check| check.machine == own.machine)
        {
            return None;
        }
        let [id, domain] = [device.id(), &own.machine].map(quote_value);
        Some(format!(
            "the cluster's device {id} names another domain, {domain}"
        ))
    }

    /// Returns the cluster's libvirt devices that may be used against a node.
    fn libvirt_devices(&self, name: &str) -> Vec<&FenceDevice<'c>> {
        let node = node_or_assumed_member(self.cluster, name);
        let steps = self.cluster.fencing_steps(&node);
        let entries = steps.iter().flatten().flat_map(|step| &step.devices);
        let devices = entries.filter_map(|entry| entry.device);
        devices
            .filter(|device| device.known.is_some_and(|agent| agent.libvirt))
            .collect()
    }

    fn difference(&self, device: &FenceDevice<'c>, node: &str) -> Option<String> {
        let own = Check::new(self.cluster, device, node);
        let id = quote_value(device.id());
        let mut tested: Vec<_> = self
            .checks_of(node)
            .filter(|it| it.agent == own.agent)
            .collect();
        if tested.is_empty() {
            let agent = quote_value(&own.agent);
            return Some(format!(
                "the cluster's device {id} uses another agent, {agent}"
            ));
        }

        if let Some(difference) = self.other_domain(device, node) {
            return Some(difference);
        }
        tested.retain(|it| it.machine == own.machine);

        let mut merged = self.merge.iter().flat_map(|plan| &plan.devices);
        if let Some(planned) = merged.find(|planned| planned.exists && planned.id == device.id()) {
            return self.changed_parameters(planned, device);
        }

        // A merge would leave this device alone, so it must be equal already.
        let is_equal = |tested: &&Check| {
            tested
                .connection_parameters()
                .eq(own.connection_parameters())
        };
        (!tested.iter().any(is_equal))
            .then(|| format!("the cluster's device {id} has other parameters"))
    }

    fn second_level_difference(&self, node: &str) -> Option<String> {
        let mut devices = self
            .merge
            .as_ref()?
            .devices
            .iter()
            .filter(|it| it.exists && it.hypervisor.is_none() && it.has_target(node));
        devices.find_map(|planned| {
            self.changed_parameters(planned, self.cluster.fence_device(&planned.id)?)
        })
    }

    /// Names the parameters of the agent that a merge would change.
    fn changed_parameters(&self, planned: &Device, device: &FenceDevice<'c>) -> Option<String> {
        let mut changed = Vec::new();
        for parameter in &planned.parameters {
            // Delays do not decide whether a device works, and the entries of a list are compared for each guest.
            let name = parameter.name.as_str();
            if name.starts_with("pcmk_") || name == "hostlist" {
                continue;
            }

            let is_equal = match device.parameter(name) {
                Some(setting) => {
                    setting.is_hidden()
                        || parameter.is_equivalent_to(setting.value.as_str(), self.cluster.version)
                }
                None => parameter.value.is_none(),
            };
            if !is_equal {
                changed.push(name);
            }
        }

        let id = quote_value(device.id());
        let names = quoted_list(&changed);
        (!changed.is_empty()).then(|| format!("the cluster's device {id} differs in {names}"))
    }

    /// Returns the nodes of the cluster that need a fence device, but are not in the specification.
    pub(crate) fn untested_nodes(&self, spec: &Spec) -> Vec<String> {
        let nodes = self
            .cluster
            .nodes()
            .unwrap_or_default()
            .iter()
            .filter(|node| matches!(node.kind, NodeKind::Member | NodeKind::Remote));
        let untested = nodes.filter(|node| !spec.has_guest(&node.name));
        untested.map(|node| node.name.to_string()).collect()
    }
}

/// Names the parameters that were added to a device by hand. A merge keeps them, so they are no difference.
fn untested_parameters(tested: &Check, installed: &Check) -> Option<String> {
    // A parameter can have two names, such as `ip` and `ipaddr`.
    let is_tested = |value: &String| tested.parameters.iter().any(|(_, own)| own == value);
    let added = installed
        .connection_parameters()
        .filter(|(_, value)| !is_tested(value));
    let names: Vec<_> = added.map(|(name, _)| name).collect();
    (!names.is_empty()).then(|| {
        format!(
            "not tested with {} of the cluster's device",
            quoted_list(&names)
        )
    })
}

fn add_note(verdict: &mut Verdict, note: &str) {
    verdict.unknown = Some(match verdict.unknown.take() {
        Some(other) => format!("{other}; {note}"),
        None => note.to_owned(),
    });
}
