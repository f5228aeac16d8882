//! `location-contradicted`: a constraint bans a resource from the node that another one prefers

use cib_model::cib::{Attr, Location};
use cib_model::value::{Role, Score};
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-contradicted",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A constraint bans a resource from the node that another one prefers",
    why: "The scores INFINITY and -INFINITY add up to -INFINITY, so the ban always wins. The constraint \
          that prefers the node has no effect.",
    remedy: "Remove one of the two constraints.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "A preference and a ban for `node1`",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-here" rsc="db" node="node1" score="«INFINITY»"/>
    <rsc_location id="db-not-on-node1" rsc="db" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Different nodes",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-here" rsc="db" node="node1" score="INFINITY"/>
    <rsc_location id="db-not-on-node2" rsc="db" node="node2" score="-INFINITY"/>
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
    let mut locations = cx.cluster.cib.locations();
    let is_must = |score: &Attr<'_, Score>| score.get() == Ok(Score::INFINITY);
    if !locations.any(|it| it.score.as_ref().is_some_and(is_must)) {
        return;
    }

    let mut bans: HashMap<(&str, String, bool), &Location<'_>> = HashMap::new();
    for location in cx.cluster.cib.locations() {
        if let Some((key, Score::MINUS_INFINITY)) = key_and_score(location) {
            bans.entry(key).or_insert(location);
        }
    }

    for location in cx.cluster.cib.locations() {
        let (Some((key, Score::INFINITY)), Some(score)) =
            (key_and_score(location), &location.score)
        else {
            continue;
        };

        let Some(ban) = bans.get(&key) else { continue };
        let id = location.id();
        let other = ban.id();
        let (resource, node, _) = key;
        let message = format!(
            "the location constraint {} places {} on {}, but {} bans it there: the ban wins",
            quote_value(id),
            quote_value(resource),
            quote_value(&node),
            quote_value(other)
        );
        let at = ban.score.as_ref().map_or(ban.place.tag, Attr::span);
        cx.report(
            Finding::new(Subject::new("rsc_location", id), score.span(), message)
                .related(at, "the ban")
                .help(format!(
                    "remove {} or {}",
                    quote_value(id),
                    quote_value(other)
                )),
        );
    }
}

/// Returns the key (resource, node, whether only for the promoted role) and the score of a simple location constraint.
fn key_and_score<'c>(location: &'c Location<'c>) -> Option<((&'c str, String, bool), Score)> {
    let score = location.score.as_ref()?.get().ok()?;
    // A ban for one of several resources is a deliberate exception.
    let (resource, role) = location.only_reference()?;
    let role = role.and_then(|role| role.get().ok());
    let node = location.node.as_ref()?.as_str().to_ascii_lowercase();
    let key = (resource.as_str(), node, role == Some(Role::Promoted));
    (location.lifetime.is_none() && role != Some(Role::Stopped)).then_some((key, score))
}
