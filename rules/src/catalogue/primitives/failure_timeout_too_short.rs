//! `failure-timeout-too-short`: failures that expire before Pacemaker reacts to them

use std::cell::LazyCell;

use cib_model::cib::Attr;
use cib_model::value::{Duration, Integer, Scalar as _};
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "failure-timeout-too-short",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`failure-timeout` does not exceed the longest operation timeout",
    why: "Pacemaker evaluates failures at the end of a transition, and a transition can last as \
          long as its longest operation. A failure that expires earlier has no effect: \
          `migration-threshold` is never reached, and the resource fails on the same node again \
          and again. This is reported only for a `migration-threshold` above 1.",
    remedy: "Set `failure-timeout` to more than the longest operation timeout in the cluster.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "Shorter than the timeout of a start",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-meta">
        <nvpair id="db-meta-1" name="failure-timeout" value="«60s»"/>
        <nvpair id="db-meta-2" name="migration-threshold" value="3"/>
      </meta_attributes>
      <operations>
        <op id="db-start" name="start" interval="0" timeout="300s"/>
      </operations>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A failure blocks the resource",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="30s" timeout="5min" on-fail="block"/>
    </operations>
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="failure-timeout" value="60s"/>
      <nvpair id="db-meta-2" name="migration-threshold" value="3"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let longest_of_all = LazyCell::new(|| cluster.longest_timeout());
    let mut reported = HashSet::new();
    for resource in cluster.primitives() {
        let Some(setting) = cluster.meta(resource, "failure-timeout") else {
            continue;
        };
        let Ok(timeout) = Duration::read(setting.value.as_str()) else {
            continue;
        };

        let (longest, operation) = *longest_of_all;
        if timeout == Duration::ZERO || timeout > longest || resource.class() == "stonith" {
            continue;
        }
        // If a failure blocks the resource, the timeout has no effect.
        if cluster.blocking_operation(resource).is_some() {
            continue;
        }

        // Only a threshold above 1 needs failures to add up. Guides for SAP and SQL Server use short timeouts without one.
        let threshold = cluster.meta(resource, "migration-threshold");
        let threshold = threshold.and_then(|it| Integer::read(it.value.as_str()).ok());
        if threshold.is_none_or(|failures| failures <= 1) {
            continue;
        }
        // Many resources may inherit the same setting, so report it once.
        if !reported.insert(std::ptr::from_ref(setting.pair)) {
            continue;
        }

        let whose = match operation.and_then(|operation| operation.id.as_ref()) {
            Some(id) => format!("{} may take {longest}", quote_value(id.as_str())),
            None => format!("an operation may take {longest}"),
        };
        let message = format!(
            "failures of {} can expire before Pacemaker reacts to them: they expire after {timeout}, and {whose}",
            quote_value(resource.id())
        );
        let subject = Subject::new("primitive", resource.id());
        let mut finding = Finding::new(subject, setting.value.span(), message)
            .help(format!("set `failure-timeout` to more than {longest}"))
            .fix_by_setting(cluster, &setting, &longest.plus(longest).to_string());
        if let Some(timeout) = operation.and_then(|operation| operation.timeout.as_ref()) {
            finding = finding.related(Attr::span(timeout), "the longest timeout");
        }
        cx.report(finding);
    }
}
