//! `start-retried-forever`: the cluster retries a failed start on the same node forever

use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::ResolvedPrimitive;
use cib_model::value::{Integer, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "start-retried-forever",
    area: Area::ClusterOptions,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The cluster retries a failed start on the same node forever",
    why: "By default, the cluster moves a resource that fails to start to another node. With \
          `start-failure-is-fatal=\"false\"`, it retries on the same node until the number of \
          failures reaches `migration-threshold`. The default of that is INFINITY: the resource \
          never moves, although another node could run it.",
    remedy: "Set `migration-threshold`, for all resources in `rsc_defaults`, or remove \
          `start-failure-is-fatal`.",
    references: &[references::CLUSTER_OPTIONS, references::RESOURCES],
    bad: &[Example::new(
        "A resource without `migration-threshold`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-fatal" name="start-failure-is-fatal" value="«false»"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"></primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A resource with `migration-threshold`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-fatal" name="start-failure-is-fatal" value="false"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-meta">
        <nvpair id="db-threshold" name="migration-threshold" value="3"/>
      </meta_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(setting) = cluster.switched_off("start-failure-is-fatal") else {
        return;
    };

    let is_unlimited = |primitive: &&ResolvedPrimitive<'_>| {
        let threshold = cluster.meta(primitive, "migration-threshold");
        primitive.class() != "stonith"
            && threshold
                .is_none_or(|it| !it.conditional && allows_unlimited_failures(it.value.as_str()))
    };
    let unlimited: Vec<_> = cluster.primitives().iter().filter(is_unlimited).collect();
    let Some((first, others)) = unlimited.split_first() else {
        return;
    };

    let more = match others.len() {
        0 => " has".to_owned(),
        1 => " and one other resource have".to_owned(),
        count => format!(" and {count} other resources have"),
    };
    let message = format!(
        "{}{more} an unlimited `migration-threshold`: with `start-failure-is-fatal=false`, a failed start is \
         retried on the same node forever",
        quote_value(first.id())
    );
    let place = first.primitive.id.as_ref().map(cib_model::cib::Attr::span);
    let mut finding = Finding::for_option(&setting, message).affects_all(
        "primitive",
        unlimited.iter().map(|primitive| primitive.id()),
    );
    // A threshold that is already set may override the defaults.
    finding = if cluster.meta(first, "migration-threshold").is_some() {
        finding.help("set `migration-threshold` to a finite number above 0, such as 3")
    } else {
        finding
            .help("set a limit such as `migration-threshold=3` in the resource defaults")
            .change(Change::set(
                ChangeTarget::ResourceDefaults,
                "migration-threshold",
                "3",
            ))
    };
    if let Some(place) = place {
        finding = finding.related(place, "no limit on failures");
    }
    cx.report(finding);
}

/// Returns whether a `migration-threshold` allows any number of failures.
fn allows_unlimited_failures(threshold: &str) -> bool {
    const INFINITY: i64 = 1_000_000;
    Integer::read(threshold).is_ok_and(|number| number == 0 || number >= INFINITY)
}
