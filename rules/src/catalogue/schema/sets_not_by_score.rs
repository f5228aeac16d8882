//! `sets-not-by-score`: sets that the upgrade sorts by score

use cib_model::Version;
use cib_model::cib::ScopedSet;
use cib_model::value::Score;

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "sets-not-by-score",
    area: Area::Schema,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Sets are not sorted by score, and the upgrade reorders them",
    why: "Pacemaker prefers the set with the highest score, wherever it is in the file. The upgrade \
          to the schema of Pacemaker 3.0 sorts the sets of each object by descending score: a \
          later comparison of the configurations shows moved elements.",
    remedy: "No change is necessary. To avoid the difference, write the set with the highest score \
             first.",
    references: &[references::UPGRADE_TO_4],
    bad: &[Example::new(
        "The set with the higher score comes second",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta" score="1">
      <nvpair id="db-meta-priority" name="priority" value="1"/>
    </meta_attributes>
    <meta_attributes id="db-meta-strong" score="«10»">
      <nvpair id="db-meta-strong-priority" name="priority" value="2"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "The set with the higher score comes first",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta-strong" score="10">
      <nvpair id="db-meta-strong-priority" name="priority" value="2"/>
    </meta_attributes>
    <meta_attributes id="db-meta" score="1">
      <nvpair id="db-meta-priority" name="priority" value="1"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.transforms(Version::new(4, 0, 0)))
    {
        return;
    }

    let sets = cx.cluster.scoped_sets();
    for (first, second) in sets.clone().zip(sets.skip(1)) {
        let together = first.kind == second.kind
            && first.holder.tag() == second.holder.tag()
            && first.holder.id() == second.holder.id();
        let Some(stronger) = &second.set.score else {
            continue;
        };
        if !together || set_score(&second) <= set_score(&first) {
            continue;
        }

        let message = format!(
            "the sets of {} are not sorted by score: the upgrade changes their order, not their effect",
            describe_scope(second.holder)
        );
        cx.report(
            Finding::for_nvset(second, stronger.span(), message)
                .related(first.set.place.tag, "the set before it")
                .help("write the set with the higher score first"),
        );
    }
}

fn set_score(held: &ScopedSet<'_>) -> Score {
    let score = held.set.score.as_ref().and_then(|score| score.get().ok());
    score.unwrap_or(Score::ZERO)
}
