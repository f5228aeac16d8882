//! Gives a malformed host list or host map one diagnosis, and one repair of the whole value.

pub(crate) mod doubt;
pub(crate) mod evidence;
pub(crate) mod intent;
pub(crate) mod reading;
pub(crate) mod syntax;

use std::ops::Range;

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{
    FenceDevice, Targets, host_domain_entries, host_map_entries, host_name, is_host_list_character,
};
use cib_model::facts::TargetSyntax;
use cib_model::internal::{has_machine_list, host_machine_entries, suggest_name};
use cib_model::text::quote_value;
use foldhash::HashSet;
use syntax::{Entry, Mistake, Syntax};

use crate::finding::Finding;
use crate::fix::{Fix, Safety};
use crate::node_names::NodeNames;
use crate::severity::Severity;

/// A parameter that lists targets, and its mistake.
#[derive(Debug, Clone)]
pub(crate) struct MalformedList<'c> {
    pub(crate) device: &'c FenceDevice<'c>,
    pub(crate) setting: Setting<'c>,
    pub(crate) mistake: Mistake,
    /// The byte range of the mistake in the value.
    pub(crate) range: Range<usize>,
    pub(crate) syntax: Syntax,
}

/// Returns the format of a device's parameter, if it is a host list or host map.
pub(crate) fn syntax_of(device: &FenceDevice<'_>, parameter: &str) -> Option<Syntax> {
    match (parameter, device.known.and_then(|agent| agent.targets)) {
        ("pcmk_host_list", _) => Some(Syntax::Names),
        ("pcmk_host_map", _) => Some(Syntax::Map),
        (_, Some(own)) if own.name == parameter && own.syntax == TargetSyntax::HostDomain => {
            Some(Syntax::Domains)
        }
        (_, Some(own)) if own.name == parameter && has_machine_list(device.agent()) => {
            Some(Syntax::Machines)
        }
        _ => None,
    }
}

impl<'c> MalformedList<'c> {
    /// Diagnoses a parameter. Returns `None` if it is not a list, or has no mistake.
    pub(crate) fn new(
        cluster: &Cluster<'c>,
        device: &'c FenceDevice<'c>,
        setting: Setting<'c>,
    ) -> Option<Self> {
        let syntax = syntax_of(device, setting.name).filter(|_| !setting.is_hidden())?;
        let (mistake, range) = diagnose(cluster, device, syntax, setting.value.as_str())?;
        Some(Self {
            device,
            setting,
            mistake,
            range,
            syntax,
        })
    }

    /// Returns the part of the value that has the mistake.
    pub(crate) fn part(&self) -> &'c str {
        &self.setting.value.as_str()[self.range.clone()]
    }

    /// Creates the finding at a range of the value. It is an error if a node is lost.
    pub(crate) fn finding_at(
        &self,
        cluster: &'c Cluster<'c>,
        range: &Range<usize>,
        message: String,
    ) -> Finding {
        let mut finding = Finding::for_device(self.device, self.setting.value.part(range), message);
        finding.severity = (!self.lost_nodes(cluster).is_empty()).then_some(Severity::Error);
        finding.corrected_by_other_value(&self.setting)
    }

    /// Creates the finding, with a fix for the whole value if it has only one reading, and otherwise with `help`.
    pub(crate) fn finding(&self, cluster: &'c Cluster<'c>, message: String, help: &str) -> Finding {
        let value = self.setting.value;
        let finding = self.finding_at(cluster, &self.range, message);
        let entries = self.syntax.intended_entries(value.as_str());
        let Some(entries) = entries.filter(|entries| are_plausible(cluster, entries)) else {
            return finding.help(help);
        };

        let repaired = self.syntax.write(&entries);
        let mut edits = cluster.edits();
        edits.set(value, &repaired);
        // The agent reads `node1::vm1` as `node1:vm1`.
        let pairs = |text| {
            host_domain_entries(text)
                .into_iter()
                .map(|it| (it.host, it.plug))
        };
        let safety = match self.mistake {
            Mistake::ExtraColon if pairs(value.as_str()).eq(pairs(&repaired)) => Safety::Safe,
            _ => Safety::Unsafe,
        };
        let title = format!("set `{}` to {}", self.setting.name, quote_value(&repaired));
        // A long value is truncated, and must not be copied.
        let help = if title.contains(&repaired) {
            &title
        } else {
            help
        };
        finding.help(help).fix(Fix::new(safety, help, edits))
    }

    /// Returns the nodes that the value names, but that Pacemaker does not find among the targets of the device.
    fn lost_nodes(&self, cluster: &'c Cluster<'c>) -> Vec<&'c str> {
        let Targets::Known(targets) = &self.device.targets else {
            return Vec::new();
        };

        // Pacemaker also accepts the plugs of a map as targets.
        let plugs = targets
            .iter()
            .filter_map(|it| it.plug)
            .filter(|_| self.syntax == Syntax::Map);
        let found: HashSet<_> = targets
            .iter()
            .map(|it| it.name)
            .chain(plugs)
            .map(str::to_ascii_lowercase)
            .collect();
        let words = self
            .setting
            .value
            .as_str()
            .split(|c| !is_host_list_character(c));
        let lost = words.filter(|word| !found.contains(&word.to_ascii_lowercase()));
        lost.filter_map(|word| Some(&*cluster.node(word)?.name))
            .collect()
    }
}

/// Finds the syntax error of a value, or else a mistake in its entries.
fn diagnose(
    cluster: &Cluster<'_>,
    device: &FenceDevice<'_>,
    syntax: Syntax,
    text: &str,
) -> Option<(Mistake, Range<usize>)> {
    if let Some(error) = syntax.error(text, cluster.version) {
        return Some(error);
    }

    let entries = match syntax {
        Syntax::Names => return None,
        Syntax::Map => host_map_entries(text, cluster.version),
        Syntax::Domains => host_domain_entries(text),
        Syntax::Machines => host_machine_entries(text),
    };
    let reversed = entries.iter().find(|entry| {
        let plug = entry.plug.unwrap_or_default();
        // A second name for a node that is a target too is not a reversed pair.
        is_reversed(cluster, entry.host, plug) && device.target(plug).is_none()
    });
    if let Some(entry) = reversed {
        return Some((Mistake::Reversed, entry.range.clone()));
    }

    let mut entries = entries.into_iter().filter(|_| syntax != Syntax::Map);
    let entry = entries.find(|entry| entry.host.contains(|c: char| c.is_ascii_uppercase()))?;
    Some((Mistake::UpperCase, entry.host_range))
}

/// Returns whether only the plug names a node, and the host is not another spelling of that name.
fn is_reversed(cluster: &Cluster<'_>, host: &str, plug: &str) -> bool {
    cluster.node(host).is_none()
        && cluster.node(plug).is_some()
        && host_name(host) != host_name(plug)
        && suggest_name(host, std::iter::once(plug)).is_none()
}

/// Returns whether each entry names a different node, and a plug that evidently belongs to no other node. A repair
/// would otherwise put a second mistake into effect.
fn are_plausible(cluster: &Cluster<'_>, entries: &[Entry]) -> bool {
    let nodes = cluster
        .nodes()
        .unwrap_or_default()
        .iter()
        .map(|it| &*it.name);
    let names = NodeNames::new(nodes.chain(entries.iter().map(|(host, _)| &**host)));
    let mut hosts = HashSet::default();
    let mut plugs = HashSet::default();
    entries.iter().all(|(host, plug)| {
        let mut own = plug.as_ref().unwrap_or(host).split(',');
        (cluster.nodes().is_none() || cluster.node(host).is_some())
            && hosts.insert(host.to_ascii_lowercase())
            && own.all(|plug| plugs.insert(plug) && names.other_in(plug, host).is_none())
    })
}
