//! `operation-misspelt`: a misspelt operation

use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::text::{quote_value, suggest};
use cib_model::{Cluster, facts};

use crate::finding::describe_replacement;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-misspelt",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The name of an operation is misspelt",
    why: "Pacemaker accepts any name, because agents may have custom actions. A misspelt name is \
          an action that the agent does not have. With `monitr`, the resource is not monitored, or \
          fails again and again because its agent does not know the action. With a misspelt \
          `start`, the start uses the defaults instead of the configured timeout. Names are \
          case-sensitive: `Monitor` is another action.",
    remedy: "Correct the name. `cib-lint --fix --unsafe-fixes` writes the name that was probably meant.",
    references: &[references::OPERATIONS],
    bad: &[
        Example::new(
            "A missing letter",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="«monitr»" interval="10s"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "Two swapped letters",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-start" name="«strat»" interval="0" timeout="300s"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Valid names",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-start" name="start" interval="0"/>
      <op id="db-monitor" name="monitor" interval="10s"/>
      <op id="db-reload" name="reload-agent" interval="0"/>
    </operations>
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
    cx.report_operations(finding);
}

fn finding<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
) -> Option<Finding> {
    let name = operation.name.as_ref()?;
    // Old agents use a single `migrate` action for both directions.
    if facts::action(name.as_str()).is_some() || name.as_str() == "migrate" {
        return None;
    }

    let known = facts::actions().iter().map(|action| action.name);
    let meant = suggest(name.as_str(), known)?;
    let consequence = if meant == "monitor" && cluster.recurring_monitor(primitive).is_none() {
        "the resource is not monitored".to_owned()
    } else {
        format!("its settings do not apply to `{meant}`")
    };
    let message = format!(
        "{} has an unknown operation {}: {consequence}",
        quote_value(primitive.id()),
        quote_value(name.as_str()),
    );
    let mut edits = cluster.edits();
    edits.set(name, meant);
    Some(
        Finding::for_operation(operation, name.span(), message)
            .help(format!("did you mean `{meant}`?"))
            .fix(Fix::new(
                Safety::Unsafe,
                describe_replacement(name.as_str(), meant),
                edits,
            )),
    )
}
