//! `date-read-otherwise`: Pacemaker reads a date differently than intended

use cib_model::cib::Attr;
use cib_model::value::{Date, Scalar as _, WrittenDate};
use cib_model::{Cluster, Span, Version};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-read-otherwise",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker reads a date differently than intended",
    why: "Pacemaker reads a date only as far as it understands the text, and ignores the rest: the name of \
          a time zone has no effect, `8pm` is eight in the morning, and `2026-07` is January 7. Before \
          Pacemaker 3.0.2, it finds an offset from UTC only after a space: `20:00:00+02:00` is 20:00 in the \
          time zone of the nodes.",
    remedy: "Write the date as `2026-01-31`, or with time and zone as `2026-01-31T20:00:00Z` or `2026-01-31 \
          20:00:00 +02:00`. Every release reads these in the same way. `cib-lint --fix --unsafe-fixes` writes \
          the missing space, which changes the time.",
    references: &[
        references::RULES,
        "https://github.com/ClusterLabs/pacemaker/pull/3957",
    ],
    bad: &[Example::new(
        "No space before the offset",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="lt" end="2026-07-01T20:00:00«+02:00»"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(3, 0, 1))],
    good: &[Example::new(
        "This release reads the offset without a space",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="lt" end="2026-07-01T20:00:00+02:00"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(3, 0, 2))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().date_expressions() {
            for attr in expression.dates().into_iter().flatten() {
                if let Some(date) = cx.cluster.date(attr.as_str()) {
                    let id = expression.id();
                    let subject = Subject::new("date_expression", id);
                    let found = check_unspaced_offset(cx.cluster, &subject, attr)
                        .or_else(|| check_misparsed_date(subject, attr, date));
                    if let Some(finding) = found {
                        cx.report(finding);
                    }
                }
            }
        }
    }
}

/// Returns a finding for a UTC offset that this release ignores because no space precedes it.
fn check_unspaced_offset(
    cluster: &Cluster<'_>,
    subject: &Subject,
    attr: &Attr<'_>,
) -> Option<Finding> {
    let text = attr.as_str();
    let newest = Date::read(text).ok()?;
    if !newest.has_glued_offset() || cluster.date(text) == Some(newest) {
        return None;
    }

    let sign = text.rfind(['+', '-'])?;
    let place = attr.part(&(sign..text.len()));
    let message = format!(
        "the offset of {} has no effect without a space before it: the time is local time",
        quote_value(text)
    );
    let mut edits = cluster.edits();
    edits.replace(Span::new(place.start(), place.start()), " ".to_owned());
    let finding =
        Finding::new(subject.clone(), place, message).help("write a space before the offset");
    Some(if attr.is_verbatim() {
        finding.fix(Fix::new(
            Safety::Unsafe,
            "write a space before the offset",
            edits,
        ))
    } else {
        finding
    })
}

fn check_misparsed_date(subject: Subject, attr: &Attr<'_>, date: WrittenDate) -> Option<Finding> {
    let value = quote_value(attr.as_str());
    let message = if !date.has_day() {
        format!("{value} has no date: it means this time on the current day")
    } else if !date.is_plain() {
        format!("{value} is read as `{date}`")
    } else {
        return None;
    };
    Some(
        Finding::new(subject, attr.span(), message).help(
            "write the date as `2026-01-31`, or with time and zone as `2026-01-31T20:00:00Z`",
        ),
    )
}
