//! Checks that the result fences each guest only through its own hypervisor and domain.
//!
//! This reads the result as cib-lint does, so it also covers the user's devices, levels and templates.

use cib_model::cluster::{FenceDevice, FencingStep};
use cib_model::facts::Through;
use cib_model::internal::plug_defect;
use cib_model::libvirt::is_uuid;
use cib_model::{Cluster, Span};
use foldhash::{HashMap, HashSet};

use super::output::Generated;
use crate::agent::Agent;
use crate::base::membership::node_or_assumed_member;
use crate::base::{Base, read_base};
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::plan::existing::ownership::is_generated;
use crate::plan::{Device, Plan, Target};
use crate::spec::{Hypervisor, Spec};

/// Fails if a guest could count as fenced while it runs. Returns warnings about the devices for which that is unknown.
pub(super) fn verify(
    spec: &Spec,
    generated: &Generated,
    base: Option<&Base<'_>>,
) -> Result<Vec<Note>, Error> {
    let plan = &generated.plan;
    let parsed = read_base(&generated.document_file)?;
    let result = Cluster::new(&parsed, Some(plan.version));
    let base = base.map(|base| &base.cluster);
    let planned = plan
        .devices
        .iter()
        .map(|device| (&*device.id, device))
        .collect();
    let names: Vec<_> = spec.hypervisors().iter().map(names_of).collect();

    let mut notes = Vec::new();
    for guest in spec.distinct_guests() {
        let Some((_, _, target)) = plan.first_level_device(guest) else {
            continue;
        };

        let check = GuestCheck {
            spec,
            planned: &planned,
            own_hosts: spec
                .entries_of(&target.node)
                .flat_map(|entry| &names[entry.hypervisor])
                .map(String::as_str)
                .collect(),
            target,
            result: &result,
            base,
        };

        for step in &steps(&result, &target.node) {
            check.check_devices_without_list(step)?;
            let omitted = omitted_device(plan, step, &target.node);
            for device in devices_in_use(step) {
                check.check_device(device, omitted)?;
                notes.extend(check.note_old_host(device));
            }
        }
    }
    Ok(notes)
}

/// Returns the names by which a device can reach a hypervisor, in lower case. `fence_virt` has the address in a parameter.
fn names_of(hypervisor: &Hypervisor) -> Vec<String> {
    let values = hypervisor
        .parameters
        .iter()
        .map(|(_, value)| value.as_str());
    let names = values.chain([hypervisor.host()]);
    names.map(str::to_ascii_lowercase).collect()
}

/// Returns a device for a hypervisor of a migrating guest that a step does not ask.
fn omitted_device<'p>(
    plan: &'p Plan,
    step: &FencingStep<'_, '_>,
    node: &str,
) -> Option<&'p Device> {
    let mut asked = HashSet::default();
    if step.level.is_some() {
        asked.extend(step.devices.iter().map(|entry| entry.name));
    }
    plan.devices.iter().find(|device| {
        device.is_for_migration && !asked.contains(&*device.id) && device.has_target(node)
    })
}

fn steps<'v, 'c>(cluster: &'v Cluster<'c>, node: &str) -> Vec<FencingStep<'v, 'c>> {
    cluster
        .fencing_steps(&node_or_assumed_member(cluster, node))
        .unwrap_or_default()
}

fn devices_in_use<'v, 'c>(step: &FencingStep<'v, 'c>) -> impl Iterator<Item = &'v FenceDevice<'c>> {
    let entries = step.devices.iter();
    // In a level, a device without a host list is meant for this node too.
    let in_use = entries
        .filter(|entry| entry.can_fence.unwrap_or(step.level.is_some()) && !entry.is_stopped);
    in_use.filter_map(|entry| entry.device)
}

struct GuestCheck<'a> {
    spec: &'a Spec,
    /// The planned devices by their ids.
    planned: &'a HashMap<&'a str, &'a Device>,
    /// The names of the hypervisors that may run the guest.
    own_hosts: HashSet<&'a str>,
    target: &'a Target,
    result: &'a Cluster<'a>,
    base: Option<&'a Cluster<'a>>,
}

impl GuestCheck<'_> {
    fn check_device(
        &self,
        device: &FenceDevice<'_>,
        omitted: Option<&Device>,
    ) -> Result<(), Error> {
        let id = device.id();
        let node = &self.target.node;
        let planned = self.planned(device);
        if planned.is_some_and(|planned| planned.hypervisor.is_none()) {
            return self.check_second_level(device);
        }
        if Agent::named(device.agent()).is_none() {
            return Ok(());
        }

        // Pacemaker counts the domains in `pcmk_host_map` as targets too.
        if let Some(planned) = planned.filter(|planned| !planned.has_target(node))
            && let Some(other) = planned
                .targets
                .iter()
                .find(|it| it.domain.eq_ignore_ascii_case(node))
        {
            let reason = format!(
                "the domain of `{}` is also named `{}`, so Pacemaker can use `{id}` and stop that domain",
                other.node, other.domain
            );
            let help = "check which node runs in each domain, and correct the guests; if they are right, name the domains by their UUIDs";
            return Err(self.error(device, reason, help.to_owned()));
        }

        let remove = if planned.is_some() {
            format!("remove the value that `{id}` inherits from its template or through `id-ref`")
        } else if is_generated(device, self.result) {
            format!(
                "remove `{node}` from the targets of `{id}`, or add `--prune` to remove the device"
            )
        } else {
            format!(
                "remove `{node}` from the targets of `{id}`, or remove the device if it has no others"
            )
        };
        if let Some(host) = self.other_host(device, self.result) {
            let help = format!(
                "if `{node}` runs on `{host}`, list it under that hypervisor, and if it moves, under `migrating` for each one; \
                 if `{host}` is the same machine, use one name for it; only if the node never runs there, {remove}"
            );
            return Err(self.error(device, format!("`{id}` fences it through `{host}`"), help));
        }

        let plug = self.result.plug(device, node).unwrap_or(node);
        let domain = &self.target.domain;
        // Only the hypervisor knows whether a name and a UUID are the same domain.
        if !plug.eq_ignore_ascii_case(domain) && is_uuid(plug) == is_uuid(domain) {
            return Err(self.error(
                device,
                format!("`{id}` stops domain `{plug}`, not `{domain}`"),
                remove,
            ));
        }
        if let Some(other) = omitted {
            let reason = format!("a fencing level includes `{id}` but not `{}`", other.id);
            let help = format!("remove the fencing levels for `{node}` that include `{id}`");
            return Err(self.error(device, reason, help));
        }
        Ok(())
    }

    /// Rejects a device that asks another host for its targets: a definition that was left there counts as shut off.
    fn check_devices_without_list(&self, step: &FencingStep<'_, '_>) -> Result<(), Error> {
        let open = step
            .devices
            .iter()
            .filter(|entry| entry.can_fence.is_none() && !entry.is_stopped);

        for device in open.filter_map(|entry| entry.device) {
            if let Some(host) = self.other_host(device, self.result) {
                let id = device.id();
                let reason =
                    format!("`{id}` has no host list, so it can fence the node through `{host}`");
                return Err(self.error(
                    device,
                    reason,
                    format!(
                        "remove `{id}`, or list only the guests of `{host}` in its `pcmk_host_list`"
                    ),
                ));
            }
        }
        Ok(())
    }

    fn check_second_level(&self, device: &FenceDevice<'_>) -> Result<(), Error> {
        let id = device.id();
        let node = &self.target.node;
        let second = self
            .spec
            .entries_of(node)
            .find_map(|guest| self.spec.hypervisor_of(guest).second_level.as_ref());
        let Some(second) = second else {
            return Ok(());
        };
        if let (Some(wanted), Some(plug)) = (&second.plug, self.result.plug(device, node))
            && wanted != plug
        {
            let reason = format!("`{id}` powers off plug `{plug}`, not `{wanted}`");
            return Err(self.error(
                device,
                reason,
                format!("remove `plug` or `port` from `{id}`"),
            ));
        }
        if plug_defect(self.result, device, node).is_some_and(|defect| defect.is_fatal()) {
            let problem = Problem::SecondLevelAgent {
                name: second.agent.clone(),
                reason: "has no valid plug for the hypervisor",
                help: "set `plug` (next to `agent`) to the number or id that the agent uses for the hypervisor".to_owned(),
            };
            return Err(problem.in_spec(second.span));
        }
        Ok(())
    }

    /// Warns about one of the user's devices if the guest has moved: only the user knows which host it switches.
    fn note_old_host(&self, device: &FenceDevice<'_>) -> Option<Note> {
        let hides_host =
            Agent::named(device.agent()).is_some() && self.result.endpoint(device).is_none();
        if !(hides_host || matches!(device.known?.through?, Through::Board | Through::Switch))
            || self.planned(device).is_some()
        {
            return None;
        }

        let base = self.base?;
        let node = &self.target.node;
        let old_steps = steps(base, node);
        let host = old_steps
            .iter()
            .flat_map(devices_in_use)
            .find_map(|old| self.other_host(old, base))?;
        Some(Note::MayFenceOldHost {
            device: device.id().to_owned(),
            node: node.clone(),
            host,
        })
    }

    /// Returns the libvirt host of a device, unless the guest may run there.
    fn other_host(&self, device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> Option<String> {
        Agent::named(device.agent())?;
        let host = cluster.endpoint(device)?.host;
        let is_own = self.own_hosts.contains(&*host.to_ascii_lowercase());
        (!is_own).then_some(host)
    }

    fn planned(&self, device: &FenceDevice<'_>) -> Option<&Device> {
        self.planned.get(device.id()).copied()
    }

    fn error(&self, device: &FenceDevice<'_>, reason: String, help: String) -> Error {
        let in_base = self.base.and_then(|base| base.fence_device(device.id()));
        let node = self.target.node.clone();
        Problem::WrongMachine { node, reason, help }
            .at(Input::Base, in_base.map_or(Span::NONE, FenceDevice::span))
    }
}
