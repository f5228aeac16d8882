//! Simulates the node attributes that agents write, because no agent runs in `crm_simulate`.

use std::collections::BTreeMap;

use cib_model::drill::InstanceRole;
use cib_model::value::{Scalar as _, Score};
use roxmltree::{Document, Node};

use super::simulation::Entry;

/// The agents of a cluster that set node attributes.
pub(super) struct Agents {
    /// The primitives whose agents set a promotion score.
    promotable: Vec<String>,
    /// The promotion scores for a promoted instance and for the others.
    pub(super) scores: (i64, i64),
    setters: Vec<Setter>,
    /// The promotion scores in the status section by attribute and node, each with whether its instance is promoted.
    status_scores: BTreeMap<(String, String), (Score, bool)>,
}

/// A resource that sets a node attribute.
struct Setter {
    resource: String,
    name: String,
    active: String,
    /// The value while the resource is stopped. With `None`, the attribute is deleted.
    inactive: Option<&'static str>,
}

impl Agents {
    /// Finds the agents of a cluster in which the `running` instances are already active.
    pub(super) fn new(document: &Document<'_>, running: &[Entry]) -> Self {
        let mut agents = Self {
            promotable: promotable_primitives(document),
            scores: (10, 5),
            setters: find_setters(document),
            status_scores: BTreeMap::new(),
        };
        let pairs = document
            .descendants()
            .filter(|it| it.has_tag_name("nvpair"));
        for pair in pairs {
            let mut parents = pair.ancestors();
            let state = parents.find(|it| it.has_tag_name("node_state"));
            let node = state.and_then(|it| it.attribute("uname"));
            let name = pair
                .attribute("name")
                .filter(|it| it.starts_with("master-"));
            let score = pair.attribute("value").and_then(|it| Score::read(it).ok());
            let (Some(node), Some(name), Some(score)) = (node, name, score) else {
                continue;
            };
            let mut promoted = running.iter().filter(|it| it.3 == InstanceRole::Promoted);
            let is_promoted =
                promoted.any(|it| it.2.as_deref() == Some(node) && score_attribute(it) == name);
            let key = (name.to_owned(), node.to_owned());
            agents.status_scores.insert(key, (score, is_promoted));
        }
        agents
    }

    /// Returns the node, name and value of each attribute that the agents write for this placement. `None` deletes the
    /// attribute. `up` lists the online nodes.
    pub(super) fn attribute_updates(
        &self,
        running: &[Entry],
        up: &[String],
    ) -> Vec<(String, String, Option<String>)> {
        let mut scores: BTreeMap<(String, String), Score> = BTreeMap::new();
        for entry in running.iter().filter(|it| self.promotable.contains(&it.0)) {
            let Some(node) = &entry.2 else { continue };
            let key = (score_attribute(entry), node.clone());
            let score = self.score(&key, entry.3 == InstanceRole::Promoted);
            let known = scores.entry(key).or_insert(score);
            *known = score.max(*known);
        }
        let scores = scores.into_iter();
        let mut written: Vec<_> = scores
            .map(|((name, node), score)| (node, name, Some(score.to_string())))
            .collect();
        for setter in &self.setters {
            for node in up {
                let mut running = running.iter().filter(|it| it.0 == setter.resource);
                let value = if running.any(|it| it.2.as_ref() == Some(node)) {
                    Some(&*setter.active)
                } else {
                    setter.inactive
                };
                written.push((node.clone(), setter.name.clone(), value.map(str::to_owned)));
            }
        }
        written
    }

    /// Returns an instance's promotion score: its own from the status section if the role matches, else that of another
    /// instance in this role, else the default.
    fn score(&self, key: &(String, String), is_promoted: bool) -> Score {
        if let Some((score, _)) = self
            .status_scores
            .get(key)
            .filter(|(_, was)| *was == is_promoted)
        {
            return *score;
        }
        let alike = self
            .status_scores
            .iter()
            .filter(|((name, _), (_, was))| *name == key.0 && *was == is_promoted);
        let known = alike.map(|(_, (score, _))| *score).max();
        known.unwrap_or_else(|| {
            Score::new(if is_promoted {
                self.scores.0
            } else {
                self.scores.1
            })
        })
    }
}

/// Returns the name of an instance's promotion score attribute. Each globally unique instance has its own.
fn score_attribute((resource, instance, ..): &Entry) -> String {
    match instance {
        Some(number) => format!("master-{resource}:{number}"),
        None => format!("master-{resource}"),
    }
}

/// Returns the resources whose agents only set an attribute. Every ping is assumed to succeed.
fn find_setters(document: &Document<'_>) -> Vec<Setter> {
    let agents = document
        .descendants()
        .filter(|it| it.has_tag_name("primitive") && it.attribute("provider") == Some("pacemaker"));
    let setters = agents.filter_map(|agent| {
        let id = agent.attribute("id")?;
        let given = |name: &str| {
            let sets = agent
                .children()
                .filter(|it| it.has_tag_name("instance_attributes"));
            let mut pairs = sets.flat_map(|it| it.children());
            pairs
                .find(|it| it.attribute("name") == Some(name))?
                .attribute("value")
        };
        let resource = id.to_owned();
        match agent.attribute("type")? {
            "attribute" => Some(Setter {
                resource,
                name: given("name").map_or_else(|| format!("opa-{id}"), str::to_owned),
                active: given("active_value").unwrap_or("1").to_owned(),
                inactive: Some("0"),
            }),
            "ping" | "pingd" => {
                let hosts = given("host_list")
                    .unwrap_or_default()
                    .split_whitespace()
                    .count();
                let each = given("multiplier")
                    .and_then(|it| it.parse().ok())
                    .unwrap_or(1);
                Some(Setter {
                    resource,
                    name: given("name").unwrap_or("pingd").to_owned(),
                    active: (hosts.max(1) * each).to_string(),
                    inactive: None,
                })
            }
            _ => None,
        }
    });
    setters.collect()
}

/// Returns the ids of the primitives in promotable clones.
fn promotable_primitives(document: &Document<'_>) -> Vec<String> {
    let is_promotable = |clone: &Node<'_, '_>| {
        let mut pairs = clone.descendants().filter(|it| it.has_tag_name("nvpair"));
        let is_on = |it: Node<'_, '_>| {
            it.attribute("name") == Some("promotable")
                && it
                    .attribute("value")
                    .is_some_and(|it| it.eq_ignore_ascii_case("true"))
        };
        clone.has_tag_name("master") || clone.has_tag_name("clone") && pairs.any(is_on)
    };
    let clones = document.descendants().filter(is_promotable);
    let primitives = clones.flat_map(|it| it.descendants());
    let primitives = primitives.filter(|it| it.has_tag_name("primitive"));
    primitives
        .filter_map(|it| it.attribute("id"))
        .map(str::to_owned)
        .collect()
}
