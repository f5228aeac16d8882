//! `failure-timeout-with-block`: a failure timeout without effect, because failures block the resource

use cib_model::cib::Attr;
use cib_model::value::{Duration, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "failure-timeout-with-block",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`failure-timeout` has no effect because a failure blocks the resource",
    why: "After a failed operation with `on-fail=block`, Pacemaker ignores the `failure-timeout` \
          of the resource. The failure never expires, and Pacemaker neither stops nor starts the \
          resource until an administrator cleans up the failure.",
    remedy: "Remove `failure-timeout`, or choose another `on-fail`.",
    references: &[references::OPERATIONS, references::RESOURCES],
    bad: &[Example::new(
        "A failed monitor blocks the resource",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="failure-timeout" value="«60s»"/>
    </meta_attributes>
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" on-fail="block"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A failed monitor restarts the resource",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="failure-timeout" value="60s"/>
    </meta_attributes>
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" on-fail="restart"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut findings = Vec::new();
    for resource in cluster.primitives() {
        let Some(setting) = cluster.meta(resource, "failure-timeout") else {
            continue;
        };

        let timeout = Duration::read(setting.value.as_str());
        if setting.conditional || !timeout.is_ok_and(|timeout| timeout > Duration::ZERO) {
            continue;
        }
        let Some(blocking) = cluster.blocking_operation(resource) else {
            continue;
        };

        let name = blocking.name.as_ref().map_or("", Attr::as_str);
        let message = format!(
            "`failure-timeout` of {} has no effect: a failed {} blocks the resource",
            quote_value(resource.id()),
            quote_value(name)
        );
        let subject = Subject::new("primitive", resource.id());
        let mut finding = Finding::new(subject, setting.value.span(), message)
            .help("remove `failure-timeout`, or choose another `on-fail`");
        if let Some(on_fail) = &blocking.on_fail {
            finding = finding.related(on_fail.span(), "blocks the resource");
        }
        findings.push(finding);
    }
    cx.report_once_per_value(findings);
}
