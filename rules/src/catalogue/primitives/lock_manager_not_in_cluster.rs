//! `lock-manager-not-in-cluster`: shared storage needs a lock manager that no resource runs

use cib_model::Cluster;
use cib_model::cib::{Attr, Setting};
use cib_model::cluster::ResolvedPrimitive;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "lock-manager-not-in-cluster",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Shared storage needs a lock manager that no resource runs",
    why: "GFS2 needs the distributed lock manager (DLM), and a volume group with `vg_access_mode=lvmlockd` needs the lock daemon \
          of LVM. Without it, the resource does not start. If systemd runs it outside the cluster, Pacemaker neither waits for \
          it nor notices when it ends, and systemd can stop it while the storage is still in use.",
    remedy: "Add a clone of `ocf:pacemaker:controld` (DLM), and one of `ocf:heartbeat:lvmlockd` for volume groups. Let the \
             storage start after them.",
    references: &[references::RESOURCE_AGENTS],
    bad: &[Example::new(
        "GFS2 without DLM",
        r#"<resources>
  <clone id="all-data">
    <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="data-parameters">
        <nvpair id="data-device" name="device" value="/dev/vg/data"/>
        <nvpair id="data-directory" name="directory" value="/srv"/>
        <nvpair id="data-type" name="fstype" value="«gfs2»"/>
      </instance_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "The cluster runs DLM",
        r#"<configuration>
  <resources>
    <clone id="locks">
      <meta_attributes id="locks-meta">
        <nvpair id="locks-interleave" name="interleave" value="true"/>
      </meta_attributes>
      <primitive id="dlm" class="ocf" provider="pacemaker" type="controld"/>
    </clone>
    <clone id="all-data">
      <meta_attributes id="all-data-meta">
        <nvpair id="all-data-interleave" name="interleave" value="true"/>
      </meta_attributes>
      <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="data-parameters">
          <nvpair id="data-device" name="device" value="/dev/vg/data"/>
          <nvpair id="data-directory" name="directory" value="/srv"/>
          <nvpair id="data-type" name="fstype" value="gfs2"/>
        </instance_attributes>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_order id="locks-first" first="locks" then="all-data"/>
    <rsc_colocation id="with-locks" rsc="all-data" with-rsc="locks" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

/// A lock manager, which coordinates the writes of several nodes to shared storage.
struct LockManager {
    name: &'static str,
    agent: &'static str,
    /// Substrings that identify the agents and services that run this lock manager.
    name_parts: &'static [&'static str],
}

static DLM: LockManager = LockManager {
    name: "the distributed lock manager (DLM)",
    agent: "ocf:pacemaker:controld",
    name_parts: &["controld", "dlm"],
};

static LVMLOCKD: LockManager = LockManager {
    name: "the lock daemon of LVM",
    agent: "ocf:heartbeat:lvmlockd",
    name_parts: &["lvmlock"],
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // The init script of cman starts DLM before Pacemaker.
    let stack = cluster.option("cluster-infrastructure");
    if stack.is_some_and(|it| it.value.as_str() == "cman") {
        return;
    }

    for manager in [&DLM, &LVMLOCKD] {
        let users = cluster.resources().iter().filter_map(|resource| {
            let (needed, reason) = required_lock_manager(cluster.resolved(resource)?)?;
            std::ptr::eq(needed, manager).then_some((resource, reason))
        });
        // Report one finding for each missing lock manager, however many resources need it.
        let mut users = users.collect::<Vec<_>>().into_iter();
        let Some((first, reason)) = users
            .next()
            .filter(|_| !runs_lock_manager(cluster, manager))
        else {
            continue;
        };

        let message = format!(
            "{} needs {}, and no resource runs that",
            quote_value(first.id()),
            manager.name
        );

        let mut finding = Finding::for_resource(first, reason.value.span(), message);
        for (_, reason) in users {
            finding = finding.related(reason.value.span(), "needs it too");
        }

        cx.report(finding.help(format!(
            "add a clone of `{}`, and start the storage after it",
            manager.agent
        )));
    }
}

fn runs_lock_manager(cluster: &Cluster<'_>, manager: &LockManager) -> bool {
    cluster.primitives().iter().any(|primitive| {
        let kind = primitive.agent().map(Attr::as_str);
        let mut names = [Some(primitive.class()), primitive.provider(), kind].into_iter();
        let is_known = |name: &str| manager.name_parts.iter().any(|part| name.contains(part));
        names.any(|name| name.is_some_and(is_known))
    })
}

/// Returns the lock manager that a resource needs, and the parameter that causes this.
fn required_lock_manager<'c>(
    primitive: &ResolvedPrimitive<'c>,
) -> Option<(&'static LockManager, Setting<'c>)> {
    let is = |name, value| {
        let setting = primitive.parameter(name)?;
        (!setting.conditional && setting.value.as_str() == value).then_some(setting)
    };
    if primitive.is_agent("ocf", Some("heartbeat"), "Filesystem") {
        let options = primitive.parameter("options");
        // With `lock_nolock`, GFS2 runs on a single node without DLM.
        let is_single_node = options.is_some_and(|it| it.value.as_str().contains("lock_nolock"));
        return Some((&DLM, is("fstype", "gfs2").filter(|_| !is_single_node)?));
    }
    if primitive.is_agent("ocf", Some("heartbeat"), "LVM-activate") {
        return Some((&LVMLOCKD, is("vg_access_mode", "lvmlockd")?));
    }
    None
}
