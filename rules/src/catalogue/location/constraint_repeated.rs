//! `constraint-repeated`: a constraint repeats another one

use std::collections::hash_map::Entry;

use cib_model::cib::{Attr, Colocation, Location};
use cib_model::value::{Id, Role, Score};
use cib_model::{Span, facts};
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "constraint-repeated",
    area: Area::Location,
    category: Category::Style,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A constraint repeats another one",
    why: "Pacemaker adds the scores of two location constraints for the same resource and node, and of two \
          colocations of the same resources: a preference counts twice, or one score cancels the other. A \
          repeated INFINITY has no effect, but later an administrator may change only one of the two \
          constraints.",
    remedy: "Keep one of the constraints, with the intended score.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The same location constraint twice",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-here" rsc="db" node="node1" score="50"/>
    <rsc_location id="«db-there»" rsc="db" node="node1" score="50"/>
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
    <rsc_location id="db-here" rsc="db" node="node1" score="50"/>
    <rsc_location id="db-there" rsc="db" node="node2" score="50"/>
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
    let cib = cx.cluster.cib;
    let mut found = Vec::new();
    let mut known: HashMap<_, &Location<'_>> = HashMap::new();
    for location in cib.locations() {
        let id = location.id.as_ref();
        let (Some(key), Some(id)) = (location_key(location), id) else {
            continue;
        };
        // Another rule reports constraints that remain from a move or ban.
        if facts::left_by(id.as_str()).is_some() {
            continue;
        }

        match known.entry(key) {
            Entry::Vacant(first) => {
                first.insert(location);
            }
            Entry::Occupied(first) => {
                let first = first.get();
                let scores = [first.score.as_ref(), location.score.as_ref()];
                found.push(("rsc_location", id, first.id.as_ref(), scores));
            }
        }
    }

    let mut known: HashMap<_, &Colocation<'_>> = HashMap::new();
    for colocation in cib.colocations() {
        let (Some(key), Some(id)) = (colocation_key(colocation), &colocation.id) else {
            continue;
        };

        match known.entry(key) {
            Entry::Vacant(first) => {
                first.insert(colocation);
            }
            Entry::Occupied(first) => {
                let first = first.get();
                let scores = [first.score.as_ref(), colocation.score.as_ref()];
                found.push(("rsc_colocation", id, first.id.as_ref(), scores));
            }
        }
    }

    for (tag, id, first, scores) in found {
        if let Some(finding) = finding(tag, id, first, scores) {
            cx.report(finding);
        }
    }
}

fn finding(
    tag: &'static str,
    id: &Attr<'_, Id>,
    first: Option<&Attr<'_, Id>>,
    [one, other]: [Option<&Attr<'_, Score>>; 2],
) -> Option<Finding> {
    let one = one?.get().ok()?;
    let other = other?.get().ok()?;
    let sum = one.plus(other);
    // INFINITY and -INFINITY contradict each other: another rule reports them.
    if (one == Score::INFINITY && other.is_ban()) || (one.is_ban() && other == Score::INFINITY) {
        return None;
    }

    let then = if sum == one {
        "it has no effect".to_owned()
    } else {
        format!("the scores add up to `{sum}`")
    };
    let first_id = first.map_or("", Attr::as_str);
    let message = format!(
        "the constraint {} repeats {}: {then}",
        quote_value(id.as_str()),
        quote_value(first_id)
    );
    let at = first.map_or(Span::NONE, Attr::span);
    Some(
        Finding::new(Subject::new(tag, id.as_str()), id.span(), message)
            .related(at, "the first constraint")
            .help(format!(
                "remove {}, and give {} the intended score",
                quote_value(id.as_str()),
                quote_value(first_id)
            )),
    )
}

type LocationKey<'c> = (&'c str, String, Option<Role>, bool);

/// Returns the key on which simple location constraints are duplicates: resource, node, role and resource discovery.
fn location_key<'c>(location: &'c Location<'c>) -> Option<LocationKey<'c>> {
    let looks = location.resource_discovery.as_ref();
    let always = looks.is_none_or(|looks| looks.as_str().eq_ignore_ascii_case("always"));
    let node = location.node.as_ref()?.as_str().to_ascii_lowercase();
    let (resource, role) = location.only_reference()?;
    let role = role.and_then(|role| role.get().ok());
    let role = role.filter(|role| !matches!(role, Role::Started | Role::Unpromoted));
    let key = (resource.as_str(), node, role, always);
    location.lifetime.is_none().then_some(key)
}

type ColocationKey<'c> = ([&'c str; 2], [Option<Role>; 2], Option<&'c str>);

/// Returns the key on which simple colocations are duplicates: resources, roles and node attribute.
fn colocation_key<'c>(colocation: &'c Colocation<'c>) -> Option<ColocationKey<'c>> {
    let references = colocation.ends()?;
    let ends = references.map(|(name, _)| name.as_str());
    let roles = references.map(|(_, role)| role?.get().ok().filter(|role| *role != Role::Started));
    let attribute = colocation.node_attribute.as_ref().map(Attr::as_str);
    colocation
        .lifetime
        .is_none()
        .then_some((ends, roles, attribute))
}
