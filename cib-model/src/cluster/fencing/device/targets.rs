//! Determines the targets of a fence device from the `pcmk_host_*` parameters and the agent's own parameters.

use std::ops::Range;

use crate::cib::Setting;
use crate::cluster::fencing::device::host_list::{self, HostEntry};
use crate::cluster::fencing::{Target, Targets};
use crate::cluster::resources::ResolvedPrimitive;
use crate::facts::fence_values::has_machine_list;
use crate::facts::{Agent, FenceAction, FenceAgent, TargetSyntax};
use crate::text::hash::HashMap;
use crate::value::Version;

pub(in crate::cluster::fencing) struct TargetResolver<'d, 'c> {
    pub(in crate::cluster::fencing) resource: &'d ResolvedPrimitive<'c>,
    pub(in crate::cluster::fencing) version: Version,
}

impl<'c> TargetResolver<'_, 'c> {
    fn parameter(&self, name: &str) -> Option<Setting<'c>> {
        self.resource.parameter(name)
    }

    /// Determines the targets as `target_list_type` and `can_fence_host_with_device` in
    /// `daemons/fenced/fenced_commands.c` do.
    pub(in crate::cluster::fencing) fn targets(
        &self,
        agent: &str,
        known: Option<&FenceAgent>,
    ) -> Targets<'c> {
        let list = self.parameter("pcmk_host_list");
        let map = self.parameter("pcmk_host_map");
        let check = self.parameter("pcmk_host_check");
        let settings = [list, map, check];
        if settings
            .iter()
            .flatten()
            .any(|setting| setting.conditional || setting.is_hidden())
        {
            return Targets::Unknown;
        }

        let check = check.map(|check| check.value.as_str().to_ascii_lowercase());
        let has_list = list.is_some() || map.is_some();
        match check.as_deref() {
            None if has_list => self.static_targets(list, map),
            // Without a list, every node fences itself (`node_does_watchdog_fencing`).
            None if agent == "fence_watchdog" => Targets::Any,
            None if self
                .resource
                .known_agent()
                .is_some_and(lacks_list_and_status) =>
            {
                Targets::Any
            }
            None => self.agent_targets(known),
            Some("static-list") => self.static_targets(list, map),
            Some("dynamic-list") if map.is_none() => self.agent_targets(known),
            Some("dynamic-list" | "status") => Targets::Unknown,
            Some("none") => Targets::Any,
            Some(_) => Targets::Known(Vec::new()),
        }
    }

    fn static_targets(&self, list: Option<Setting<'c>>, map: Option<Setting<'c>>) -> Targets<'c> {
        let in_list = |list: Setting<'c>| {
            let entries = host_list::iter_host_list(list.value.as_str());
            let mut targets: Vec<_> = entries
                .map(|entry| target_from_entry(list, &entry))
                .collect();
            targets.shrink_to_fit();
            targets
        };
        let mut targets: Vec<Target<'c>> = list.map_or_else(Vec::new, in_list);
        if let Some(map) = map {
            let entries = host_list::host_map_entries(map.value.as_str(), self.version);
            let listed: HashMap<_, _> = targets
                .iter()
                .enumerate()
                .map(|(at, target)| (target.name.to_ascii_lowercase(), at))
                .collect();

            for entry in &entries {
                let known = listed.get(&entry.host.to_ascii_lowercase());
                match known.and_then(|at| targets.get_mut(*at)) {
                    Some(known) => known.plug = entry.plug,
                    None => targets.push(target_from_entry(map, entry)),
                }
            }
        }
        Targets::Known(targets)
    }

    /// Predicts the output of the agent's `list` action, if the agent is known to print one of its parameters.
    fn agent_targets(&self, known: Option<&FenceAgent>) -> Targets<'c> {
        let Some(parameter) = known.and_then(|agent| agent.targets) else {
            return Targets::Unknown;
        };
        // Without this parameter the agent does not even start, so the intended targets are unknown.
        let Some(setting) = self.parameter(parameter.name) else {
            return Targets::Unknown;
        };
        if setting.conditional || setting.is_hidden() {
            return Targets::Unknown;
        }

        let text = setting.value.as_str();
        let entries = match parameter.syntax {
            _ if known.is_some_and(|agent| has_machine_list(agent.name)) => {
                host_list::host_machine_entries(text)
            }
            TargetSyntax::Host | TargetSyntax::Hosts => host_list::host_list_entries(text),
            TargetSyntax::HostDomain => host_list::host_domain_entries(text),
        };
        // The fencer parses the agent's output like `pcmk_host_list`.
        let as_read = |entry: HostEntry<'c>| {
            let read = host_list::host_list_entries(entry.host).into_iter();
            read.map(move |read| HostEntry {
                plug: entry.plug,
                host_range: shift_range(entry.host_range.start, &read.host_range),
                range: entry.range.clone(),
                host: read.host,
            })
        };
        let entries: Vec<_> = entries.into_iter().flat_map(as_read).collect();
        // If the list is empty, the fencer runs the agent's `status` action for the target instead.
        if entries.is_empty() {
            return Targets::Unknown;
        }

        Targets::Known(
            entries
                .iter()
                .map(|entry| target_from_entry(setting, entry))
                .collect(),
        )
    }
}

/// Returns whether the agent has neither a `list` nor a `status` action. The fencer then assumes that it can fence any
/// node.
fn lacks_list_and_status(agent: &Agent) -> bool {
    let answers = [FenceAction::List, FenceAction::Status];
    !answers.iter().any(|action| agent.can(action.name()))
}

fn shift_range(by: usize, range: &Range<usize>) -> Range<usize> {
    by + range.start..by + range.end
}

fn target_from_entry<'c>(setting: Setting<'c>, entry: &HostEntry<'c>) -> Target<'c> {
    Target {
        name: entry.host,
        plug: entry.plug,
        span: setting.value.part(&entry.host_range),
        parameter: setting.name,
    }
}
