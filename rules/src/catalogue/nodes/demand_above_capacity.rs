//! `demand-above-capacity`: a resource that fits on no node

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, ResourceElement};
use cib_model::text::quote_value;
use cib_model::value::{Amount, Boolean, Scalar as _};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::context::Context;
use crate::finding::{Finding, Subject, shown_of};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "demand-above-capacity",
    area: Area::Nodes,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource or group needs more capacity than any node has",
    why: "If `placement-strategy` considers utilization, a resource runs only on a node with enough free \
          capacity. A resource never runs if it needs more than the largest node has. The members of a group \
          share a node: if they need too much together, the last ones do not run. A capacity that a node does \
          not define is 0.",
    remedy: "Lower the requirements, or correct the capacities of the nodes.",
    references: &[references::UTILIZATION],
    bad: &[Example::new(
        "A capacity that no node defines",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="placement-strategy" name="placement-strategy" value="balanced"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1">
      <utilization id="node1-utilization">
        <nvpair id="node1-memory" name="memory" value="8192"/>
      </utilization>
    </node>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      <utilization id="db-utilization">
        <nvpair id="db-mem" name="mem" value="«4096»"/>
      </utilization>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The nodes are not known",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="placement-strategy" name="placement-strategy" value="balanced"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      <utilization id="db-utilization">
        <nvpair id="db-memory" name="memory" value="16384"/>
      </utilization>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.counts_utilization() != Some(true) {
        return;
    }
    let Some(largest) = Largest::of(cluster) else {
        return;
    };
    // The sums of each group so far, and the reported ones.
    let mut needed: HashMap<(&str, &str), i64> = HashMap::new();
    let mut told = HashSet::new();
    for resource in cluster.resources() {
        let Some(primitive) = cluster.resolved(resource) else {
            continue;
        };
        if is_out_of_count(cluster, resource) {
            continue;
        }
        let group = cluster
            .container_of(resource)
            .filter(|group| stays_together(cluster, group));
        let unit = group.map_or(resource.id(), ClusterResource::id);
        for demand in cluster.demands(primitive) {
            let Some(amount) = amount(&demand).filter(|amount| *amount > 0) else {
                continue;
            };
            let sum = needed.entry((unit, demand.name)).or_default();
            *sum += amount;
            let Some(room) = largest.room(demand.name).filter(|room| *room < *sum) else {
                continue;
            };
            if told.insert((unit, demand.name)) {
                let group = group.filter(|_| amount <= room);
                cx.report(largest.finding(resource, group, &demand, *sum));
            }
        }
    }
}

/// Whether the resource is in a bundle, which has its own nodes, or is disabled.
fn is_out_of_count(cluster: &Cluster<'_>, resource: &ClusterResource<'_>) -> bool {
    let outermost = cluster.outermost(resource);
    let primitive = cluster.resolved(resource);
    matches!(outermost.element, ResourceElement::Bundle(_))
        || primitive.is_some_and(|primitive| cluster.is_stopped(primitive).is_some())
}

fn stays_together(cluster: &Cluster<'_>, group: &ClusterResource<'_>) -> bool {
    let collocated = cluster.meta_of(group, "collocated");
    group.is_group()
        && collocated
            .is_none_or(|it| !it.conditional && Boolean::read(it.value.as_str()) == Ok(true))
}

/// The amount, if it is known.
fn amount(setting: &Setting<'_>) -> Option<i64> {
    let known = !setting.conditional && !setting.is_hidden();
    let read = Amount::read(setting.value.as_str()).ok();
    read.map(i64::from).filter(|_| known)
}

/// The largest capacity of a node, by name.
struct Largest<'c> {
    rooms: HashMap<&'c str, (i64, Option<Setting<'c>>)>,
    unknown: HashSet<&'c str>,
}

impl<'c> Largest<'c> {
    /// None if the nodes are not known.
    fn of(cluster: &Cluster<'c>) -> Option<Self> {
        let mut largest = Self {
            rooms: HashMap::new(),
            unknown: HashSet::new(),
        };
        for node in cluster.nodes()? {
            for capacity in cluster.capacities(node) {
                let Some(amount) = amount(&capacity) else {
                    largest.unknown.insert(capacity.name);
                    continue;
                };
                let room = largest.rooms.entry(capacity.name).or_insert((0, None));
                if room.1.is_none() || room.0 < amount {
                    *room = (amount, Some(capacity));
                }
            }
        }
        Some(largest)
    }

    /// None if the capacity of a node is not known.
    fn room(&self, name: &str) -> Option<i64> {
        let room = self.rooms.get(name).map_or(0, |(room, _)| *room);
        (!self.unknown.contains(name)).then_some(room)
    }

    fn finding(
        &self,
        resource: &ClusterResource<'_>,
        group: Option<&ClusterResource<'_>>,
        demand: &Setting<'_>,
        sum: i64,
    ) -> Finding {
        let who = quote_value(resource.id());
        let what = quote_value(demand.name);
        let room = self.rooms.get(demand.name).and_then(|(_, room)| *room);
        let needs = match group {
            Some(group) => format!(
                "the resource {who} never runs: with it, the group {} needs {sum} of {what}",
                quote_value(group.id())
            ),
            None => format!("the resource {who} never runs: it needs {sum} of {what}"),
        };
        let message = match room {
            Some(room) => format!(
                "{needs}, but no node has more than {}",
                shown_of(room.name, room.value.as_str())
            ),
            None => format!("{needs}, but no node has any"),
        };
        let subject = Subject::new("primitive", resource.id());
        let finding = Finding::new(subject, demand.value.span(), message)
            .help("lower the requirement, or correct the capacities of the nodes");
        match room {
            Some(room) => finding.related(room.value.span(), "the largest capacity"),
            None => finding,
        }
    }
}
