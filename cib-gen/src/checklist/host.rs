//! Settings of a hypervisor.

use cib_model::facts;

use super::item::{Item, Section};
use super::situation::{Host, Situation};
use super::{direct, domain, listener, virtd};
use crate::agent::Agent;
use crate::diagnostic::text::per_line;
use crate::probe::command::quoted;
use crate::spec::DEFAULT_URI;

pub(super) fn section(host: &Host<'_>, situation: &Situation<'_>) -> Section {
    let title = format!("Hypervisor {}: {}", host.name(), host.hypervisor.uri);
    if let Some(driver) = host.direct() {
        let items = direct::items(host, driver);
        return Section { title, items };
    }
    let mut items = Vec::new();
    items.extend(daemon(host));
    match host.agent() {
        Agent::Libvirt | Agent::Virsh => items.extend(listener::items(host, situation)),
        Agent::Xvm | Agent::Virt => items.extend(virtd::items(host, situation)),
    }
    if host.agent() == Agent::Virsh {
        items.extend(default_uri(host));
    }
    items.push(persistent(host));
    items.push(autostart(host));
    items.extend(domain::items(host));
    Section { title, items }
}

/// The sockets of systemd for the driver; none if it has no daemon.
fn daemon(host: &Host<'_>) -> Option<Item> {
    let driver = host.uri.driver.text;
    let daemon = facts::daemon_of_driver(driver)?.name;
    let text = format!(
        "libvirt is running for `{driver}`: `{daemon}`, or `libvirtd` if one daemon serves all drivers."
    );
    let command = format!("systemctl is-active {daemon}.socket libvirtd.socket");
    Some(Item::says(text).shown_by(command, "`active` for one of them"))
}

/// `fence_virsh` runs `virsh` without a URI, in a shell that reads no profile. Unless `ssh_options` sets the URI, only the
/// file counts.
fn default_uri(host: &Host<'_>) -> Option<Item> {
    let uri = host.local_uri();
    let options = host.parameter("ssh_options").unwrap_or_default();
    if options.contains(DEFAULT_URI) {
        return None;
    }
    let text = format!(
        "`virsh` without a URI uses `{uri}` for `{}`. `fence_virsh` passes no URI, and its shell reads no profile.",
        if host.hypervisor.uses_sudo() {
            "root"
        } else {
            host.user()
        }
    );
    let item = Item::says(text).shown_by(
        if host.hypervisor.uses_sudo() {
            "sudo -n virsh uri"
        } else {
            "virsh uri"
        },
        format!("`{uri}`, in a login over ssh"),
    );
    host.hypervisor.needs_default_uri().then(|| {
        item.with(
            "/etc/libvirt/libvirt.conf",
            format!("uri_default = \"{uri}\""),
        )
    })
}

/// A transient domain disappears when it is destroyed (libvirt's `virDomainCreateXML`): the second half of a reboot fails.
fn persistent(host: &Host<'_>) -> Item {
    let text = "Each domain is persistent. A transient domain disappears when it is stopped, and cannot be started again.";
    Item::says(text).shown_by(
        format!(
            "virsh -c {} list --all --persistent {}",
            quoted(&host.local_uri()),
            host.columns()
        ),
        per_line(&host.domains()),
    )
}

fn autostart(host: &Host<'_>) -> Item {
    let text = "Each domain starts together with the hypervisor (`virsh autostart DOMAIN`). Otherwise, start it by hand after each restart of the hypervisor.";
    Item::says(text).shown_by(
        format!(
            "virsh -c {} list --all --autostart {}",
            quoted(&host.local_uri()),
            host.columns()
        ),
        per_line(&host.domains()),
    )
}
