//! `colocation-with-itself`: a colocation combines a resource with itself

use cib_model::cib::{Attr, Colocation};
use cib_model::value::{IdRef, Role, Score};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-with-itself",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A colocation combines a resource with itself",
    why: "A colocation of a resource with itself, or of a group with one of its members, has no effect. \
          Probably another resource was meant. If the promoted and the unpromoted instances of one clone \
          must run apart, the scheduler crashes, and the cluster no longer reacts.",
    remedy: "Correct the name, or remove the constraint.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The same resource on both sides",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="db" with-rsc="«db»" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Two resources",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="web" with-rsc="db" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for colocation in cluster.cib.colocations() {
        let sets = colocation
            .resource_sets
            .iter()
            .flat_map(|set| &set.references);
        let in_sets = sets.filter_map(|reference| reference.id.as_ref());
        let ends = [&colocation.rsc, &colocation.with_rsc]
            .into_iter()
            .flatten();

        let mut first: HashMap<&str, &Attr<'_, IdRef>> = HashMap::new();
        let names: Vec<_> = ends.chain(in_sets).collect();
        for name in &names {
            first.entry(name.as_str()).or_insert(name);
        }

        let mut seen = HashSet::new();
        for name in &names {
            let group = cluster.resource(name.as_str());
            let group = group.and_then(|it| cluster.container_of(it));
            let own_group = group.and_then(|it| first.get(it.id()));
            let repeated = (!seen.insert(name.as_str())).then(|| first.get(name.as_str()));
            if let Some(other) = repeated.flatten() {
                cx.report(finding(colocation, name, other));
            } else if let Some(group) = own_group {
                // Either name can be the wrong one: the finding points at the later one.
                let (first, second) = if group.span().start() < name.span().start() {
                    (*group, *name)
                } else {
                    (*name, *group)
                };
                cx.report(finding(colocation, second, first));
            }
        }
    }
}

fn finding(
    colocation: &Colocation<'_>,
    name: &Attr<'_, IdRef>,
    other: &Attr<'_, IdRef>,
) -> Finding {
    let id = colocation.id();
    let roles = colocation
        .ends()
        .map(|ends| ends.map(|(_, role)| role?.get().ok()));
    let score = colocation.score.as_ref().and_then(|score| score.get().ok());
    let kills = score.is_some_and(Score::is_ban)
        && matches!(
            roles,
            Some(
                [Some(Role::Promoted), Some(Role::Unpromoted)]
                    | [Some(Role::Unpromoted), Some(Role::Promoted)]
            )
        );
    let then = if kills {
        "the scheduler crashes"
    } else if name == other {
        "it has no effect"
    } else {
        "one contains the other, so it has no effect"
    };
    let message = format!(
        "the colocation {} combines {} with {}: {then}",
        quote_value(id),
        quote_value(other.as_str()),
        if name == other {
            "itself".to_owned()
        } else {
            quote_value(name.as_str())
        }
    );
    let finding = Finding::new(Subject::new("rsc_colocation", id), name.span(), message)
        .related(other.span(), "also named here")
        .help(format!(
            "name two different resources, or remove {}",
            quote_value(id)
        ));
    if kills {
        finding.severity(Severity::Error)
    } else {
        finding
    }
}
