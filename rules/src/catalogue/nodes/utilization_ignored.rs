//! `utilization-ignored`: utilization that Pacemaker ignores

use cib_model::cib::{ScopedSet, SetKind};
use cib_model::text::{quote_value, truncated_list};

use crate::prelude::*;
use crate::shared::capacity::excessive_demands;

pub(crate) const RULE: Rule = Rule {
    id: "utilization-ignored",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Pacemaker ignores utilization: `placement-strategy` is `default`",
    why: "With `placement-strategy=default`, Pacemaker ignores `<utilization>`: it distributes \
          resources by their number, and can overload a node. Some agents, such as VirtualDomain, \
          write utilization themselves.",
    remedy: "Remove the utilization, or set `placement-strategy` to `balanced`, `utilization` or `minimal`. Give \
          the nodes their capacities first: Pacemaker then stops each resource that fits on no node.",
    references: &[references::UTILIZATION, references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "No `placement-strategy`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      <«utilization» id="db-utilization">
        <nvpair id="db-memory" name="memory" value="4096"/>
      </utilization>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "No utilization",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
</configuration>
"#,
    )],
    check,
};

/// The maximum number of resources that the help names.
const MAX_NAMED: usize = 5;

fn check(cx: &mut Context<'_>) {
    // Another rule reports an invalid strategy.
    if cx.cluster.counts_utilization() != Some(false)
        || cx
            .cluster
            .has_invalid_or_misspelled_option("placement-strategy")
    {
        return;
    }

    // Skip sets whose values are all masked: such a file does not reveal whether the nodes have utilization.
    let is_known = |held: &ScopedSet<'_>| {
        let mut values = held.set.pairs.iter().map(|pair| &pair.value);
        values.any(|value| value.as_ref().is_none_or(|it| it.as_str() != "****"))
    };
    let held = cx.cluster.scoped_sets();
    let all: Vec<ScopedSet<'_>> = held
        .into_iter()
        .filter(|held| held.kind == SetKind::Utilization && is_known(held))
        .collect();
    let Some(first) = all.first() else {
        return;
    };

    let sets = match all.len() {
        1 => "a utilization set is".to_owned(),
        number => format!("{number} utilization sets are"),
    };
    let message = format!("{sets} ignored because `placement-strategy` is `default`");
    // There is no command: any strategy can move resources, and stops those that do not fit.
    let excessive = excessive_demands(cx.cluster);
    let mut names: Vec<_> = excessive
        .iter()
        .map(|it| quote_value(it.resource.id()))
        .collect();
    names.dedup();
    let advice = if names.is_empty() {
        "remove the utilization settings, or set `placement-strategy` (resources may then move, or stop if no node has room)".to_owned()
    } else {
        format!(
            "remove the utilization settings, or fix the node capacities before you set `placement-strategy`; otherwise {} will stop",
            truncated_list(names.into_iter(), MAX_NAMED)
        )
    };
    let mut finding = Finding::for_nvset(*first, first.set.place.tag, message)
        .help(advice)
        .affects(
            all.iter()
                .map(|held| Subject::new(held.holder.tag(), held.holder.id())),
        );
    if let Some(strategy) = cx.cluster.option("placement-strategy") {
        finding = finding.related(strategy.value.span(), "this strategy ignores utilization");
    }
    cx.report(finding);
}
