//! Settings for a host to which libvirt connects directly, without its own daemon there.
//!
//! Sources: libvirt `docs/drvesx.rst`, `docs/drvhyperv.rst`, `docs/auth.rst`.

use cib_model::facts::DirectDriver;

use super::item::Item;
use super::situation::Host;
use crate::diagnostic::text::listed;
use crate::probe::command;

/// The host needs neither libvirt nor ssh, only its own service.
pub(super) fn items(host: &Host<'_>, direct: &DirectDriver) -> Vec<Item> {
    let port = host.port().unwrap_or(direct.port);
    vec![
        Item::says(format!(
            "The nodes can reach port {port} (HTTPS) of the host. The host does not need libvirt."
        )),
        Item::says(format!(
            "A user of the host may list, stop and start {}.",
            listed(&host.domains())
        )),
        Item::says(
            "Each guest starts together with the host. Configure this in the settings of the host.",
        ),
    ]
}

/// The file with the user and the password: a fence device cannot type them.
pub(super) fn login(host: &Host<'_>, direct: &DirectDriver) -> Item {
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
    Item::says(text)
        .shown_by(
            command::list(&host.hypervisor.uri).line(),
            "a table, without a password prompt",
        )
        .with(file, content)
}
