//! Checklist items for a hypervisor.

use cib_model::facts;

use super::item::{Item, Section};
use super::situation::{ChecklistInput, Host};
use super::{direct, domain, listener, virtd};
use crate::agent::Agent;
use crate::diagnostic::text::{quoted_alternatives, quoted_list_with_per_line_hint};
use crate::probe::command::quoted;
use crate::spec::ssh_options::{self, DEFAULT_URI};

pub(super) fn hypervisor_section(host: &Host<'_>, input: &ChecklistInput<'_>) -> Section {
    let title = format!("Hypervisor {}: {}", host.name(), host.hypervisor.uri);
    if let Some(driver) = host.daemonless_driver() {
        let items = direct::daemonless_host_items(host, driver);
        return Section { title, items };
    }

    let mut items = Vec::new();
    items.extend(daemon_item(host));
    match host.agent() {
        Agent::Libvirt | Agent::Virsh => items.extend(listener::transport_items(host, input)),
        Agent::Xvm | Agent::Virt => items.extend(virtd::fence_virtd_items(host, input)),
    }
    if host.agent() == Agent::Virsh {
        items.extend(default_uri_item(host));
        items.extend(language_item(host));
    }
    if !host.targets.is_empty() {
        items.push(persistence_item(host));
        items.push(autostart_item(host));
        items.extend(domain::domain_xml_item(host));
    }
    if !host.migrating.is_empty() {
        items.push(no_autostart_item(host));
    }
    items.extend(no_saving_item(host));
    Section { title, items }
}

/// Returns the item that checks the systemd socket of the driver's daemon, if it has one.
fn daemon_item(host: &Host<'_>) -> Option<Item> {
    let driver = host.uri.driver.text;
    let daemon = facts::daemon_of_driver(driver)?.name;
    let text = format!(
        "libvirt is running for `{driver}`: `{daemon}`, or `libvirtd` if one daemon serves all drivers."
    );
    let command = format!("systemctl is-active {daemon}.socket libvirtd.socket");
    Some(Item::new(text).verified_by(command, "`active` for one of them"))
}

/// Returns the item for the default URI of `virsh`. `fence_virsh` passes no URI and its shell reads no profile, so
/// unless `ssh_options` sets the URI, only `libvirt.conf` does.
fn default_uri_item(host: &Host<'_>) -> Option<Item> {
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
    let item = Item::new(text).verified_by(
        if host.hypervisor.uses_sudo() {
            "sudo -n virsh uri"
        } else {
            "virsh uri"
        },
        format!("`{uri}`, in a login over ssh"),
    );
    host.hypervisor.needs_default_uri().then(|| {
        item.with_file(
            "/etc/libvirt/libvirt.conf",
            format!("uri_default = \"{uri}\""),
        )
    })
}

/// Returns the item for the language of `virsh`, unless `ssh_options` certainly sets it.
fn language_item(host: &Host<'_>) -> Option<Item> {
    let is_set = host.devices.iter().all(|device| {
        let options = device.parameter("ssh_options");
        options.is_some_and(ssh_options::select_english)
    });
    let (requirement, command) = match (is_set, host.hypervisor.uses_sudo()) {
        (true, false) => return None,
        (true, true) => (
            "sudo keeps `LC_ALL`, as it does by default",
            "LC_ALL=C sudo -n virsh list --all",
        ),
        (false, true) => ("`virsh` answers in English", "sudo -n virsh list --all"),
        (false, false) => ("`virsh` answers in English", "virsh list --all"),
    };
    let text = format!(
        "{requirement}. With a translated `virsh`, `fence_virsh` reports success and leaves the guest running."
    );
    let prints = format!(
        "an English table, if `{}` runs it in a login over ssh",
        host.user()
    );
    Some(Item::new(text).verified_by(command, prints))
}

/// Returns the item that requires persistent domains. A transient one (`virDomainCreateXML`) disappears when destroyed,
/// so a reboot fails.
fn persistence_item(host: &Host<'_>) -> Item {
    let text = "Each domain is persistent. A transient domain disappears when it is stopped, and cannot be started again.";
    Item::new(text).verified_by(
        format!(
            "virsh -c {} list --all --persistent {}",
            quoted(&host.local_uri()),
            host.list_column_flags()
        ),
        quoted_list_with_per_line_hint(&host.domains()),
    )
}

fn autostart_item(host: &Host<'_>) -> Item {
    let text = "Each domain starts together with the hypervisor (`virsh autostart DOMAIN`). Otherwise, start it by hand after each restart of the hypervisor.";
    Item::new(text).verified_by(
        format!(
            "virsh -c {} list --all --autostart {}",
            quoted(&host.local_uri()),
            host.list_column_flags()
        ),
        quoted_list_with_per_line_hint(&host.domains()),
    )
}

fn no_autostart_item(host: &Host<'_>) -> Item {
    let text = "No migrating domain starts together with the hypervisor (`virsh autostart --disable DOMAIN`): it may already run on another.";
    let domains: Vec<_> = host.migrating.iter().map(|target| &target.domain).collect();
    Item::new(text).verified_by(
        format!(
            "virsh -c {} list --all --autostart --uuid --name",
            quoted(&host.local_uri())
        ),
        format!("no line with {}", quoted_alternatives(&domains)),
    )
}

/// Returns the item against managed save images, unless the guests are containers, which libvirt cannot save.
fn no_saving_item(host: &Host<'_>) -> Option<Item> {
    if host.uri.driver.text == "lxc" || host.uri.direct().is_some() {
        return None;
    }

    let text = "No node is saved (`virsh managedsave`), also not by libvirt-guests when the hypervisor shuts down. Its next start, even by fencing, would resume services that already run elsewhere.";
    let guests = host.targets.iter().chain(&host.migrating);
    let domains: Vec<_> = guests.map(|target| &target.domain).collect();
    let item = Item::new(text).verified_by(
        format!(
            "virsh -c {} list --all --with-managed-save --uuid --name",
            quoted(&host.local_uri())
        ),
        format!("no line with {}", quoted_alternatives(&domains)),
    );
    Some(item.with_file(
        "/etc/default/libvirt-guests or /etc/sysconfig/libvirt-guests",
        "ON_SHUTDOWN=shutdown",
    ))
}
