//! `shared-storage-without-fencing`: shared storage is configured, but fencing is disabled

use cib_model::cib::Attr;
use cib_model::cluster::{ResolvedPrimitive, SharedStorage};
use cib_model::value::{Boolean, Scalar as _};
use cib_model::{Cluster, Version};

use crate::prelude::*;
use crate::shared::single_node::is_single_node;

pub(crate) const RULE: Rule = Rule {
    id: "shared-storage-without-fencing",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Shared storage is configured, but fencing is disabled",
    why: "A file system that several nodes mount, its lock manager (DLM) and DRBD with two \
          primaries rely on fencing: a lost node may still write, and the others must not touch \
          the data until it is off. Without fencing, the first split destroys the data. This is \
          why the agent of DLM refuses to start, unless `allow_stonith_disabled` is set.",
    remedy: "Configure a fence device for every node, test it, and enable fencing.",
    references: &[
        references::FENCING,
        "https://manpages.debian.org/dlm_controld.8",
    ],
    bad: &[Example::new(
        "DLM does not start",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <clone id="dlm-clone">
      <primitive id="«dlm»" class="ocf" provider="pacemaker" type="controld"/>
    </clone>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Fencing is enabled",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="dlm" class="ocf" provider="pacemaker" type="controld"/>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_enabled() != Some(false) {
        return;
    }

    // A file system on DLM does not start without it, or is as unsafe as DLM itself.
    let has_dlm = cluster
        .shared_storage()
        .any(|(_, kind)| kind == SharedStorage::LockManager);
    let alone = is_single_node(cx);

    for (primitive, kind) in cluster.shared_storage() {
        // DLM does not start without fencing even on a single node, unless a parameter allows it.
        let is_safe = alone
            && (kind != SharedStorage::LockManager || starts_without_fencing(cluster, primitive));
        if is_safe || (has_dlm && kind == SharedStorage::FileSystem) {
            continue;
        }

        let id = quote_value(primitive.id());
        let message = match kind {
            SharedStorage::LockManager if starts_without_fencing(cluster, primitive) => {
                format!(
                    "lock manager {id} starts even though fencing is disabled: a network split will destroy the data it protects"
                )
            }
            SharedStorage::LockManager => {
                format!("lock manager {id} will not start while fencing is disabled")
            }
            SharedStorage::FileSystem => {
                format!(
                    "{id} can be mounted on several nodes, but fencing is disabled: a network split will destroy the file system"
                )
            }
            SharedStorage::DualPrimary => {
                format!(
                    "{id} is writable on several nodes, but fencing is disabled: a network split will destroy its data"
                )
            }
        };
        let place = primitive.primitive.id.as_ref();
        let place = place.map_or(primitive.primitive.place.tag, Attr::span);
        let mut finding = Finding::new(Subject::new("primitive", primitive.id()), place, message)
            .involves(starts_without_fencing(cluster, primitive).then_some("starts"))
            .enables_fencing(cx.cluster)
            .help("configure a fence device for every node, test it, and enable fencing");
        if let Some(fencing) = cluster.option("fencing-enabled") {
            finding = finding.related(fencing.value.span(), "fencing is disabled");
        }
        cx.report(finding);
    }
}

/// The first release whose `controld` agent refuses to start DLM while fencing is disabled.
const DLM_REQUIRES_FENCING_SINCE: Version = Version::new(1, 1, 11);

fn starts_without_fencing(cluster: &Cluster<'_>, dlm: &ResolvedPrimitive<'_>) -> bool {
    // Pacemaker 3.0.3 and later use the second name.
    let mut told = ["allow_stonith_disabled", "allow_fencing_disabled"].into_iter();
    let is_told = told.any(|name| {
        let told = dlm.parameter(name);
        told.is_some_and(|told| Boolean::read(told.value.as_str()) == Ok(true))
    });
    is_told || cluster.version < DLM_REQUIRES_FENCING_SINCE
}
