//! Determines the nodes of the cluster. They are the hosts of the play, which one file often does not list.

use super::command::{first_set, name_and_value};
use super::diagnostics::Diagnostics;
use super::scopes::Scope;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::nvsets::update_nvset;
use crate::readers::yaml::Node;
use crate::text::hash::{HashMap, HashSet};
use crate::text::quote_value;

pub(super) struct Nodes<'s> {
    pub(super) members: Vec<Member<'s>>,
    /// Whether the cluster has no other nodes.
    pub(super) are_complete: bool,
}

pub(super) struct Member<'s> {
    pub(super) name: &'s Node,
    /// The item of `ha_cluster_node_options`.
    options: Option<&'s Node>,
    /// The host's variable `ha_cluster`.
    host: Option<&'s Node>,
}

impl<'s> Member<'s> {
    pub(super) fn get(&self, key: &str) -> Option<&'s Node> {
        let mut sources = self.options.into_iter().chain(self.host);
        sources.find_map(|it| it.get(key))
    }
}

impl<'s> Nodes<'s> {
    pub(super) fn new(scope: &'s Scope, diagnostics: &mut Diagnostics) -> Self {
        let mut members = Vec::new();
        let mut is_partial = scope.is_partial("node_options");
        for host in &scope.hosts {
            is_partial |= host.settings.as_ref().is_some_and(|it| !it.is_whole);
            let settings = host.settings.as_ref().and_then(|it| it.value.as_deref());
            if scope.has_all_hosts || settings.is_some() {
                members.push(Member {
                    name: settings
                        .and_then(|it| it.get("node_name"))
                        .unwrap_or(&host.name),
                    options: None,
                    host: settings,
                });
            }
        }

        let names = members.iter().map(|it| it.name.as_str());
        let positions: HashMap<_, _> = names.zip(0_usize..).collect();
        let mut strangers = Vec::new();
        for item in scope.list("node_options") {
            let Some(name) = item.get("node_name") else {
                continue;
            };

            match positions
                .get(name.as_str())
                .and_then(|at| members.get_mut(*at))
            {
                Some(member) => member.options = Some(item),
                None => strangers.push(Member {
                    name,
                    options: Some(item),
                    host: None,
                }),
            }
        }

        is_partial |= members
            .iter()
            .chain(&strangers)
            .any(|it| it.name.is_unknown());
        // Other files can rename the hosts, unless this one has their settings.
        let has_names = scope.has_all_files
            || (scope.has_all_hosts && members.iter().all(|it| it.host.is_some()));
        if has_names && !is_partial {
            for stranger in strangers.drain(..) {
                let problem = format!("{} is not a node", quote_value(stranger.name.as_str()));
                let help = "write the `node_name` of a host, or its name in the inventory";
                diagnostics.fail(stranger.name.span, &problem, help);
            }
        }
        let are_complete = if scope.has_all_hosts {
            strangers.is_empty()
        } else {
            members.is_empty() && lists_all_nodes(scope, &strangers)
        };
        members.extend(strangers);
        members.retain(|it| !it.name.is_unknown());
        Self {
            members,
            are_complete: are_complete && !is_partial,
        }
    }

    /// Returns the `<nodes>` section, if any node is known.
    pub(super) fn section(&self) -> Option<Element> {
        let mut section = Element::new("nodes", self.members.first()?.name.span);
        for (member, id) in self.members.iter().zip(1_usize..) {
            let span = member.name.span;
            let mut node = Element::new("node", span)
                .with("id", SpannedText::replaced(id.to_string(), span))
                .with("uname", member.name.text());
            for (key, tag) in [
                ("attributes", "instance_attributes"),
                ("utilization", "utilization"),
            ] {
                let pairs: Vec<_> = first_set(member.options.map_or(&[][..], |it| it.list(key)))
                    .iter()
                    .filter_map(|it| name_and_value(it))
                    .map(|(name, value)| (name.text(), value.text()))
                    .collect();
                update_nvset(&mut node, tag, span, &pairs);
            }
            section.push(node);
        }
        Some(section)
    }
}

/// Returns whether `ha_cluster_node_options` has an item for every node: it names the same hosts as the play, or has
/// settings that all nodes need if one has them.
fn lists_all_nodes(scope: &Scope, members: &[Member<'_>]) -> bool {
    let names: HashSet<_> = members.iter().map(|it| it.name.as_str()).collect();
    let pattern = scope
        .pattern
        .iter()
        .flat_map(|it| it.items().iter().chain([it]));
    let hosts: HashSet<_> = pattern
        .flat_map(|it| it.as_str().split([' ', ',', ':']))
        .filter(|it| !it.is_empty())
        .collect();
    let all_have = |key| members.iter().all(|it| it.get(key).is_some());
    (!names.is_empty() && names == hosts)
        || (names.len() > 1 && (all_have("corosync_addresses") || all_have("sbd_devices")))
}
