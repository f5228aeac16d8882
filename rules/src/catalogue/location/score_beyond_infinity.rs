//! `score-beyond-infinity`: a score is outside the range from -INFINITY to INFINITY

use cib_model::cib::Attr;
use cib_model::value::{Integer, Scalar as _, Score};

use crate::finding::describe_replacement;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "score-beyond-infinity",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A score is outside the range from -INFINITY to INFINITY",
    why: "Scores range from -1,000,000 to 1,000,000, and these limits are -INFINITY and INFINITY: \
          mandatory, not a preference. Pacemaker reduces larger numbers to the limit without a message. A \
          strong preference then becomes mandatory, and two preferences of different strength become equal.",
    remedy: "Write `INFINITY` or `-INFINITY` for a mandatory constraint, or a smaller number for a preference. \
          `cib-lint --fix` writes the limit, which is safe, because Pacemaker uses it already.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "A location constraint",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-here" rsc="db" node="node1" score="«5000000»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The highest score",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-here" rsc="db" node="node1" score="1000000"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cib = cx.cluster.cib;
    let mut scores = Vec::new();
    for location in cib.locations() {
        let rules = location.rules.iter().map(|rule| rule.score.as_ref());
        let own = rules.chain([location.score.as_ref()]).flatten();
        scores.extend(own.map(|score| ("rsc_location", location.id.as_ref(), score)));
    }

    for colocation in cib.colocations() {
        let own = colocation.score.iter();
        scores.extend(own.map(|score| ("rsc_colocation", colocation.id.as_ref(), score)));
    }

    let in_sets = cib
        .resource_sets()
        .filter_map(|set| Some((set, set.score.as_ref()?)));
    scores.extend(in_sets.map(|(set, score)| ("resource_set", set.id.as_ref(), score)));

    for (kind, id, score) in scores {
        let number = Integer::read(score.as_str()).unwrap_or_default();
        let largest = i64::from(Score::INFINITY.number());
        let meant = match number {
            _ if number > largest => "INFINITY",
            _ if number < -largest => "-INFINITY",
            _ => continue,
        };
        let id = id.map_or("", Attr::as_str);
        let message = format!(
            "the score {} of {} is out of range: Pacemaker uses `{meant}`",
            quote_value(score.as_str()),
            quote_value(id)
        );
        let mut edits = cx.cluster.edits();
        edits.set(score, meant);
        let fix = Fix::new(
            Safety::Safe,
            describe_replacement(score.as_str(), meant),
            edits,
        );
        cx.report(
            Finding::new(Subject::new(kind, id), score.span(), message)
                .help(format!(
                    "write `{meant}` for a mandatory constraint, or a smaller number for a preference"
                ))
                .fix(fix),
        );
    }
}
