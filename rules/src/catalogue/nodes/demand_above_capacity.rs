//! `demand-above-capacity`: a resource or group needs more capacity than any node has

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, ResourceElement};
use cib_model::text::quote_value;
use cib_model::value::{Amount, Boolean, Scalar as _};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::context::Context;
use crate::finding::{Finding, Subject, quote_masked};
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
    let Some(largest) = MaxCapacities::from_cluster(cluster) else {
        return;
    };
    // The running totals per group and attribute, and the pairs that are already reported.
    let mut needed: HashMap<(&str, &str), i64> = HashMap::new();
    let mut reported = HashSet::new();
    for resource in cluster.resources() {
        let Some(primitive) = cluster.resolved(resource) else {
            continue;
        };
        if uses_no_capacity(cluster, resource) {
            continue;
        }
        let group = cluster
            .container_of(resource)
            .filter(|group| is_colocated_group(cluster, group));
        let unit = group.map_or(resource.id(), ClusterResource::id);
        for demand in cluster.demands(primitive) {
            let Some(amount) = known_amount(&demand).filter(|amount| *amount > 0) else {
                continue;
            };
            let sum = needed.entry((unit, demand.name)).or_default();
            *sum += amount;
            let Some(room) = largest
                .max_capacity(demand.name)
                .filter(|room| *room < *sum)
            else {
                continue;
            };
            if reported.insert((unit, demand.name)) {
                let group = group.filter(|_| amount <= room);
                cx.report(largest.finding(resource, group, &demand, *sum));
            }
        }
    }
}

/// Returns whether the resource uses no node capacity because it is disabled, or in a bundle, which has its own nodes.
fn uses_no_capacity(cluster: &Cluster<'_>, resource: &ClusterResource<'_>) -> bool {
    let outermost = cluster.outermost(resource);
    let primitive = cluster.resolved(resource);
    matches!(outermost.element, ResourceElement::Bundle(_))
        || primitive.is_some_and(|primitive| cluster.is_stopped(primitive).is_some())
}

fn is_colocated_group(cluster: &Cluster<'_>, group: &ClusterResource<'_>) -> bool {
    let collocated = cluster.meta_of(group, "collocated");
    group.is_group()
        && collocated
            .is_none_or(|it| !it.conditional && Boolean::read(it.value.as_str()) == Ok(true))
}

/// Returns the utilization value, unless it is conditional, masked or invalid.
fn known_amount(setting: &Setting<'_>) -> Option<i64> {
    let known = !setting.conditional && !setting.is_hidden();
    let read = Amount::read(setting.value.as_str()).ok();
    read.map(i64::from).filter(|_| known)
}

/// The largest capacity that any node has, for each utilization attribute.
struct MaxCapacities<'c> {
    by_attribute: HashMap<&'c str, (i64, Option<Setting<'c>>)>,
    unknown: HashSet<&'c str>,
}

impl<'c> MaxCapacities<'c> {
    /// Returns `None` if the nodes are unknown.
    fn from_cluster(cluster: &Cluster<'c>) -> Option<Self> {
        let mut largest = Self {
            by_attribute: HashMap::new(),
            unknown: HashSet::new(),
        };
        for node in cluster.nodes()? {
            for capacity in cluster.capacities(node) {
                let Some(amount) = known_amount(&capacity) else {
                    largest.unknown.insert(capacity.name);
                    continue;
                };
                let room = largest
                    .by_attribute
                    .entry(capacity.name)
                    .or_insert((0, None));
                if room.1.is_none() || room.0 < amount {
                    *room = (amount, Some(capacity));
                }
            }
        }
        Some(largest)
    }

    /// Returns the largest capacity for an attribute, or `None` if it is unknown on some node.
    fn max_capacity(&self, name: &str) -> Option<i64> {
        let room = self.by_attribute.get(name).map_or(0, |(room, _)| *room);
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
        let room = self
            .by_attribute
            .get(demand.name)
            .and_then(|(_, room)| *room);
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
                quote_masked(room.name, room.value.as_str())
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
