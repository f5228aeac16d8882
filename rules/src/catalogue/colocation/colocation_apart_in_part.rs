//! `colocation-apart-in-part`: a colocation with several sets keeps only some of its resources apart

use cib_model::cib::{Attr, ResourceSet};
use cib_model::value::{Boolean, IdRef, Scalar as _, Score};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-apart-in-part",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A colocation with several sets keeps only some of its resources apart",
    why: "Pacemaker compares only adjacent sets, and only the first member of a sequential set with the last \
          member of the next set. This is enough to keep all resources together, because each one follows the \
          one before. It is not enough to keep all of them apart: the other members can share a node.",
    remedy: "Write one sequential set with all resources that must run apart, or one colocation for each pair.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "`app` and `web` can share a node",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
    <primitive id="app" class="ocf" provider="example" type="application"/>
  </resources>
  <constraints>
    <rsc_colocation id="apart" score="«-INFINITY»">
      <resource_set id="apart-a">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
      <resource_set id="apart-b">
        <resource_ref id="app"/>
      </resource_set>
    </rsc_colocation>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "One set with all resources",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
    <primitive id="app" class="ocf" provider="example" type="application"/>
  </resources>
  <constraints>
    <rsc_colocation id="apart" score="-INFINITY">
      <resource_set id="apart-a">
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
    for colocation in cx.cluster.cib.colocations() {
        let Some(score) = &colocation.score else {
            continue;
        };

        let is_apart = score.get().is_ok_and(|score| score < Score::ZERO);
        let Some((one, other)) = unseparated_pair(&colocation.resource_sets).filter(|_| is_apart)
        else {
            continue;
        };

        let id = colocation.id();
        let message = format!(
            "the colocation {} does not keep all resources apart: {} and {} can run on one node",
            quote_value(id),
            quote_value(one.as_str()),
            quote_value(other.as_str())
        );
        let subject = Subject::new("rsc_colocation", id);
        cx.report(
            Finding::new(subject, score.span(), message)
                .involves([one.as_str(), other.as_str()])
                .related(one.span(), "this resource")
                .related(other.span(), "can run with this one")
                .help(
                    "write one sequential set with all resources, or one colocation for each pair",
                ),
        );
    }
}

type ResourceRef<'c> = &'c Attr<'c, IdRef>;

/// Returns two members of different sets that the colocation does not keep apart.
fn unseparated_pair<'c>(sets: &'c [ResourceSet<'c>]) -> Option<(ResourceRef<'c>, ResourceRef<'c>)> {
    let members = |set: &'c ResourceSet<'c>| -> Vec<ResourceRef<'c>> {
        let names = set.references.iter().filter_map(|it| it.id.as_ref());
        names.collect()
    };
    let is_ordered = |set: &ResourceSet<'_>| {
        let sequential = set.sequential.as_ref();
        sequential.is_none_or(|it| Boolean::read(it.as_str()) == Ok(true))
    };
    let has_reference = sets.iter().any(|set| set.id_ref.is_some());
    let [first, second, rest @ ..] = sets else {
        return None;
    };
    if has_reference {
        return None;
    }

    let ones = members(first);
    let others = members(second);
    if is_ordered(first) && ones.len() > 1 {
        return Some((ones.get(1)?, others.last()?));
    }
    if is_ordered(second) && others.len() > 1 {
        return Some((ones.first()?, others.first()?));
    }

    let third = members(rest.first()?);
    Some((ones.first()?, third.first()?))
}
