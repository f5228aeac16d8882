//! `colocation-without-score`: a colocation has no score, or a score of 0

use cib_model::Span;
use cib_model::cib::{Attr, ResourceSet};
use cib_model::value::Score;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-without-score",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A colocation has no score, or a score of 0",
    why: "The default score of a colocation is 0, and Pacemaker ignores a colocation with a score of 0. A \
          resource set with a score of its own still colocates its members, but not with those of other sets.",
    remedy: "Write `score=\"INFINITY\"` for a mandatory colocation, or another number for a preference. \
          Otherwise, remove the constraint.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "No score",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="«together»" rsc="web" with-rsc="db"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A mandatory colocation",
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
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for colocation in cx.cluster.cib.colocations() {
        let sets = &colocation.resource_sets;
        let is_sum_of_sets = sets.len() == 1 && sets.iter().all(|set| set.score.is_some());
        let id = colocation.id.as_ref();
        let text = id.map_or("", Attr::as_str);
        if !is_sum_of_sets && is_zero_or_unset(colocation.score.as_ref()) {
            let place = id.map_or(colocation.place.tag, Attr::span);
            let place = colocation.score.as_ref().map_or(place, Attr::span);
            let is_written = colocation.score.is_some();
            if sets.iter().any(works_alone) {
                cx.report(unrelated_sets_finding(text, place, is_written, sets));
            } else {
                cx.report(finding("rsc_colocation", text, place, is_written));
            }
        }

        let others = sets
            .iter()
            .filter(|set| set.references.len() > 1 && !is_unordered(set));
        for set in others {
            if let Some(score) = &set.score
                && is_zero_or_unset(Some(score))
            {
                let id = set.id();
                cx.report(finding("resource_set", id, score.span(), true));
            }
        }
    }
}

fn is_zero_or_unset(score: Option<&Attr<'_, Score>>) -> bool {
    score.is_none_or(|score| score.get() == Ok(Score::ZERO))
}

fn is_unordered(set: &ResourceSet<'_>) -> bool {
    let sequential = set.sequential.as_ref();
    sequential.is_some_and(|it| it.get() != Ok(true))
}

/// Returns whether a set colocates its members with a score of its own, whatever the score of the constraint is.
fn works_alone(set: &ResourceSet<'_>) -> bool {
    set.references.len() > 1 && !is_unordered(set) && !is_zero_or_unset(set.score.as_ref())
}

fn describe_score(is_written: bool) -> &'static str {
    if is_written {
        "the score 0"
    } else {
        "no score"
    }
}

fn unrelated_sets_finding(
    id: &str,
    place: Span,
    is_written: bool,
    sets: &[ResourceSet<'_>],
) -> Finding {
    let message = format!(
        "the colocation {} has {}: it applies only within the sets that have a score, and not between sets",
        quote_value(id),
        describe_score(is_written)
    );
    let finding = Finding::new(Subject::new("rsc_colocation", id), place, message)
        .help("give the colocation a score, or write one colocation for each independent set");
    // Two pairs in one constraint may be meant to be independent.
    if sets.iter().all(works_alone) {
        finding.severity(Severity::Info)
    } else {
        finding
    }
}

fn finding(tag: &'static str, id: &str, place: Span, is_written: bool) -> Finding {
    let what = describe_score(is_written);
    let kind = if tag == "resource_set" {
        "resource set"
    } else {
        "colocation"
    };
    let message = format!(
        "the {kind} {} has {what}: it has no effect",
        quote_value(id)
    );
    Finding::new(Subject::new(tag, id), place, message).help(
        "use the score `INFINITY` for a mandatory colocation, or another number for a preference",
    )
}
