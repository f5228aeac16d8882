//! `colocations-opposite`: two resources must run together and must run apart

use cib_model::analysis::{AntiColocationConflict, ColocationConflict, ColocationLink};
use cib_model::cib::Attr;
use cib_model::internal::are_truncated;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocations-opposite",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two resources must run together and must run apart",
    why: "Two mandatory colocations contradict each other: directly, through other resources, or because \
          both resources are members of one group. Pacemaker does not report this. Depending on the order \
          in which it places the resources, one of them stays stopped, or one of the constraints is \
          ignored.",
    remedy: "Decide which of the constraints is right, and remove the other.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "Two constraints for the same pair",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="web" with-rsc="db" score="INFINITY"/>
    <rsc_colocation id="apart" rsc="web" with-rsc="db" score="«-INFINITY»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Apart from another resource",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
    <primitive id="app" class="ocf" provider="example" type="application"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="web" with-rsc="db" score="INFINITY"/>
    <rsc_colocation id="apart" rsc="app" with-rsc="db" score="-INFINITY"/>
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
    if are_truncated(&cx.colocations().collect::<Vec<_>>()) {
        cx.skip_at_limit(
            "the sets of a colocation have too many pairs of resources",
            "simulate the placement with `crm_simulate`",
        );
    }

    for conflict in cx.colocation_conflicts() {
        let ColocationConflict::Opposite(AntiColocationConflict { pair, ties }) = conflict else {
            continue;
        };

        let colocation = pair.colocation;
        let id = colocation.id();
        let message = format!(
            "the colocation {} keeps {} and {} apart, but they must run together",
            quote_value(id),
            quote_value(pair.dependent.resource.id()),
            quote_value(pair.primary.resource.id())
        );
        let set_score = colocation
            .resource_sets
            .iter()
            .find_map(|set| set.score.as_ref());
        let score = colocation.score.as_ref().or(set_score);
        let place = score.map_or(colocation.place.tag, Attr::span);

        let mut finding = Finding::new(Subject::new("rsc_colocation", id), place, message);
        for tie in ties.into_iter().take(MAX_RELATED_CONSTRAINTS) {
            finding = match tie {
                ColocationLink::Colocation(other) => finding.related(
                    other.id.as_ref().map_or(other.place.tag, Attr::span),
                    "keeps them together",
                ),
                ColocationLink::Group(group) => {
                    finding.related(group.span(), "members of a group run together")
                }
            };
        }
        cx.report(finding.help("decide which constraint is right, and remove the other"));
    }
}

/// The maximum number of related constraints in one finding.
const MAX_RELATED_CONSTRAINTS: usize = 12;
