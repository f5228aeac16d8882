//! `custom-operation-unheeded`: a custom recurring operation whose failures are ignored

use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::text::{quote_value, suggest};
use cib_model::value::Duration;
use cib_model::{Cluster, Version, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "custom-operation-unheeded",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Pacemaker ignores the failures of a custom recurring operation",
    why: "An agent may have custom actions, and Pacemaker can run them at an interval. Pacemaker \
          3.0 and later ignore their failures: only a failed `monitor` leads to a recovery.",
    remedy: "Use a second `monitor` with another interval, and set `OCF_CHECK_LEVEL` to tell the \
             agent what to check.",
    references: &[references::OPERATIONS, references::CHANGE_LOG],
    bad: &[Example::new(
        "A custom check",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-replication" name="«check_replication»" interval="30s"/>
    </operations>
  </primitive>
</resources>
"#,
    )
    .for_pacemaker(Version::new(3, 0, 0))],
    good: &[Example::new(
        "A second monitor",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s"/>
      <op id="db-replication" name="monitor" interval="30s">
        <instance_attributes id="db-replication-params">
          <nvpair id="db-replication-level" name="OCF_CHECK_LEVEL" value="10"/>
        </instance_attributes>
      </op>
    </operations>
  </primitive>
</resources>
"#,
    )
    .for_pacemaker(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if cx.cluster.version >= Version::new(3, 0, 0) {
        cx.report_operations(finding);
    }
}

fn finding<'c>(
    _: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
) -> Option<Finding> {
    let name = operation.name.as_ref()?;
    let known = facts::actions().iter().map(|action| action.name);
    // Another rule reports an action that the agent does not have.
    let agent = primitive.known_agent();
    let is_missing = agent.is_some_and(|agent| !agent.can(name.as_str()));
    if is_missing || operation.period() == Duration::ZERO || suggest(name.as_str(), known).is_some()
    {
        return None;
    }

    let message = format!(
        "failures of the operation {} of {} are ignored in Pacemaker 3.0 and later",
        quote_value(name.as_str()),
        quote_value(primitive.id())
    );
    Some(
        Finding::for_operation(operation, name.span(), message)
            .help("use a second `monitor` with another interval instead"),
    )
}
