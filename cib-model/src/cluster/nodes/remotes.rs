//! Remote and guest nodes, with the addresses that their resources specify.

use crate::cib::Setting;
use crate::cluster::{Cluster, ClusterResource};
use crate::facts;
use crate::text::Span;
use crate::value::{Integer, Scalar as _};

/// A remote node or guest node, with the address that the cluster connects to.
#[derive(Debug, Clone, Copy)]
pub struct RemoteHost<'v, 'c> {
    /// The connection resource of a remote node, or the resource that contains a guest node.
    pub resource: &'v ClusterResource<'c>,
    /// The node name.
    pub name: &'c str,
    /// The span of the node name.
    pub span: Span,
    /// Whether this is a guest node rather than a remote node.
    pub is_guest: bool,
    /// The host to connect to.
    pub address: &'c str,
    /// The span of the address, or of the node name if that serves as the address.
    pub address_span: Span,
    /// The port to connect to, or `None` if it is not a number.
    pub port: Option<i64>,
}

/// # Nodes: remote and guest nodes
impl<'c> Cluster<'c> {
    /// Returns the `ocf:pacemaker:remote` primitives, which connect to remote nodes.
    pub fn remote_connections(&self) -> impl Iterator<Item = &ClusterResource<'c>> {
        self.resources().iter().filter(|resource| {
            let primitive = self.resolved(resource);
            primitive.is_some_and(|it| it.is_agent("ocf", Some("pacemaker"), "remote"))
        })
    }

    /// Returns the primitives that contain a guest node, each with its `remote-node` meta-attribute.
    pub fn guests(&self) -> impl Iterator<Item = (&ClusterResource<'c>, Setting<'c>)> {
        self.resources().iter().filter_map(|resource| {
            let primitive = self.resolved(resource)?;
            let setting = self.own_meta(primitive, "remote-node")?;
            (!setting.conditional && !setting.is_hidden()).then_some((resource, setting))
        })
    }

    /// Returns all remote and guest nodes with their addresses, except bundle nodes and nodes whose address is unknown.
    pub fn remote_hosts(&self) -> Vec<RemoteHost<'_, 'c>> {
        let remotes = self.remote_connections().filter_map(|resource| {
            let primitive = self.resolved(resource)?;
            let mut parameters = facts::remote_addresses().iter();
            let address = parameters.find_map(|name| primitive.parameter(name));
            let port = primitive.parameter(facts::remote_port());
            let name = (resource.id(), resource.span());
            remote_host(resource, name, false, address, port)
        });
        let guests = self.guests().filter_map(|(resource, name)| {
            let primitive = self.resolved(resource)?;
            let address = self.own_meta(primitive, "remote-addr");
            let port = self.own_meta(primitive, "remote-port");
            let name = (name.value.as_str(), name.value.span());
            remote_host(resource, name, true, address, port)
        });
        remotes.chain(guests).collect()
    }
}

fn remote_host<'v, 'c>(
    resource: &'v ClusterResource<'c>,
    (name, span): (&'c str, Span),
    is_guest: bool,
    address: Option<Setting<'c>>,
    port: Option<Setting<'c>>,
) -> Option<RemoteHost<'v, 'c>> {
    let is_unknown = |it: &Setting<'_>| it.conditional || it.is_hidden();
    if address.as_ref().is_some_and(is_unknown) || port.as_ref().is_some_and(is_unknown) {
        return None;
    }

    let (address, address_span) =
        address.map_or((name, span), |it| (it.value.as_str(), it.value.span()));
    let port = match port {
        Some(port) => Integer::read(port.value.as_str()).ok(),
        None => Some(i64::from(facts::control_port())),
    };
    Some(RemoteHost {
        resource,
        name,
        span,
        is_guest,
        address,
        address_span,
        port,
    })
}
