//! `local-filesystem-cloned`: a clone contains a file system that only one node may mount

use cib_model::cluster::ResolvedPrimitive;
use cib_model::value::{Boolean, Scalar as _};

use crate::assumptions::lower_for_copy;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "local-filesystem-cloned",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A file system that works on one node only is in a clone",
    why: "A clone mounts the file system on several nodes. ext4, xfs and similar types would lose data, so the agent \
          `Filesystem` refuses to start them in a clone.",
    remedy: "Take the resource out of the clone, or use a cluster file system such as GFS2. If each node has a disk of its \
             own under this name, set `force_clones=true`.",
    references: &[references::RESOURCE_AGENTS, references::CLONES],
    bad: &[Example::new(
        "xfs on all nodes",
        r#"<resources>
  <clone id="all-data">
    <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="data-parameters">
        <nvpair id="data-device" name="device" value="/dev/vg/data"/>
        <nvpair id="data-directory" name="directory" value="/srv"/>
        <nvpair id="data-type" name="fstype" value="«xfs»"/>
      </instance_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "A cluster file system",
        r#"<resources>
  <clone id="all-data">
    <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="data-parameters">
        <nvpair id="data-device" name="device" value="/dev/vg/data"/>
        <nvpair id="data-directory" name="directory" value="/srv"/>
        <nvpair id="data-type" name="fstype" value="gfs2"/>
      </instance_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for resource in cluster.resources() {
        let clone = cluster.outermost(resource);
        let Some(primitive) = cluster.resolved(resource).filter(|_| clone.is_clone()) else {
            continue;
        };
        let Some(kind) = cluster.local_filesystem(primitive) else {
            continue;
        };
        if may_force_clones(primitive) {
            continue;
        }

        let message = format!(
            "{} cannot start: {} is for one node at a time, and the clone {} mounts it on several",
            quote_value(resource.id()),
            quote_value(kind.value.as_str()),
            quote_value(clone.id())
        );
        let finding = Finding::for_resource(resource, kind.value.span(), message)
            .help("take the resource out of the clone, or use a cluster file system");
        cx.report(lower_for_copy(finding, primitive, RULE.severity));
    }
}

/// Returns whether `force_clones` may be enabled, which makes the agent mount the file system anyway.
fn may_force_clones(primitive: &ResolvedPrimitive<'_>) -> bool {
    let force = primitive.parameter("force_clones");
    force.is_some_and(|it| it.conditional || Boolean::read(it.value.as_str()) != Ok(false))
}
