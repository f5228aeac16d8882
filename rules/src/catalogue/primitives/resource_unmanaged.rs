//! `resource-unmanaged`: a resource that Pacemaker does not manage

use cib_model::Cluster;
use cib_model::cib::Scope;
use cib_model::cluster::ClusterNode;
use cib_model::value::{Boolean, Scalar as _};

use crate::finding::{Finding, Subject, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resource-unmanaged",
    area: Area::Primitives,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource is unmanaged or in maintenance mode",
    why: "With `is-managed=\"false\"`, Pacemaker neither starts nor stops the resource; with \
          `maintenance=\"true\"`, it does not monitor it either. If the node fails, the resource \
          does not start on another node; if the node stops, the resource keeps running. Both \
          settings are meant for maintenance work, and stay until an administrator removes them.",
    remedy: "Remove the meta-attribute when the work is done (`pcs resource manage`, `crm resource \
             manage`).",
    references: &[references::RESOURCES],
    bad: &[
        Example::new(
            "An unmanaged resource",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="is-managed" value="«false»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "A resource in maintenance mode",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="maintenance" value="«yes»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A managed resource",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="is-managed" value="true"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::NodeUnfenced)
};

fn check(cx: &mut Context<'_>) {
    for (name, wrong, state, actions) in [
        ("is-managed", false, "unmanaged", "start or stop"),
        (
            "maintenance",
            true,
            "in maintenance mode",
            "monitor, start or stop",
        ),
    ] {
        let reads = |value: &str| Boolean::read(value) == Ok(wrong);
        for (holder, setting) in cx
            .cluster
            .effective_metas_where(name, |_, value| reads(value))
        {
            let scope = describe_scope(holder);
            let value = quote_value(setting.value.as_str());
            let message = match holder {
                Scope::RscDefaults => format!(
                    "resources are {state} by default (`{name}` is {value}): Pacemaker will not {actions} them"
                ),
                _ => format!(
                    "{scope} is {state} (`{name}` is {value}): Pacemaker will not {actions} it"
                ),
            };
            let subject = Subject::new(holder.tag(), holder.id());

            let mut finding = Finding::new(subject, setting.value.span(), message)
                .help(format!(
                    "remove `{name}` from {scope} when maintenance is finished"
                ))
                .fix_by_removing(cx.cluster, setting.pair, Safety::Manual);
            for guest in guest_nodes_in(cx.cluster, holder.id()) {
                finding = finding.related(guest.span, "Pacemaker does not fence this guest node");
            }

            if finding.related.is_empty() {
                finding = finding.not_core();
            }
            cx.report(finding);
        }
    }
}

/// Returns the guest nodes whose machines are in a resource. Pacemaker fences them by stopping the machine.
fn guest_nodes_in<'c>(cluster: &'c Cluster<'c>, id: &str) -> Vec<&'c ClusterNode<'c>> {
    let Some(resource) = cluster.resource(id) else {
        return Vec::new();
    };
    let mut guests = Vec::new();
    for machine in cluster.primitives_within(resource) {
        if let Some(name) = cluster.meta_of(machine, "remote-node") {
            guests.extend(cluster.node(name.value.as_str()));
        }
    }
    guests
}
