//! `location-tied-at-infinity`: a resource prefers two nodes with INFINITY

use cib_model::cib::{Attr, Location};
use cib_model::cluster::ResourceElement;
use cib_model::value::Score;
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-tied-at-infinity",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource prefers two nodes with INFINITY",
    why: "No preference is stronger than INFINITY. If a resource prefers two nodes with INFINITY, Pacemaker \
          chooses one of them, and the choice is not predictable. After a node has failed, the resource may \
          stay where it is or move back.",
    remedy: "Give the nodes different scores below INFINITY, and the preferred node the highest.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "Two nodes, both with INFINITY",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-a" rsc="db" node="node1" score="INFINITY"/>
    <rsc_location id="db-b" rsc="db" node="node2" score="«INFINITY»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Different scores",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-a" rsc="db" node="node1" score="200"/>
    <rsc_location id="db-b" rsc="db" node="node2" score="100"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.is_symmetric() == Some(false) {
        return;
    }

    let mut first: HashMap<&str, &Location<'_>> = HashMap::new();
    let mut reported = HashSet::new();
    for location in cluster.cib.locations() {
        let (Some((name, _)), Some(node), Some(score)) =
            (location.only_reference(), &location.node, &location.score)
        else {
            continue;
        };

        let resource = cluster.resource(name.as_str());
        let is_one = resource.is_some_and(|resource| {
            matches!(
                resource.element,
                ResourceElement::Primitive(_) | ResourceElement::Group(_)
            )
        });
        if score.get() != Ok(Score::INFINITY) || !is_one {
            continue;
        }

        let first = *first.entry(name.as_str()).or_insert(location);
        let is_same = |other: &Attr<'_>| other.as_str().eq_ignore_ascii_case(node.as_str());
        if first.node.as_ref().is_none_or(is_same) || !reported.insert(name.as_str()) {
            continue;
        }

        let message = format!(
            "the resource {} prefers both {} and {} with INFINITY: the choice is not predictable",
            quote_value(name.as_str()),
            quote_value(first.node.as_ref().map_or("", Attr::as_str)),
            quote_value(node.as_str())
        );
        let id = location.id();
        let first = first.score.as_ref().map_or(first.place.tag, Attr::span);
        cx.report(
            Finding::new(Subject::new("rsc_location", id), score.span(), message)
                .related(first, "the other preference")
                .help("give the nodes different scores below `INFINITY`"),
        );
    }
}
