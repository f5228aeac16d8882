//! Simulates events with the real scheduler, by running `crm_simulate` until the cluster is idle.
//!
//! No agent runs in a simulation, so this module writes their attributes: promotion scores of 10 for a promoted and 5
//! for a running instance, and the attributes of resources that exist to set one. It also writes the states of remote
//! nodes as the controller would, because `crm_simulate` treats them as members.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use cib_model::drill::{Event, InstanceRole, LostGuest};
use roxmltree::{Document, Node};
use tempfile::TempDir;

use super::actions;
use super::agents::Agents;
use super::transition::{self, Action};

/// A generous limit on the transitions that the slowest cluster needs.
const MAX_TRANSITIONS: usize = 25;

/// After so many transitions in a row that move nothing, the cluster counts as idle. `crm_simulate` does not record every action, such as
/// the end of a monitor, and so repeats it.
const QUIET_TRANSITIONS: usize = 4;

/// A placed instance: the primitive, the instance number, the node and the role.
pub(super) type Entry = (String, Option<u32>, Option<String>, InstanceRole);

/// A simulated cluster, with its states in temporary files.
pub(super) struct Simulation {
    folder: TempDir,
    members: Vec<String>,
    /// All nodes that the configuration lists.
    listed: Vec<String>,
    agents: Agents,
    /// Whether any operation sets `on-fail`.
    has_on_fail: bool,
    /// The primitives whose instances are anonymous even in a globally unique clone, because only OCF agents support
    /// unique instances.
    anonymous: Vec<String>,
    /// The monitor intervals in milliseconds, by primitive and role. Only intervals written in seconds are included.
    intervals: BTreeMap<(String, Option<String>), u64>,
    started: Vec<Entry>,
    /// The actions since the last event. In each transition, the stops come first.
    actions: RefCell<Vec<Action>>,
}

impl Simulation {
    /// Simulates a cold start: everything is stopped, and all nodes come up.
    pub(super) fn start(cib: &str) -> Option<Self> {
        let mut simulation = Self::new(cib, &[])?;
        let with_nodes = cib.replace("<status/>", &status_with_members_online(cib)?);
        fs::write(simulation.file("bare"), with_nodes).ok()?;
        simulation.started = simulation.settle("bare", "started", &[])?;
        Some(simulation)
    }

    /// Switches to other promotion scores. Returns `None` if that alone changes the placement.
    pub(super) fn with_scores(mut self, scores: (i64, i64)) -> Option<Self> {
        self.agents.scores = scores;
        (self.settle("started", "started", &[])? == self.started).then_some(self)
    }

    /// Simulates a cluster that continues from its status section.
    pub(super) fn from_status(cib: &str) -> Option<Self> {
        let folder = tempfile::tempdir().ok()?;
        let file = folder.path().join("now.xml");
        fs::write(&file, cib).ok()?;
        let mut simulation = Self::new(cib, &transition::placement_in(&file)?)?;
        fs::write(simulation.file("bare"), cib).ok()?;
        simulation.started = simulation.settle("bare", "started", &[])?;
        Some(simulation)
    }

    fn new(cib: &str, running: &[Entry]) -> Option<Self> {
        let document = Document::parse(cib).ok()?;
        let nodes = document.descendants().filter(is_node);
        let nodes: Vec<_> = nodes.collect();
        let members: Vec<_> = nodes.iter().copied().filter(is_member).collect();
        let names = |nodes: &[Node<'_, '_>]| {
            let names = nodes.iter().filter_map(|it| it.attribute("uname"));
            names.map(str::to_owned).collect()
        };
        Some(Self {
            folder: tempfile::tempdir().ok()?,
            members: names(&members),
            listed: names(&nodes),
            agents: Agents::new(&document, running),
            has_on_fail: cib.contains("on-fail="),
            anonymous: anonymous_primitives(&document),
            intervals: monitor_intervals(&document),
            started: Vec::new(),
            actions: RefCell::default(),
        })
    }

    /// Returns the placement before any failure.
    pub(super) fn started(&self) -> &[Entry] {
        &self.started
    }

    /// Returns the actions of the last event. With `on-fail`, they would include the starts that are made to fail.
    pub(super) fn actions(&self, event: &Event<'_>) -> Option<BTreeSet<Action>> {
        (!self.has_on_fail || event.failing_resource().is_none())
            .then(|| actions::first_and_last(&self.actions.borrow()))
    }

    /// Returns the placement after several nodes fail at once.
    pub(super) fn after_loss_of(&self, guests: &[LostGuest<'_>]) -> Option<Vec<Entry>> {
        let failures = guests.iter().map(|it| format!("--node-fail={}", it.node));
        let quorum = guests
            .first()?
            .loses_quorum
            .then(|| "--quorum=0".to_owned());
        self.settle(
            "started",
            "now",
            &failures.chain(quorum).collect::<Vec<_>>(),
        )
    }

    /// Returns the placement after an event.
    pub(super) fn after(&self, event: &Event<'_>) -> Option<Vec<Entry>> {
        self.actions.take();
        match event {
            Event::NodeFails(node) => {
                self.settle("started", "now", &[format!("--node-fail={node}")])
            }
            Event::NodeReturns(node) => {
                self.settle("started", "now", &[format!("--node-fail={node}")])?;
                // Without fencing, the node would otherwise return with all its resources still active.
                self.settle("now", "now", &[format!("--node-down={node}")])?;
                self.actions.take();
                self.settle("now", "now", &[format!("--node-up={node}")])
            }
            Event::NodeStandby(node) => {
                let standby = [("standby".to_owned(), "on".to_owned())];
                self.set_node_attributes(node, &standby)?;
                self.settle("now", "now", &[])
            }
            Event::ResourceFails {
                resource,
                instance,
                node,
            }
            | Event::ResourceKeepsFailing {
                resource,
                instance,
                node,
            } => {
                let keeps_failing = matches!(event, Event::ResourceKeepsFailing { .. });
                let count = if keeps_failing { "999000" } else { "INFINITY" };
                let is_numbered = |it: &Entry| it.0 == *resource && it.1.is_some();
                let name = match instance.filter(|_| self.started.iter().any(is_numbered)) {
                    Some(number) => format!("{resource}:{number}"),
                    None => (*resource).to_owned(),
                };
                if self.has_on_fail && !keeps_failing {
                    return self.fail_monitor_and_starts(resource, &name, node);
                }
                let failure = [
                    (format!("fail-count-{name}#start_0"), count.to_owned()),
                    (
                        format!("last-failure-{name}#start_0"),
                        "1700000000".to_owned(),
                    ),
                ];
                self.set_node_attributes(node, &failure)?;
                self.settle(
                    "now",
                    "now",
                    &[self.monitor_failure_option(resource, &name, node)],
                )
            }
            _ => None,
        }
    }

    /// Returns the placement after the started CIB has been edited, as by recording a failure.
    pub(super) fn after_edit(
        &self,
        edit: impl FnOnce(&str) -> Option<String>,
    ) -> Option<Vec<Entry>> {
        self.actions.take();
        let text = fs::read_to_string(self.file("started")).ok()?;
        fs::write(self.file("now"), edit(&text)?).ok()?;
        self.settle("now", "now", &[])
    }

    /// Returns the actions of the last event, or else of the start.
    pub(super) fn last_actions(&self) -> Vec<Action> {
        self.actions.borrow().clone()
    }

    /// Returns the CIB after the last event, or else after the start.
    pub(super) fn cib(&self) -> Option<String> {
        fs::read_to_string(self.file("now"))
            .or_else(|_| fs::read_to_string(self.file("started")))
            .ok()
    }

    fn monitor_failure_option(&self, resource: &str, name: &str, node: &str) -> String {
        let mut running = self.started.iter();
        let fails = running.find(|it| it.0 == resource && it.2.as_deref() == Some(node));
        let role = fails.map(|it| format!("{:?}", it.3));
        let mut names = [role, None].into_iter();
        let interval = names.find_map(|role| self.intervals.get(&(resource.to_owned(), role)));
        // If no monitor is known, use an interval that none has.
        let interval = interval.unwrap_or(&9_999);
        format!("--op-inject={name}_monitor_{interval}@{node}=1")
    }

    /// Returns the placement after a resource's monitor fails, and then every start on that node. Like the controller,
    /// sets the fail count of a failed start to `INFINITY`.
    fn fail_monitor_and_starts(
        &self,
        resource: &str,
        name: &str,
        node: &str,
    ) -> Option<Vec<Entry>> {
        let failing = format!("--op-fail={name}_start_0@{node}=1");
        let monitor = self.monitor_failure_option(resource, name, node);
        let mut arguments = vec![monitor, failing.clone()];
        let (mut source, mut last) = ("started", None);
        for _ in 0..MAX_TRANSITIONS {
            let (placement, has_acted) = self.transition(source, "now", &arguments)?;
            let has_changed = self.write_agent_attributes("now", &placement)?;
            let text = fs::read_to_string(self.file("now")).ok()?;
            let has_failed =
                text.contains(&format!(r#"name="fail-count-{name}#start_0" value="1""#));
            if has_failed {
                let count = format!("fail-count-{name}#start_0");
                fs::write(
                    self.file("now"),
                    with_attribute(&text, node, &count, "INFINITY")?,
                )
                .ok()?;
            }
            // An ignored failure is detected again by every monitor.
            let is_at_rest = !has_acted || last.as_ref() == Some(&placement);
            if is_at_rest && !has_changed && !has_failed {
                return Some(placement);
            }
            last = Some(placement);
            (source, arguments) = ("now", vec![failing.clone()]);
        }
        None
    }

    fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name).with_extension("xml")
    }

    /// Creates the current state from the started one, with these attributes set on a node.
    fn set_node_attributes(&self, node: &str, pairs: &[(String, String)]) -> Option<()> {
        let text = fs::read_to_string(self.file("started")).ok()?;
        let changed = pairs.iter().fold(text, |text, (name, value)| {
            with_attribute(&text, node, name, value).unwrap_or(text)
        });
        fs::write(self.file("now"), changed).ok()
    }

    /// Runs transitions until the cluster is idle. Only the first gets `arguments`.
    fn settle(&self, source: &str, target: &str, arguments: &[String]) -> Option<Vec<Entry>> {
        let (mut source, mut arguments, mut quiet) = (source, arguments, 0);
        for _ in 0..MAX_TRANSITIONS {
            let earlier = self.actions.borrow().len();
            let (placement, has_acted) = self.transition(source, target, arguments)?;
            let has_changed = self.write_agent_attributes(target, &placement)?;
            quiet = if self.actions.borrow().len() == earlier {
                quiet + 1
            } else {
                0
            };
            if (!has_acted && !has_changed) || quiet == QUIET_TRANSITIONS {
                return Some(placement);
            }
            (source, arguments) = (target, &[]);
        }
        None
    }

    /// Runs one transition. Returns the resulting placement, and whether it had any real actions rather than only
    /// pseudo-actions.
    fn transition(
        &self,
        source: &str,
        target: &str,
        arguments: &[String],
    ) -> Option<(Vec<Entry>, bool)> {
        let mut ran = transition::run(&self.file(source), &self.file(target), arguments)?;
        ran.actions.sort_by_key(|(name, ..)| *name != "stop");
        self.actions.borrow_mut().extend(ran.actions);
        for (name, number, ..) in &mut ran.placement {
            number.take_if(|_| self.anonymous.contains(name));
        }
        Some((ran.placement, ran.has_acted))
    }

    /// Writes the attributes that agents would, and returns whether anything changed.
    fn write_agent_attributes(&self, target: &str, placement: &[Entry]) -> Option<bool> {
        let before = fs::read_to_string(self.file(target)).ok()?;
        let mut after = self.with_remote_nodes(&before, placement)?;
        let written = self
            .agents
            .attribute_updates(placement, &online_nodes(&after)?);
        for (node, name, value) in written {
            let changed = match value {
                Some(value) => with_attribute(&after, &node, &name, &value),
                None => without_attribute(&after, &node, &name),
            };
            after = changed.unwrap_or(after);
        }
        let has_changed = after != before;
        fs::write(self.file(target), without_validation(&after)?).ok()?;
        Some(has_changed)
    }

    /// Rewrites the states of non-member nodes as the controller would, and drops those that run nothing and record
    /// no failure.
    fn with_remote_nodes(&self, text: &str, placement: &[Entry]) -> Option<String> {
        let document = Document::parse(text).ok()?;
        let mut changed = text.to_owned();
        let states = document
            .descendants()
            .filter(|it| it.has_tag_name("node_state"));
        for state in states.collect::<Vec<_>>().into_iter().rev() {
            let name = state.attribute("uname").unwrap_or_default();
            if self.members.iter().any(|member| member == name) {
                continue;
            }
            let is_used = placement.iter().any(|it| it.2.as_deref() == Some(name));
            if !is_used && !text.get(state.range())?.contains("fail-count-") {
                changed.replace_range(state.range(), "");
                continue;
            }
            let id = state.attribute("id").unwrap_or(name);
            let start = state.range().start;
            let end = start + text.get(start..)?.find('>')?;
            let close = if text.get(..end)?.ends_with('/') {
                "/"
            } else {
                ""
            };
            let tag = format!(
                r#"<node_state id="{id}" uname="{name}" remote_node="true" in_ccm="true"{close}"#
            );
            changed.replace_range(start..end, &tag);
        }
        self.without_new_nodes(changed)
    }

    /// Removes the remote nodes that the simulation added as members, which would stop them from being remote.
    fn without_new_nodes(&self, mut text: String) -> Option<String> {
        let document = Document::parse(&text).ok()?;
        let nodes = document.descendants().filter(|it| {
            let name = it.attribute("uname").unwrap_or_default();
            it.has_tag_name("node") && !self.listed.iter().any(|listed| listed == name)
        });
        let new: Vec<_> = nodes.map(|it| it.range()).collect();
        for range in new.into_iter().rev() {
            text.replace_range(range, "");
        }
        Some(text)
    }
}

/// Returns a status section in which all members are online.
pub(super) fn status_with_members_online(cib: &str) -> Option<String> {
    let document = Document::parse(cib).ok()?;
    let members = document.descendants().filter(is_node).filter(is_member);
    let states = members.filter_map(|it| {
        let (id, name) = (it.attribute("id")?, it.attribute("uname")?);
        Some(format!(
            r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#
        ))
    });
    Some(format!("<status>{}</status>", states.collect::<String>()))
}

fn is_node(it: &Node<'_, '_>) -> bool {
    let parent = it.parent_element();
    it.has_tag_name("node") && parent.is_some_and(|it| it.has_tag_name("nodes"))
}

fn is_member(it: &Node<'_, '_>) -> bool {
    matches!(it.attribute("type"), None | Some("member" | "normal"))
}

/// Returns the names of the online nodes.
fn online_nodes(text: &str) -> Option<Vec<String>> {
    let document = Document::parse(text).ok()?;
    let states = document
        .descendants()
        .filter(|it| it.has_tag_name("node_state"));
    let states = states.filter(|it| {
        it.attribute("crmd") != Some("offline") && it.attribute("in_ccm") != Some("false")
    });
    let names = states.filter_map(|it| it.attribute("uname"));
    Some(names.map(str::to_owned).collect())
}

fn monitor_intervals(document: &Document<'_>) -> BTreeMap<(String, Option<String>), u64> {
    let monitors = document.descendants().filter(|it| {
        // A disabled monitor cannot fail.
        let is_on = it.attribute("enabled") != Some("false");
        it.has_tag_name("op") && it.attribute("name") == Some("monitor") && is_on
    });
    let intervals = monitors.filter_map(|monitor| {
        let mut parents = monitor.ancestors();
        let of = parents.find(|it| it.has_tag_name("primitive"))?;
        let seconds = monitor.attribute("interval")?.trim_end_matches('s');
        let seconds: u64 = seconds.parse().ok()?;
        let role = monitor.attribute("role").map(|role| match role {
            "Master" => "Promoted".to_owned(),
            "Slave" => "Unpromoted".to_owned(),
            role => role.to_owned(),
        });
        Some(((of.attribute("id")?.to_owned(), role), seconds * 1000))
    });
    intervals.collect()
}

fn anonymous_primitives(document: &Document<'_>) -> Vec<String> {
    let clones = document.descendants().filter(|it| it.has_tag_name("clone"));
    let primitives = clones.map(|it| {
        let all = it.descendants().filter(|it| it.has_tag_name("primitive"));
        all.collect::<Vec<_>>()
    });
    let is_old = |it: &Node<'_, '_>| !matches!(it.attribute("class"), Some("ocf" | "stonith"));
    let primitives = primitives.filter(|all| all.iter().any(is_old)).flatten();
    let names = primitives.filter_map(|it| it.attribute("id"));
    names.map(str::to_owned).collect()
}

/// Turns off the validation of a CIB that the tools have written, because it takes most of their time.
pub(super) fn without_validation(text: &str) -> Option<String> {
    let (start, rest) = text.split_once(r#"validate-with=""#)?;
    let (_, end) = rest.split_once('"')?;
    Some(format!(r#"{start}validate-with="none"{end}"#))
}

/// Removes a transient attribute from a node. Returns `None` if it is not set.
pub(super) fn without_attribute(text: &str, node: &str, name: &str) -> Option<String> {
    let document = Document::parse(text).ok()?;
    let mut pairs = document.descendants().filter(|it| {
        let mut parents = it.ancestors();
        it.has_tag_name("nvpair")
            && it.attribute("name") == Some(name)
            && parents
                .any(|it| it.has_tag_name("node_state") && it.attribute("uname") == Some(node))
    });
    let mut changed = text.to_owned();
    changed.replace_range(pairs.next()?.range(), "");
    Some(changed)
}

/// Sets a transient attribute on a node. Returns `None` if the CIB has no state for the node.
pub(super) fn with_attribute(text: &str, node: &str, name: &str, value: &str) -> Option<String> {
    let document = Document::parse(text).ok()?;
    let mut states = document
        .descendants()
        .filter(|it| it.has_tag_name("node_state"));
    let state = states.find(|it| it.attribute("uname") == Some(node))?;
    let transient = state
        .children()
        .find(|it| it.has_tag_name("transient_attributes"));
    let set = transient.and_then(|it| it.first_element_child());
    let pairs = set.into_iter().flat_map(|it| it.children());
    let known = pairs
        .into_iter()
        .find(|it| it.attribute("name") == Some(name));
    let id = state.attribute("id").unwrap_or_default();
    let pair = format!(
        r#"<nvpair id="status-{id}-{}" name="{name}" value="{value}"/>"#,
        name.replace(['#', ':'], ".")
    );
    let mut changed = text.to_owned();
    if let Some(known) = known {
        changed.replace_range(known.range(), &pair);
    } else if let Some(set) = set.filter(Node::has_children) {
        changed.insert_str(set.first_child()?.range().start, &pair);
    } else {
        let set = format!(
            r#"<transient_attributes id="{id}"><instance_attributes id="status-{id}">{pair}</instance_attributes></transient_attributes>"#
        );
        if let Some(transient) = transient {
            changed.replace_range(transient.range(), &set);
        } else if let Some(first) = state.first_child() {
            changed.insert_str(first.range().start, &set);
        } else {
            let tag = text
                .get(state.range())?
                .trim_end_matches("/>")
                .trim_end_matches("></node_state>");
            changed.replace_range(state.range(), &format!("{tag}>{set}</node_state>"));
        }
    }
    Some(changed)
}
