//! Checks the hosts of a DRBD resource and the connections between them.

use super::{Statement, is_same_host};
use crate::text::hash::HashSet;
use crate::text::{SyntaxError, quote_value};

/// DRBD supports 32 hosts. The limit also bounds the time for comparing them.
pub(super) const MAX_HOSTS: usize = 32;

/// Returns the first mistake in the hosts of a resource and the connections between them.
pub(super) fn invalid_hosts(resource: &Statement<'_>) -> Option<SyntaxError> {
    let hosts = resource
        .hosts()
        .filter(|it| it.len() <= MAX_HOSTS && !it.iter().any(|it| it.is_unknown()))?;
    let ids = resource
        .sections("on")
        .filter_map(|it| it.option("node-id")?.values.first().copied());
    let addresses = resource
        .addresses()
        .map(|it| it.1)
        .filter(|it| !it.text.starts_with("127.") && !it.text.starts_with("0."));
    let meshes: Vec<_> = resource
        .sections("connection-mesh")
        .filter_map(|it| it.option("hosts"))
        .map(|it| it.values.clone())
        .collect();

    let lists = [hosts.clone(), ids.collect(), addresses.collect()];
    for list in lists.iter().chain(&meshes) {
        let mut seen = HashSet::default();
        if let Some(word) = list.iter().find(|it| !seen.insert(it.text)) {
            let message = format!(
                "{} is repeated among the hosts of a DRBD resource: the connections are invalid",
                quote_value(word.text)
            );
            return Some(word.error(
                message,
                "give each host its own name, address and node id, and list it once",
            ));
        }
    }

    let connections = resource.children().filter(|it| it.is_connection());
    let connected: Vec<_> = connections.flat_map(Statement::connected_hosts).collect();
    if let Some(word) = connected
        .iter()
        .find(|it| !hosts.iter().any(|host| is_same_host(host.text, it.text)))
    {
        let message = format!(
            "the host {} has no `on` section: drbdadm refuses the configuration",
            quote_value(word.text)
        );
        return Some(word.error(message, "use the name from the `on` section"));
    }

    // drbdadm numbers the hosts itself only if it also connects them.
    let has_id = |host: &Statement<'_>| host.option("node-id").is_some();
    if !connected.is_empty()
        && let Some(host) = resource.sections("on").find(|it| !has_id(it))
    {
        let name = quote_value(host.text());
        let message =
            format!("the host {name} has no `node-id`: drbdadm refuses the configuration");
        return Some(
            host.values
                .first()?
                .error(message, "give each host its own `node-id`"),
        );
    }

    // Only two hosts are connected implicitly. A section with several names is one host.
    let needs_connections = resource.sections("on").count() > 2 || !connected.is_empty();
    let is_connected = |host: &Statement<'_>| {
        host.values
            .iter()
            .any(|name| connected.iter().any(|it| is_same_host(name.text, it.text)))
    };
    let alone = resource
        .sections("on")
        .find(|it| needs_connections && !is_connected(it))?
        .values
        .first()?;
    let message = format!(
        "no connection includes the host {}: DRBD does not replicate to it",
        quote_value(alone.text)
    );
    Some(alone.error(message, "list all hosts in a `connection-mesh`"))
}
