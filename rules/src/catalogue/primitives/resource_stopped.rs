//! `resource-stopped`: a resource that is set to stay stopped

use cib_model::cib::Scope;
use cib_model::cluster::ClusterResource;
use cib_model::value::{Role, Scalar as _};

use crate::finding::{Finding, Subject, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resource-stopped",
    area: Area::Primitives,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource is set to stay stopped",
    why: "With `target-role=\"Stopped\"`, Pacemaker does not run a resource on any node. Tools set \
          this when an administrator stops the resource. It stays until an administrator starts \
          the resource again.",
    remedy: "Start the resource (`crm_resource --meta --resource ID --delete-parameter \
             target-role`, `pcs resource enable`, `crm resource start`), or remove it if it is not \
             needed.",
    references: &[references::RESOURCES],
    bad: &[
        Example::new(
            "A stopped resource",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="target-role" value="«Stopped»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "All resources are stopped by default",
            r#"<configuration>
  <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  <rsc_defaults><meta_attributes id="defaults"><nvpair id="defaults-1" name="target-role" value="«Stopped»"/></meta_attributes></rsc_defaults>
</configuration>
"#,
        ),
    ],
    good: &[Example::new(
        "A started resource",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="target-role" value="Started"/>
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
    let holds = |of: &ClusterResource<'_>, value: &str| {
        let primitive = cluster.resolved(of);
        let is_device = primitive.is_some_and(|primitive| primitive.class() == "stonith");
        !is_device && Role::read(value) == Ok(Role::Stopped)
    };

    for (holder, setting) in cluster.effective_metas_where("target-role", holds) {
        let name = describe_scope(holder);
        let (message, help) = match holder {
            Scope::RscDefaults => (
                "resources are disabled by default: `target-role` is `Stopped` in the resource defaults".to_owned(),
                "remove `target-role` from `rsc_defaults` to let resources start".to_owned(),
            ),
            _ => (
                format!("{name} is disabled: its `target-role` is `Stopped`"),
                format!("remove `target-role` to start {name}, or remove the resource if you no longer need it"),
            ),
        };
        let subject = Subject::new(holder.tag(), holder.id());
        cx.report(
            Finding::new(subject, setting.value.span(), message)
                .help(help)
                .fix_by_removing(cluster, setting.pair, Safety::Manual),
        );
    }
}
