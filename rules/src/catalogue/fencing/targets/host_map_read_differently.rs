//! `host-map-read-differently`: `pcmk_host_map` has a different meaning after the upgrade

use cib_model::Version;
use cib_model::cib::Setting;
use cib_model::cluster::{HostEntry, host_map_entries, host_map_has_escapes};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-map-read-differently",
    area: Area::Fencing,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`pcmk_host_map` has a different meaning after the upgrade",
    why: "Pacemaker 2.1.2 to 3.0.1 removes each backslash from the map and keeps the character \
          after it; older and newer releases do not. Up to 3.0.1, a plug starts after the last \
          `:` or `=` of an entry; in 3.0.2 and later, after the first. After the upgrade, the \
          device may switch a plug that does not exist, or the plug of another machine.",
    remedy: "Write every entry as `node:plug`, with one colon and no backslash. If a plug needs \
          such a character, change the map when you upgrade the node that runs the fencing.",
    references: &[references::FENCING, references::CHANGE_LOG],
    bad: &[Example::new(
        "A backslash that Pacemaker 3.0.2 no longer removes",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_vmware_rest">
    <instance_attributes id="f-params">
      <nvpair id="f-map" name="pcmk_host_map" value="«node1:web\ server;node2:db»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))
    .for_target(Version::new(3, 0, 2))],
    good: &[Example::new(
        "One colon in each entry, no backslash",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_vmware_rest">
    <instance_attributes id="f-params">
      <nvpair id="f-map" name="pcmk_host_map" value="node1:web;node2=db"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))
    .for_target(Version::new(3, 0, 2))],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let later = cx
        .upgrade
        .filter(|upgrade| upgrade.target > cluster.version);
    let Some(upgrade) = later else { return };

    for device in cluster.fence_devices() {
        let Some(map) = device.parameter("pcmk_host_map") else {
            continue;
        };

        let now = cluster.version;
        let then = upgrade.target;
        let span = match entry_read_differently(&map, now, then) {
            _ if backslash_read_differently(&map, now, then) => map.value.span(),
            Some(entry) => map.value.part(&entry.range),
            None => continue,
        };
        let message = format!(
            "{} will use different plugs after the upgrade: Pacemaker {then} reads its `pcmk_host_map` differently from {now}",
            quote_value(device.id())
        );
        cx.report(Finding::for_device(device, span, message).help(
            "use `node:plug` for each `pcmk_host_map` entry, with one colon and no backslash",
        ));
    }
}

fn backslash_read_differently(map: &Setting<'_>, now: Version, then: Version) -> bool {
    map.value.as_str().contains('\\') && host_map_has_escapes(now) != host_map_has_escapes(then)
}

/// Returns the first entry that the two releases parse differently.
fn entry_read_differently<'m>(
    map: &Setting<'m>,
    now: Version,
    then: Version,
) -> Option<HostEntry<'m>> {
    let text = map.value.as_str();
    let later = host_map_entries(text, then);
    host_map_entries(text, now)
        .into_iter()
        .find(|entry| !later.contains(entry))
}
