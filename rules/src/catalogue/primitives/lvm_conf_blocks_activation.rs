//! `lvm-conf-blocks-activation`: `lvm.conf` does not fit the way in which a volume group is activated

use cib_model::cluster::{VolumeAccess, VolumeGroup, volume_group_of};
use cib_model::host::{LvmConf, Word};
use cib_model::input::{FileId, HostFiles, OnHost};
use cib_model::{Span, Version};

use crate::prelude::*;
use crate::shared::host::drbd_resources;

pub(crate) const RULE: Rule = Rule {
    id: "lvm-conf-blocks-activation",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`lvm.conf` does not fit the way in which a volume group is activated",
    why: "Each way to protect a volume group needs its own LVM settings: `system_id_source` for system ids, \
          `use_lvmlockd` for lvmlockd, `locking_type` for clvmd, and a `volume_list` without the group for tags. In \
          every other mode, a `volume_list` blocks the groups that it leaves out. The resource then fails, often only on \
          the node that takes over.",
    remedy: "Correct `lvm.conf` on all nodes, and rebuild the initramfs, which has a copy of it.",
    references: &[references::LVM_ACTIVATE, references::LVM_CONF],
    bad: &[Example::with_files(
        "The node has no system id",
        CIB,
        &[(
            "lvm.conf",
            r#"global {
  system_id_source = "«none»"
}
"#,
        )],
    )],
    good: &[Example::with_files(
        "The host name is the system id",
        CIB,
        &[(
            "lvm.conf",
            r#"global {
  system_id_source = "uname"
}
"#,
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

const CIB: &str = r#"<resources>
  <primitive id="vg" class="ocf" provider="heartbeat" type="LVM-activate">
    <instance_attributes id="vg-parameters">
      <nvpair id="vg-vgname" name="vgname" value="data"/>
      <nvpair id="vg-vg_access_mode" name="vg_access_mode" value="system_id"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

/// The first Pacemaker release that distributions ship with LVM 2.03, which ignores `locking_type`.
const WITH_LVM_2_03: Version = Version::new(2, 0, 0);

type Conf<'c> = OnHost<'c, LvmConf<'c>>;

/// The location of a mistake, what the resource needs, and the help.
type Mistake = ((FileId, Span), String, String);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let hosts = cx.hosts;
    let mut found = Vec::new();
    for conf in &hosts.lvm {
        found.extend(never_activated(cx, conf));
        for mut group in cluster.volume_groups() {
            // The `LVM` agent also uses a clvmd that the cluster does not manage.
            let is_clustered = hosts
                .lvm_setting(conf, "global", "locking_type")
                .is_some_and(|it| it.1.text() == "3");
            if is_clustered && group.resource.is_agent("ocf", None, "LVM") {
                group.access = VolumeAccess::Clvmd;
            }
            let mistakes = [
                global_settings(cx, conf, &group),
                volume_list(hosts, conf, &group),
            ];

            for (location, problem, help) in mistakes.into_iter().flatten() {
                let name = group.name.value;
                let message = format!(
                    "{} cannot activate {} reliably: {problem}",
                    quote_value(group.resource.id()),
                    quote_value(name.as_str())
                );
                found.push(
                    Finding::on_host(name.as_str(), location, message)
                        .managed_by((group.resource, name.span()))
                        .help(help),
                );
            }
        }
    }
    cx.report_distinct(found);
}

/// Finds the volume groups that are in use, and that neither a resource nor the node activates.
fn never_activated<'c>(cx: &Context<'c>, conf: &'c Conf<'c>) -> Vec<Finding> {
    let cluster = cx.cluster;
    let hosts = cx.hosts;
    let managed = cluster.volume_groups();
    // An agent that cib-lint does not know may activate the group.
    let is_unclear = !cluster.knows_resources()
        || cluster.primitives().iter().any(|primitive| {
            let is_lvm = primitive
                .agent()
                .is_some_and(|it| it.as_str().to_lowercase().contains("lvm"));
            is_lvm
                && !managed
                    .iter()
                    .any(|group| group.resource.id() == primitive.id())
        });
    let mounts = cluster
        .primitives()
        .iter()
        .filter(|it| it.is_agent("ocf", None, "Filesystem") && !is_unclear)
        .filter_map(|it| Some(cluster.literal_parameter(it, "device")?.value.as_str()));
    let drbd = drbd_resources(cx)
        .into_iter()
        .filter(|it| it.1.is_some() && !is_unclear)
        .flat_map(|it| it.0.section.volumes());
    let local = hosts
        .mounts
        .iter()
        .filter(|it| it.host == conf.host && it.is_automatic() && !managed.is_empty());
    let devices = mounts
        .chain(drbd.filter_map(|it| Some(it.disk?.text)))
        .chain(local.map(|it| it.device.text));
    let lists = ["volume_list", "auto_activation_volume_list"]
        .map(|key| hosts.lvm_setting(conf, "activation", key));
    let found = devices.filter_map(|device| {
        let name = volume_group_of(device).filter(|name| !managed.iter().any(|it| it.name.value.as_str() == name))?;
        let may_include = |entry: &Word<'_>| entry.text.starts_with('@') || entry.is_unknown() || entry.text.split('/').next() == Some(&*name);
        let (file, list) = lists.into_iter().flatten().find(|it| !it.1.values.iter().any(may_include))?;
        // The initramfs activates the root file system without regard to the second list.
        let is_local = hosts.mounts.iter().any(|it| it.device.text == device);
        let message = format!("`{}` leaves out the volume group {}, and no resource activates it: it is missing after a boot", list.key.text, quote_value(&name));
        let finding = Finding::on_host(&name, (file, list.key.span), message).help("add the volume group to the list, or add a resource for it");
        (!is_local || list.key.text == "volume_list").then_some(finding)
    });
    found.collect()
}

fn global_settings<'c>(
    cx: &Context<'c>,
    conf: &Conf<'c>,
    group: &VolumeGroup<'_, '_>,
) -> Option<Mistake> {
    // Each setting with its default, and a value that works.
    let needed: &[(&str, &str, &str)] = match group.access {
        VolumeAccess::SystemId => &[("system_id_source", "none", "\"uname\"")],
        VolumeAccess::Lvmlockd if cx.cluster.version < WITH_LVM_2_03 => {
            &[("use_lvmlockd", "0", "1"), ("locking_type", "1", "1")]
        }
        VolumeAccess::Lvmlockd => &[("use_lvmlockd", "0", "1")],
        VolumeAccess::Clvmd => &[
            ("locking_type", "1", "3"),
            ("use_lvmetad", "0", "0"),
            ("use_lvmlockd", "0", "0"),
        ],
        _ if group.resource.is_agent("ocf", None, "LVM") => &[("use_lvmetad", "0", "0")],
        _ => &[],
    };
    needed.iter().find_map(|&(key, default, wanted)| {
        let (value, location) = match cx.hosts.lvm_setting(conf, "global", key) {
            Some((file, setting)) => (setting.text(), (file, setting.span())),
            None => (default, (conf.file, conf.place_for("global", key)?)),
        };
        let effect = match group.access {
            VolumeAccess::SystemId => {
                (!has_system_id(cx.hosts, conf)).then_some(", which gives the node no system id")
            }
            _ => (value != wanted).then_some(""),
        }?;
        let problem = format!("`{key}` is {}{effect}", quote_value(value));
        Some((location, problem, format!("set `{key} = {wanted}`")))
    })
}

/// Returns whether `lvm systemid` may print an id. Source: lvmsystemid(7).
fn has_system_id<'c>(hosts: &HostFiles<'c>, conf: &Conf<'c>) -> bool {
    let value = |section, key| {
        hosts
            .lvm_setting(conf, section, key)?
            .1
            .values
            .first()
            .copied()
    };
    let is_set = |section, key| value(section, key).is_some_and(|it| !it.text.is_empty());
    value("global", "system_id_source").is_some_and(|source| match source.text {
        "uname" | "machineid" | "appmachineid" => true,
        "file" => is_set("global", "system_id_file"),
        "lvmlocal" => {
            is_set("local", "system_id") || hosts.lvm_local.iter().all(|it| it.host != conf.host)
        }
        _ => source.is_unknown(),
    })
}

fn volume_list<'c>(
    hosts: &HostFiles<'c>,
    conf: &Conf<'c>,
    group: &VolumeGroup<'_, '_>,
) -> Option<Mistake> {
    let name = group.name.value.as_str();
    let Some((file, list)) = hosts.lvm_setting(conf, "activation", "volume_list") else {
        let span = conf
            .place_for("activation", "volume_list")
            .filter(|_| matches!(group.access, VolumeAccess::Tag(_)))?;
        let help = "list the local volume groups in `volume_list`";
        return Some((
            (conf.file, span),
            "exclusive activation by a tag needs a `volume_list`".to_owned(),
            help.to_owned(),
        ));
    };

    let entry = list
        .values
        .iter()
        .find(|it| it.text.split('/').next() == Some(name));
    let (span, problem, help) = match group.access {
        VolumeAccess::Tag(tag) => {
            let entry = entry.or_else(|| {
                list.values
                    .iter()
                    .find(|it| it.text.strip_prefix('@') == Some(tag))
            })?;
            (
                entry.span,
                "`volume_list` lets every node activate it, so the agent refuses to start",
                "remove the volume group and its tag from `volume_list`",
            )
        }
        VolumeAccess::SystemId => (
            list.key.span,
            "`volume_list` conflicts with system ids",
            "remove `volume_list`, and list the local volume groups in `auto_activation_volume_list`",
        ),
        _ if entry.is_some()
            || list
                .values
                .iter()
                .any(|it| it.text.starts_with('@') || it.is_unknown()) =>
        {
            return None;
        }
        _ => (
            list.key.span,
            "`volume_list` leaves it out",
            "add the volume group to `volume_list`",
        ),
    };
    Some(((file, span), problem.to_owned(), help.to_owned()))
}
