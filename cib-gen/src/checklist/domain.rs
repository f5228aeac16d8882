//! The libvirt XML of a container that is a cluster node.

use cib_model::libvirt::is_readable_uuid;

use super::item::Item;
use super::situation::Host;
use crate::diagnostic::text::listed;
use crate::probe::command::quoted;

/// Only for containers: the XML of a virtual machine exists since its installation.
pub(super) fn items(host: &Host<'_>) -> Option<Item> {
    let first = host
        .targets
        .first()
        .filter(|_| host.uri.driver.text == "lxc")?;
    let likewise = match &host.domains()[1..] {
        [] => String::new(),
        others => format!(" Do the same for {}.", listed(others)),
    };
    let domain = &first.domain;
    let text = format!(
        "Each node is a container with a complete system that starts corosync and Pacemaker: it has an init, its own root file system and its own network. The example is for `{domain}`.{likewise}"
    );
    let uri = quoted(&host.local_uri());
    let command = format!("virsh -c {uri} dumpxml {domain}");
    let place = format!("{domain}.xml, to load with `virsh -c {uri} define {domain}.xml`");
    Some(
        Item::says(text)
            .shown_by(command, "this XML, with additions by libvirt")
            .with(place, container_xml(domain)),
    )
}

/// The XML of a container of libvirt that can be a node: a starting-point, whose memory, root file system and network are
/// for its owner to choose (libvirt's docs/drvlxc.rst, docs/formatdomain.rst).
///
/// ```
/// let xml = cib_gen::container_xml("web1");
/// assert!(xml.contains("<source dir='/var/lib/lxc/web1/rootfs'/>"));
/// ```
///
/// A UUID stands in the place of one; the name is then for its owner to fill in.
pub fn container_xml(domain: &str) -> String {
    let (name, identity) = if is_readable_uuid(domain) {
        let identity = format!("<name>NAME</name>\n  <uuid>{domain}</uuid>");
        ("NAME", identity)
    } else {
        (domain, format!("<name>{domain}</name>"))
    };
    format!(
        "<domain type='lxc'>
  {identity}
  <memory unit='MiB'>1024</memory>
  <vcpu>1</vcpu>
  <os>
    <type>exe</type>
    <init>/sbin/init</init>
  </os>
  <clock offset='utc'/>
  <devices>
    <filesystem type='mount'>
      <source dir='/var/lib/lxc/{name}/rootfs'/>
      <target dir='/'/>
    </filesystem>
    <interface type='network'>
      <source network='default'/>
    </interface>
    <console type='pty'/>
  </devices>
</domain>
"
    )
}
