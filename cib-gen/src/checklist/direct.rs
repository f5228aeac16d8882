//! Checklist items for hosts without a libvirt daemon, such as ESX and Hyper-V.
//!
//! Sources: libvirt `docs/drvesx.rst`, `docs/drvhyperv.rst`, `docs/auth.rst`.

use cib_model::facts::DirectDriver;

use super::item::Item;
use super::situation::Host;
use crate::diagnostic::text::quoted_list;
use crate::probe::command;

/// Returns the host's checklist items. It needs only its own HTTPS service, not libvirt or SSH.
pub(super) fn daemonless_host_items(host: &Host<'_>, direct: &DirectDriver) -> Vec<Item> {
    let port = host.port().unwrap_or(direct.port);
    vec![
        Item::new(format!(
            "The nodes can reach port {port} (HTTPS) of the host. The host does not need libvirt."
        )),
        Item::new(format!(
            "A user of the host may list, stop and start {}.",
            quoted_list(&host.domains())
        )),
        Item::new(
            "Each guest starts together with the host. Configure this in the settings of the host.",
        ),
    ]
}

/// Returns the item for the credentials file, which is needed because a fence device cannot answer a prompt.
pub(super) fn credentials_item(host: &Host<'_>, direct: &DirectDriver) -> Item {
    let name = host.name();
    let file = host.uri_parameter("authfile");
    let file = file.unwrap_or("/etc/libvirt/auth.conf");
    let text = format!(
        "`{file}` has the user and the password for {name}, and only root can read it. The node trusts the certificate of the host."
    );
    let service = direct.service;
    let user = host.uri.user.as_ref().map_or("USER", |user| user.text);
    let content = format!(
        "[credentials-{name}]\nusername={user}\npassword=PASSWORD\n\n[auth-{service}-{name}]\ncredentials={name}\n"
    );
    Item::new(text)
        .verified_by(
            command::virsh_list_call(&host.hypervisor.uri).line(),
            "a table, without a password prompt",
        )
        .with_file(file, content)
}
