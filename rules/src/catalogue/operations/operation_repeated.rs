//! `operation-repeated`: operations that Pacemaker cannot distinguish

use cib_model::Span;
use cib_model::change::Change;
use cib_model::cib::{Attr, Operation};
use cib_model::cluster::ResolvedPrimitive;
use cib_model::internal::SortedGroups;
use cib_model::value::Duration;
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-repeated",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource has several operations with the same name and interval",
    why: "Pacemaker identifies the operations of a resource only by name and interval, not by role or timeout, \
          and even if they are disabled; `60s` and `1min` are the same interval. If recurring operations share \
          both, it ignores all of them: the resource is not monitored, and only `crm_verify` reports it. \
          Therefore, the monitors for the roles of a promotable clone need different intervals. Of operations \
          without an interval, the first one applies.",
    remedy: "Give each operation its own interval, such as `10s` and `11s`, or remove the extra ones.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "Monitors for two roles with the same interval",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-monitor-p" name="monitor" interval="10s" role="Promoted"/>
        <op id="db-monitor-u" name="monitor" interval="«10s»" role="Unpromoted"/>
      </operations>
    </primitive>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "Different intervals",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s"/>
      <op id="db-deep" name="monitor" interval="60s" timeout="60s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // Primitives share the operations of their template, so report each operation only once.
    let mut reported = HashSet::new();
    for primitive in cluster.primitives() {
        let operations = cluster.operations(primitive);
        let mut groups = SortedGroups::default();
        for operation in operations
            .into_iter()
            .filter(|it| has_name_and_valid_interval(it))
        {
            let key = (operation.period(), operation.action());
            groups.push(key, operation);
        }

        for ((interval, action), group) in groups {
            let (Some(last), [first, _, ..]) = (group.last(), group.as_slice()) else {
                continue;
            };

            if reported.insert(std::ptr::from_ref(*last)) {
                let finding = finding(primitive, interval, action, group.len(), first, last);
                let others = group.iter().filter(|it| !std::ptr::eq(**it, *last));
                cx.report(others.fold(finding, |finding, other| {
                    finding.related(
                        interval_span(other),
                        format!("{} has the same name and interval", quote_value(other.id())),
                    )
                }));
            }
        }
    }
}

/// Returns whether the operation has a name and a valid interval. Another rule reports invalid intervals.
fn has_name_and_valid_interval(operation: &Operation<'_>) -> bool {
    let interval = operation.interval.as_ref();
    !operation.action().is_empty() && interval.is_none_or(|interval| interval.get().is_ok())
}

fn finding(
    primitive: &ResolvedPrimitive<'_>,
    interval: Duration,
    action: &str,
    count: usize,
    first: &Operation<'_>,
    last: &Operation<'_>,
) -> Finding {
    let id = quote_value(primitive.id());
    let (count, all) = match count {
        2 => ("two".to_owned(), "both"),
        _ => (count.to_string(), "all of them"),
    };
    if interval == Duration::ZERO {
        let message = format!(
            "{id} has {count} {} operations with no interval: only {} is used",
            quote_value(action),
            quote_value(first.id())
        );
        return Finding::for_operation(last, interval_span(last), message)
            .severity(Severity::Info)
            .help(format!(
                "keep only one {} operation on {id}",
                quote_value(action)
            ));
    }

    let message = format!(
        "{id} has {count} {} operations with the same {interval} interval: Pacemaker ignores {all}",
        quote_value(action)
    );
    let longer = interval.plus(Duration::from_seconds(1)).to_string();
    Finding::for_operation(last, interval_span(last), message)
        .help(format!(
            "give each {} operation on {id} a different interval",
            quote_value(action)
        ))
        .fix_by(Change::operation(first, "interval", longer))
}

fn interval_span(operation: &Operation<'_>) -> Span {
    let interval = operation.interval.as_ref();
    interval.map_or(operation.place.tag, Attr::span)
}
