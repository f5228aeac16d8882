//! The libvirt XML of a container that is a cluster node.

use cib_model::libvirt::is_readable_uuid;

use super::item::Item;
use super::situation::Host;
use crate::diagnostic::text::quoted_list;
use crate::probe::command::quoted;

/// Returns the item with sample domain XML. Only containers need it: a virtual machine gets its XML at installation.
pub(super) fn domain_xml_item(host: &Host<'_>) -> Option<Item> {
    let first = host
        .targets
        .first()
        .filter(|_| host.uri.driver.text == "lxc")?;
    let likewise = match &host.domains()[1..] {
        [] => String::new(),
        others => format!(" Do the same for {}.", quoted_list(others)),
    };
    let domain = &first.domain;
    let text = format!(
        "Each node is a container with a complete system that starts corosync and Pacemaker: it has an init, its own root file system and its own network. The example is for `{domain}`.{likewise}"
    );
    let uri = quoted(&host.local_uri());
    let command = format!("virsh -c {uri} dumpxml {domain}");
    let place = format!("{domain}.xml, to load with `virsh -c {uri} define {domain}.xml`");
    Some(
        Item::new(text)
            .verified_by(command, "this XML, with additions by libvirt")
            .with_file(place, container_xml(domain)),
    )
}

/// Generates sample libvirt XML for a container that can be a cluster node. The user must adjust its memory, root file
/// system and network (see libvirt's docs/drvlxc.rst and docs/formatdomain.rst).
///
/// ```
/// let xml = cib_gen::internal::container_xml("web1");
/// assert!(xml.contains("<source dir='/var/lib/lxc/web1/rootfs'/>"));
/// ```
///
/// If `domain` is a UUID, the name is a placeholder for the user to fill in.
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
