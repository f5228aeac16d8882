//! `resources-apart-outnumber-nodes`: more resources must run apart than the cluster has nodes

use cib_model::cib::{Attr, Colocation};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resources-apart-outnumber-nodes",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "More resources must run apart than the cluster has nodes",
    why: "Each of these resources needs a node of its own. With fewer nodes, some of them stay stopped. \
          With just as many nodes, one of them stays stopped as soon as a node fails.",
    remedy: "Use a negative score other than `-INFINITY`: the resources can then share a node if necessary.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "Three resources on two nodes",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
    <primitive id="app" class="ocf" provider="example" type="application"/>
  </resources>
  <constraints>
    <rsc_colocation id="apart" score="«-INFINITY»">
      <resource_set id="apart-set">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
        <resource_ref id="app"/>
      </resource_set>
    </rsc_colocation>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "They can share a node if necessary",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
    <primitive id="app" class="ocf" provider="example" type="application"/>
  </resources>
  <constraints>
    <rsc_colocation id="apart" score="-1000">
      <resource_set id="apart-set">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
        <resource_ref id="app"/>
      </resource_set>
    </rsc_colocation>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(nodes) = cluster.nodes().map(<[_]>::len) else {
        return;
    };

    let mut apart: HashMap<*const Colocation<'_>, (&Colocation<'_>, HashSet<&str>)> =
        HashMap::new();
    let mut order = Vec::new();
    for pair in cx.colocations() {
        let is_one_set = pair.colocation.resource_sets.len() == 1;
        if !pair.is_apart() || !is_one_set {
            continue;
        }

        let (_, resources) = apart.entry(pair.colocation).or_insert_with(|| {
            order.push(std::ptr::from_ref(pair.colocation));
            (pair.colocation, HashSet::new())
        });
        let ends = [pair.dependent.resource, pair.primary.resource];
        resources.extend(ends.iter().map(|resource| resource.id()));
    }

    for (colocation, resources) in order.iter().filter_map(|at| apart.get(at)) {
        let count = resources.len();
        if count <= nodes {
            continue;
        }

        let id = colocation.id();
        let message = format!(
            "the colocation {} keeps {count} resources apart, but the cluster has only {nodes} nodes",
            quote_value(id)
        );
        let set_score = colocation
            .resource_sets
            .iter()
            .find_map(|set| set.score.as_ref());
        let score = set_score.or(colocation.score.as_ref());
        let place = score.map_or(colocation.place.tag, Attr::span);
        let subject = Subject::new("rsc_colocation", id);
        cx.report(
            Finding::new(subject, place, message).help(
                "use a negative score other than `-INFINITY` to let the resources share a node",
            ),
        );
    }
}
