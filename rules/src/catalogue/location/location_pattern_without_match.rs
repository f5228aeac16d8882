//! `location-pattern-without-match`: the pattern of a location constraint matches no resource

use cib_model::cluster::PatternMatch;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-pattern-without-match",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The pattern of a location constraint matches no resource",
    why: "The constraint has no effect, and Pacemaker does not report it. Pacemaker compares patterns only \
          with the ids of top-level resources: for a resource in a group, clone or bundle, the pattern has \
          to match the id of the group, clone or bundle.",
    remedy: "Correct the regular expression, or remove the constraint.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "A misspelt pattern",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db1" class="ocf" provider="example" type="service"/>
  </resources>
  <constraints>
    <rsc_location id="all-not-here" rsc-pattern="«^bd»" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A pattern that matches",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db1" class="ocf" provider="example" type="service"/>
  </resources>
  <constraints>
    <rsc_location id="all-not-here" rsc-pattern="^db" node="node1" score="-INFINITY"/>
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
        let PatternMatch::None(inner) = cluster.match_pattern(pattern.as_str()) else {
            continue;
        };

        let id = location.id();
        let message = format!(
            "the pattern {} of the location constraint {} matches no resource: it has no effect",
            quote_value(pattern.as_str()),
            quote_value(id)
        );
        let inner = inner.and_then(|inner| cluster.resource(inner));
        let outermost = inner.map(|inner| cluster.outermost(inner));
        let help = match (inner, outermost) {
            (Some(inner), Some(outermost)) => format!(
                "match the {} {}, which contains {}, or name the resource in `rsc`",
                outermost.kind(),
                quote_value(outermost.id()),
                quote_value(inner.id())
            ),
            _ => format!("correct the pattern, or remove {}", quote_value(id)),
        };
        let subject = Subject::new("rsc_location", id);
        cx.report(Finding::new(subject, pattern.span(), message).help(help));
    }
}
