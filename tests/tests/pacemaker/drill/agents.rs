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
    /// The bundled primitives that keep their attributes on the host, each with its bundle.
    hosted: BTreeMap<String, String>,
    setters: Vec<Setter>,
    /// The values of the setters' attributes in the status section by name and node, each with whether its setter runs.
    status_values: BTreeMap<(String, String), (String, bool)>,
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

impl Setter {
    fn runs_on(&self, node: &str, running: &[Entry]) -> bool {
        running
            .iter()
            .any(|it| it.0 == self.resource && it.2.as_deref() == Some(node))
    }
}

impl Agents {
    /// Finds the agents of a cluster in which the `running` instances are already active.
    pub(super) fn new(document: &Document<'_>, running: &[Entry]) -> Self {
        let mut agents = Self {
            promotable: promotable_primitives(document),
            scores: (10, 5),
            hosted: hosted_primitives(document),
            setters: find_setters(document),
            status_values: BTreeMap::new(),
            status_scores: BTreeMap::new(),
        };
        let pairs = document
            .descendants()
            .filter(|it| it.has_tag_name("nvpair"));
        for pair in pairs {
            let mut parents = pair.ancestors();
            let state = parents.find(|it| it.has_tag_name("node_state"));
            let node = state.and_then(|it| it.attribute("uname"));
            let setter = agents
                .setters
                .iter()
                .find(|it| pair.attribute("name") == Some(&it.name));
            if let (Some(setter), Some(node), Some(value)) = (setter, node, pair.attribute("value"))
            {
                let key = (setter.name.clone(), node.to_owned());
                agents
                    .status_values
                    .insert(key, (value.to_owned(), setter.runs_on(node, running)));
            }
            let name = pair
                .attribute("name")
                .filter(|it| it.starts_with("master-"));
            let score = pair.attribute("value").and_then(|it| Score::read(it).ok());
            let (Some(node), Some(name), Some(score)) = (node, name, score) else {
                continue;
            };
            let mut promoted = running.iter().filter(|it| it.3 == InstanceRole::Promoted);
            let is_promoted = promoted.any(|it| {
                agents.attribute_node(it, running) == Some(node) && score_attribute(it) == name
            });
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
            let Some(node) = self.attribute_node(entry, running) else {
                continue;
            };
            let key = (score_attribute(entry), node.to_owned());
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
                let runs = setter.runs_on(node, running);
                let value = match self.status_values.get(&(setter.name.clone(), node.clone())) {
                    Some((value, ran)) if *ran == runs => Some(&**value),
                    _ if runs => Some(&*setter.active),
                    _ => setter.inactive,
                };
                written.push((node.clone(), setter.name.clone(), value.map(str::to_owned)));
            }
        }
        written
    }

    /// Returns the node on which an instance's agent sets its attributes: its own, or the host of its container.
    fn attribute_node<'e>(&self, entry: &'e Entry, running: &'e [Entry]) -> Option<&'e str> {
        let node = entry.2.as_deref()?;
        let Some(bundle) = self.hosted.get(&entry.0) else {
            return Some(node);
        };
        let number = node.rsplit('-').next()?;
        let containers = ["docker", "podman", "rkt"].map(|it| format!("{bundle}-{it}-{number}"));
        running
            .iter()
            .find(|it| containers.contains(&it.0))?
            .2
            .as_deref()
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

/// Returns the resources whose agents only set an attribute. Without a recorded result, a ping succeeds.
fn find_setters(document: &Document<'_>) -> Vec<Setter> {
    let agents = document.descendants().filter(|it| {
        it.has_tag_name("primitive")
            && matches!(
                (it.attribute("provider"), it.attribute("type")),
                (Some("pacemaker"), _) | (Some("heartbeat"), Some("ethmonitor"))
            )
    });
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
            "ethmonitor" => Some(Setter {
                resource,
                name: given("name").map_or_else(
                    || format!("ethmonitor-{}", given("interface").unwrap_or_default()),
                    str::to_owned,
                ),
                active: given("multiplier").unwrap_or("1").to_owned(),
                inactive: None,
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

/// Returns the ids of the primitives in promotable clones and bundles.
fn promotable_primitives(document: &Document<'_>) -> Vec<String> {
    let is_promotable = |clone: &Node<'_, '_>| {
        let mut pairs = clone.descendants().filter(|it| it.has_tag_name("nvpair"));
        let is_on = |it: Node<'_, '_>| {
            it.attribute("name") == Some("promotable")
                && it
                    .attribute("value")
                    .is_some_and(|it| it.eq_ignore_ascii_case("true"))
        };
        let mut limits = clone
            .children()
            .filter_map(|it| it.attribute("promoted-max").or(it.attribute("masters")));
        match clone.tag_name().name() {
            "master" => true,
            "clone" | "bundle" => pairs.any(is_on) || limits.any(|it| it != "0"),
            _ => false,
        }
    };
    let clones = document.descendants().filter(is_promotable);
    let primitives = clones.flat_map(|it| it.descendants());
    let primitives = primitives.filter(|it| it.has_tag_name("primitive"));
    primitives
        .filter_map(|it| it.attribute("id"))
        .map(str::to_owned)
        .collect()
}

fn hosted_primitives(document: &Document<'_>) -> BTreeMap<String, String> {
    let targets_host = |it: Node<'_, '_>| {
        it.attribute("name") == Some("container-attribute-target")
            && it.attribute("value") == Some("host")
    };
    let bundles = document
        .descendants()
        .filter(|it| it.has_tag_name("bundle") && it.descendants().any(targets_host));
    let hosted = bundles.filter_map(|bundle| {
        let primitive = bundle.children().find(|it| it.has_tag_name("primitive"))?;
        Some((
            primitive.attribute("id")?.to_owned(),
            bundle.attribute("id")?.to_owned(),
        ))
    });
    hosted.collect()
}
