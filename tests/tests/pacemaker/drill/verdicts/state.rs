//! A cluster at rest in `crm_simulate`, with the services that it has now and after the failure of each node.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;

use cib_model::cluster::NodeKind;
use cib_model::drill::InstanceRole;
use cib_model::input::Translation;
use cib_model::{Cluster, SourceFile, parse};

use crate::drill::prepared::{release, with_status};
use crate::drill::simulation::{Entry, with_attribute, without_attribute};
use crate::drill::transition;

/// The ticket `granted` is at this site, and `elsewhere` at another one.
const TICKETS: &str = r#"<tickets><ticket_state id="granted" granted="true"/><ticket_state id="elsewhere" granted="false" owner="1398211807" expires="4000000000"/></tickets>"#;

/// A primitive that runs, and whether this entry is for its promoted role.
pub(super) type Service = (String, bool);

/// The names in a cluster, which neither damage nor changes affect.
#[derive(Clone, Default)]
pub(super) struct Layout {
    pub(super) members: Vec<String>,
    /// The cluster nodes, remote nodes and guest nodes. The virtual machine of the guest `g1` is `vm1`.
    pub(super) machines: Vec<String>,
    pub(super) bundle_nodes: Vec<String>,
    /// The primitives, without the fence device.
    pub(super) primitives: Vec<String>,
}

pub(super) struct State {
    pub(super) cib: String,
    pub(super) layout: Layout,
    pub(super) placement: Vec<Entry>,
    /// The services after the failure of each machine, and under `None` those at present.
    pub(super) services: BTreeSet<(Option<String>, Service)>,
}

impl State {
    /// Starts the services, given in crm syntax, on cluster nodes with these names.
    pub(super) fn healthy(services: &str, members: &[&str]) -> Self {
        let configuration = configuration(services, members);
        let layout = Layout::new(&configuration);
        let mut status = TICKETS.to_owned();
        for (id, name) in (1..).zip(members) {
            write!(status, r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#).unwrap();
        }
        // `crm_simulate` would take a node without a state for a cluster node.
        for name in layout.machines.iter().chain(&layout.bundle_nodes) {
            if !layout.members.contains(name) {
                write!(
                    status,
                    r#"<node_state id="{name}" uname="{name}" remote_node="true" in_ccm="true"/>"#
                )
                .unwrap();
            }
        }
        let mut cib = format!(
            r#"<cib validate-with="none" epoch="1" admin_epoch="0" num_updates="0" dc-uuid="1">{configuration}<status>{status}</status></cib>"#
        );
        // Without a feature set, Pacemaker ignores fail counts.
        cib = with_status(&cib).unwrap();
        for (node, score) in layout.machines.iter().zip(["150", "100", "50", "40", "30"]) {
            cib = with_attribute(&cib, node, "master-db", score).unwrap();
        }
        Self::new(&cib, &layout).unwrap()
    }

    /// Lets a cluster settle, and then fails each of its machines. Returns `None` if it cannot settle.
    pub(super) fn new(cib: &str, layout: &Layout) -> Option<Self> {
        let mut state = Self::without_failures(cib, layout)?;
        for node in &layout.machines {
            let (cib, event) = state.failure_of(node);
            let (_, placement) = settle(&cib, layout, &event).unwrap_or_default();
            // A guest node is restarted, and any other stays down.
            let down = (!node.starts_with('g')).then_some(node.as_str());
            for service in layout.services_in(&placement, down) {
                state.services.insert((Some(node.clone()), service));
            }
        }
        Some(state)
    }

    pub(super) fn without_failures(cib: &str, layout: &Layout) -> Option<Self> {
        let (cib, placement) = settle(cib, layout, &[])?;
        let services = layout.services_in(&placement, None).into_iter();
        Some(Self {
            cib,
            layout: layout.clone(),
            services: services.map(|service| (None, service)).collect(),
            placement,
        })
    }

    /// Returns the services at present.
    pub(super) fn present(&self) -> BTreeSet<&Service> {
        let present = self.services.iter().filter(|(failed, _)| failed.is_none());
        present.map(|(_, service)| service).collect()
    }

    /// Returns the number of running instances, plus the number of promoted ones.
    pub(super) fn instances(&self) -> usize {
        let mut count = 0;
        for (id, _, node, role) in &self.placement {
            if node.is_some() && self.layout.primitives.contains(id) {
                count += 1 + usize::from(*role == InstanceRole::Promoted);
            }
        }
        count
    }

    /// Returns the CIB and the arguments with which `crm_simulate` fails a machine.
    fn failure_of(&self, node: &str) -> (String, Vec<String>) {
        if self.layout.members.iter().any(|member| member == node) {
            return (self.cib.clone(), vec![format!("--node-fail={node}")]);
        }
        let resource = node.replace('g', "vm");
        let Some(host) = node_of(&self.placement, &resource) else {
            return (self.cib.clone(), Vec::new());
        };
        // No node can reconnect to a remote node, and a virtual machine cannot start on its host again.
        let mut cib = self.cib.clone();
        for member in &self.layout.members {
            if resource == node || member == host {
                let name = format!("fail-count-{resource}#start_0");
                cib = with_attribute(&cib, member, &name, "INFINITY").unwrap();
            }
        }
        (
            cib,
            vec![format!("--op-inject={resource}_monitor_10000@{host}=1")],
        )
    }
}

impl Layout {
    fn new(configuration: &str) -> Self {
        let source = SourceFile::new("cib.xml", configuration);
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let mut layout = Self::default();
        for node in cluster.nodes().unwrap() {
            let name = node.name.to_string();
            if node.kind == NodeKind::Member {
                layout.members.push(name.clone());
            }
            if name.starts_with("main-") {
                layout.bundle_nodes.push(name);
            } else {
                layout.machines.push(name);
            }
        }
        let ids = cluster
            .primitives()
            .iter()
            .map(|primitive| primitive.id().to_owned());
        layout.primitives = ids.filter(|id| id != "sbd").collect();
        layout
    }

    fn services_in(&self, placement: &[Entry], down: Option<&str>) -> Vec<Service> {
        let mut services = Vec::new();
        for (id, _, node, role) in placement {
            if self.primitives.contains(id)
                && node
                    .as_deref()
                    .is_some_and(|node| self.is_reachable(placement, node, down))
            {
                services.push((id.clone(), false));
                services.push((id.clone(), *role == InstanceRole::Promoted));
            }
        }
        services
    }

    /// Returns whether a node works: it is not `down`, and neither is what its connection or container runs on.
    fn is_reachable(&self, placement: &[Entry], node: &str, down: Option<&str>) -> bool {
        if Some(node) == down {
            return false;
        }
        if self.members.iter().any(|member| member == node) {
            return true;
        }
        let container = node.replace("main-", "main-podman-").replace('g', "vm");
        [node, &container].iter().all(|id| {
            node_of(placement, id).is_some_and(|host| self.is_reachable(placement, host, down))
        })
    }
}

pub(super) fn node_of<'p>(placement: &'p [Entry], id: &str) -> Option<&'p str> {
    placement.iter().find(|entry| entry.0 == id)?.2.as_deref()
}

fn configuration(services: &str, members: &[&str]) -> String {
    let mut text = format!(
        "{services}\nprimitive sbd stonith:external/sbd params pcmk_delay_max=15 op monitor interval=600s\n\
         property node-health-strategy=migrate-on-red dc-version={}\nrsc_defaults resource-stickiness=1000 migration-threshold=3\n",
        release()
    );
    for (id, node) in (1..).zip(members) {
        writeln!(text, "node {id}: {node} attributes db-role=true").unwrap();
    }
    for remote in ["r1", "r2"] {
        if services.contains(&format!("primitive {remote} ")) {
            writeln!(text, "node {remote}:remote attributes rack=1").unwrap();
        }
    }
    let translation = Translation::of(&SourceFile::new("crm.txt", text)).unwrap();
    let (_, rest) = translation
        .source()
        .text()
        .split_once("<configuration>")
        .unwrap();
    let (sections, _) = rest.split_once("</configuration>").unwrap();
    format!("<configuration>{sections}</configuration>")
}

/// Runs transitions until the cluster is idle. Only the first gets the arguments of `event`. Returns `None` if a
/// transition cannot finish, as after the loss of a group with an unmanaged member.
fn settle(cib: &str, layout: &Layout, mut event: &[String]) -> Option<(String, Vec<Entry>)> {
    let file = tempfile::NamedTempFile::new().unwrap();
    let (mut cib, mut placement) = (cib.to_owned(), Vec::new());
    for _ in 0..10 {
        fs::write(&file, &cib).unwrap();
        let last = transition::run(file.path(), file.path(), event)?;
        let saved = fs::read_to_string(&file).unwrap();
        cib = with_attributes_of_agents(saved.clone(), layout, &last.placement);
        (placement, event) = (last.placement, &[]);
        if !last.has_acted && cib == saved {
            break;
        }
    }
    Some((cib, placement))
}

/// Writes the attributes that the resources `ping` and `flag` write when they start and stop.
fn with_attributes_of_agents(mut cib: String, layout: &Layout, placement: &[Entry]) -> String {
    for node in &layout.members {
        let runs = |id| {
            let mut entries = placement.iter();
            entries.any(|entry| entry.0 == id && entry.2.as_ref() == Some(node))
        };
        if layout.primitives.iter().any(|id| id == "ping") {
            match (runs("ping"), without_attribute(&cib, node, "pingd")) {
                (true, None) => cib = with_attribute(&cib, node, "pingd", "1000").unwrap(),
                (false, Some(without)) => cib = without,
                _ => {}
            }
        }
        if layout.primitives.iter().any(|id| id == "flag") {
            let value = if runs("flag") { "1" } else { "0" };
            cib = with_attribute(&cib, node, "ready", value).unwrap();
        }
    }
    cib
}
