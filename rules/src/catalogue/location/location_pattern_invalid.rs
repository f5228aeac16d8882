//! `location-pattern-invalid`: the pattern of a location constraint is not a valid regular expression

use cib_model::cluster::pattern_refusal;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-pattern-invalid",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The pattern of a location constraint is not a valid regular expression",
    why: "Pacemaker logs an error and ignores a location constraint whose `rsc-pattern` is invalid. \
          Patterns are POSIX extended regular expressions: write a backslash before a literal `(`, `[` or \
          `{`.",
    remedy: "Correct the regular expression.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "A parenthesis is not closed",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db1" class="ocf" provider="example" type="service"/>
  </resources>
  <constraints>
    <rsc_location id="all-not-here" rsc-pattern="«db(1»" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A valid pattern",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db1" class="ocf" provider="example" type="service"/>
  </resources>
  <constraints>
    <rsc_location id="all-not-here" rsc-pattern="^db[0-9]+$" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for location in cluster.cib.locations() {
        let Some(pattern) = &location.rsc_pattern else {
            continue;
        };
        let Some(why) = pattern_refusal(pattern.as_str()) else {
            continue;
        };

        let id = location.id();
        let message = format!(
            "the pattern {} of the location constraint {} is invalid ({why}): Pacemaker ignores the constraint",
            quote_value(pattern.as_str()),
            quote_value(id)
        );
        let subject = Subject::new("rsc_location", id);
        cx.report(
            Finding::new(subject, pattern.span(), message)
                .help("correct the regular expression; write `.*` where a shell uses `*`"),
        );
    }
}
