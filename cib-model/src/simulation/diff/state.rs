//! Tells the state that Pacemaker and agents store in the configuration from the settings of the administrator.

use glob::Pattern;

use super::{Change, ChangeKind, ObjectKind, PropertyKind};
use crate::cluster::Cluster;
use crate::facts::{self, replication::is_drbd_constraint};

/// The values that are not drift.
pub(crate) struct StateFilter {
    node_attributes: Vec<Pattern>,
    properties: Vec<Pattern>,
    ignored: Vec<Pattern>,
    virtual_domains: Vec<String>,
    measures_nodes: bool,
}

impl StateFilter {
    /// `ignored` has the patterns of [`DiffOptions::ignored`](super::DiffOptions::ignored).
    pub(crate) fn new(cluster: &Cluster<'_>, ignored: &[String]) -> Self {
        let ids_of = |agent: &str| -> Vec<String> {
            let primitives = cluster
                .resources()
                .iter()
                .filter_map(|resource| cluster.resolved(resource));
            primitives
                .filter(|it| it.agent().is_some_and(|name| name.as_str() == agent))
                .map(|it| it.id().to_owned())
                .collect()
        };
        Self {
            node_attributes: patterns(facts::STATE_NODE_ATTRIBUTES),
            properties: patterns(facts::STATE_PROPERTIES),
            ignored: patterns(ignored),
            virtual_domains: ids_of("VirtualDomain"),
            measures_nodes: !ids_of("NodeUtilization").is_empty(),
        }
    }

    pub(super) fn has_object(&self, object: ObjectKind, id: &str) -> bool {
        object.is_constraint() && (is_drbd_constraint(id) || matches(&self.ignored, id))
    }

    pub(super) fn has_value(
        &self,
        object: ObjectKind,
        id: &str,
        kind: PropertyKind,
        name: &str,
    ) -> bool {
        let is_written_by_agent = match (object, kind) {
            (_, PropertyKind::Definition | PropertyKind::Operation) => return false,
            (ObjectKind::Node, PropertyKind::Parameter) => matches(&self.node_attributes, name),
            (ObjectKind::Options, _) => matches(&self.properties, name),
            _ => false,
        };
        is_written_by_agent
            || self.ignored.iter().any(|pattern| {
                if pattern.as_str().contains('/') {
                    pattern.matches(&format!("{id}/{name}"))
                } else {
                    pattern.matches(name)
                }
            })
    }

    /// Returns whether the cluster supplies a value that an administrator can also set. It is state only if a file omits it.
    pub(super) fn supplies(
        &self,
        object: ObjectKind,
        id: &str,
        kind: PropertyKind,
        name: &str,
    ) -> bool {
        let is_measured =
            kind == PropertyKind::Utilization && facts::STATE_UTILIZATION.contains(&name);
        match object {
            ObjectKind::Options => name == "cluster-name",
            ObjectKind::Node => is_measured && self.measures_nodes,
            _ => is_measured && self.virtual_domains.iter().any(|domain| domain == id),
        }
    }

    /// Moves the state into changes of its own, which come last.
    pub(crate) fn separate(&self, changes: Vec<Change>) -> Vec<Change> {
        let mut settings = Vec::new();
        let mut state = Vec::new();
        for mut change in changes {
            if self.has_object(change.object, &change.id) {
                state.push(Change {
                    is_state: true,
                    ..change
                });
                continue;
            }

            if matches!(change.kind, ChangeKind::Modified | ChangeKind::Renamed) {
                let object = change.object;
                let id = &change.id;
                let properties: Vec<_> = change
                    .properties
                    .extract_if(.., |it| {
                        self.has_value(object, id, it.property, &it.name)
                            || (it.kind == ChangeKind::Removed
                                && self.supplies(object, id, it.property, &it.name))
                    })
                    .collect();
                if !properties.is_empty() {
                    state.push(Change {
                        kind: ChangeKind::Modified,
                        old_id: None,
                        is_state: true,
                        properties,
                        ..change.clone()
                    });
                }
            }
            if change.kind != ChangeKind::Modified || !change.properties.is_empty() {
                settings.push(change);
            }
        }

        settings.append(&mut state);
        settings
    }
}

fn patterns(texts: &[impl AsRef<str>]) -> Vec<Pattern> {
    texts
        .iter()
        .filter_map(|text| Pattern::new(text.as_ref()).ok())
        .collect()
}

fn matches(patterns: &[Pattern], name: &str) -> bool {
    patterns.iter().any(|pattern| pattern.matches(name))
}
