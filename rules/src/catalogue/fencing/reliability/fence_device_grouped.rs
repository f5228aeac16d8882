//! `fence-device-grouped`: a fence device is in a resource group

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::cib::{Attr, Group, Resource};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-grouped",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device is in a resource group",
    why: "Group members run on one node and start one after the other. If one device does not start, the \
          members after it do not start either. A ban or stop of the group affects all its devices: if one way \
          to fence is lost, all are lost. A service after the device restarts whenever the monitor of the device \
          fails, which is a warning.",
    remedy: "Move the device out of the group. At most, it needs a location constraint.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Two fence devices in a group",
        r#"<resources>
  <group id="«g»">
    <primitive id="f1" class="stonith" type="fence_xvm"/>
    <primitive id="f2" class="stonith" type="fence_xvm"/>
  </group>
</resources>
"#,
    )],
    good: &[Example::new(
        "A fence device outside of groups",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm"/>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let mut seen: Vec<&Group<'_>> = Vec::new();
    for device in cx.cluster.fence_devices() {
        let group = match device.resource.container {
            Some(Resource::Group(group)) => Some(group),
            _ => device.resource.inner_group,
        };
        let Some(group) = group.filter(|group| !seen.iter().any(|old| std::ptr::eq(*old, *group)))
        else {
            continue;
        };

        seen.push(group);
        let name = group.id();
        let span = group.id.as_ref().map_or(group.place.tag, Attr::span);
        let (severity, consequence) = match service_after(cx.cluster, group, device.id()) {
            Some(service) => (
                Severity::Warning,
                format!(
                    "if the device fails, Pacemaker restarts or stops {}",
                    quote_value(service)
                ),
            ),
            None => (
                Severity::Info,
                "the device starts and stops with the group".to_owned(),
            ),
        };
        let message = format!(
            "group {} contains fence device {}: {consequence}",
            quote_value(name),
            quote_value(device.id())
        );
        let finding = Finding::new(Subject::new("group", name), span, message)
            .severity(severity)
            .related(device.span(), "a fence device")
            .help(format!(
                "move all fence devices out of group {}",
                quote_value(name)
            ));
        let members = group.primitives.iter().filter_map(|it| it.id.as_ref());
        let devices = members.filter(|id| cx.cluster.fence_device(id.as_str()).is_some());
        let primitives = devices.map(|id| id.as_str().to_owned()).collect();
        cx.report(finding.change(Change::Release { primitives }));
    }
}

/// Returns the first member that starts after the device, and is not a fence device itself.
fn service_after<'c>(cluster: &Cluster<'c>, group: &'c Group<'c>, device: &str) -> Option<&'c str> {
    let device = cluster.resource(device)?;
    for member in &group.primitives {
        if let Some(id) = member.id.as_ref().map(Attr::as_str)
            && cluster.fence_device(id).is_none()
            && cluster.group_order(device, cluster.resource(id)?).is_some()
        {
            return Some(id);
        }
    }
    None
}
