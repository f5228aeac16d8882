//! `two-primaries-under-local-filesystem`: DRBD is promoted on two nodes under a single-node file system

use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "two-primaries-under-local-filesystem",
    area: Area::Clones,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "DRBD is promoted on two nodes, but its file system works on one only",
    why: "With two primaries, both nodes can write to the device. A file system such as ext4 or xfs needs only one, so the second \
          primary has no use, but it removes the protection: a mount by mistake on the second node, or a broken \
          connection, gives two versions of the data. The same applies to any other resource that runs once, unless it migrates \
          live.",
    remedy: "Set `promoted-max` to 1.",
    references: &[references::DRBD_AGENT, references::CLONES],
    bad: &[Example::new(
        "xfs on a device with two primaries",
        r#"<configuration>
  <resources>
    <clone id="drbds">
      <meta_attributes id="drbds-meta">
        <nvpair id="drbds-promotable" name="promotable" value="true"/>
        <nvpair id="drbds-max" name="promoted-max" value="«2»"/>
      </meta_attributes>
      <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="drbd-parameters">
          <nvpair id="drbd-resource" name="drbd_resource" value="data"/>
        </instance_attributes>
      </primitive>
    </clone>
    <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="files-parameters">
        <nvpair id="files-device" name="device" value="/dev/drbd0"/>
        <nvpair id="files-directory" name="directory" value="/srv"/>
        <nvpair id="files-type" name="fstype" value="xfs"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "One primary",
        r#"<configuration>
  <resources>
    <clone id="drbds">
      <meta_attributes id="drbds-meta">
        <nvpair id="drbds-promotable" name="promotable" value="true"/>
        <nvpair id="drbds-max" name="promoted-max" value="1"/>
      </meta_attributes>
      <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="drbd-parameters">
          <nvpair id="drbd-resource" name="drbd_resource" value="data"/>
        </instance_attributes>
      </primitive>
    </clone>
    <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="files-parameters">
        <nvpair id="files-device" name="device" value="/dev/drbd0"/>
        <nvpair id="files-directory" name="directory" value="/srv"/>
        <nvpair id="files-type" name="fstype" value="xfs"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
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
    let needs = cx.needs();
    if !needs.iter().any(|need| need.is_promoted) {
        return;
    }

    // A clone or a live migration needs both primaries.
    let mut with_reason = HashSet::default();
    for pair in cx
        .colocations()
        .filter(|it| cluster.several_promoted(it.primary.resource).is_some())
    {
        let mut within = cluster
            .primitives_within(pair.dependent.resource)
            .into_iter();
        let migrates = |member| {
            cluster
                .resolved(member)
                .is_some_and(|it| cluster.allows_migration(it))
        };
        if cluster.outermost(pair.dependent.resource).is_clone() || within.any(migrates) {
            with_reason.insert(cluster.outermost(pair.primary.resource).number());
        }
    }

    let mut reported = HashSet::default();
    for need in needs.iter().filter(|need| need.is_promoted) {
        let clone = cluster.outermost(need.provider);
        let (Some(several), Some(user)) = (
            cluster.several_promoted(&clone),
            cluster.resolved(need.dependent),
        ) else {
            continue;
        };

        let runs_once = || {
            !with_reason.contains(&clone.number())
                && !cluster.outermost(need.dependent).is_clone()
                && !cluster.allows_migration(user)
        };
        let (what, span) = match cluster.local_filesystem(user) {
            Some(kind) => (kind.value.as_str(), kind.value.span()),
            None if runs_once() => (user.id(), user.span()),
            None => continue,
        };
        if !reported.insert(clone.id()) {
            continue;
        }

        let message = format!(
            "{} is promoted on {} nodes, but {} on it is for one node: the second primary puts the data at risk",
            quote_value(clone.id()),
            several.value.as_str(),
            quote_value(what)
        );
        cx.report(
            Finding::for_resource(&clone, several.value.span(), message)
                .related(span, "for one node at a time")
                .help(format!("set `{}` to 1", several.name))
                .fix_by_setting(cluster, &several, "1"),
        );
    }
}
