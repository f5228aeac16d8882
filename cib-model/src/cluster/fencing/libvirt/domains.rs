//! Determines which libvirt domains the fence devices stop.

use crate::cib::Setting;
use crate::cluster::fencing::device::host_list::HostEntry;
use crate::cluster::fencing::device::machines::{PlugSource, machine_of_entry, switched_machines};
use crate::cluster::{Cluster, FenceDevice, Plug};
use crate::input::{Companions, InFile};
use crate::libvirt::Domain;
use crate::text::Span;

/// A libvirt domain that a device stops to fence a node.
#[derive(Debug, Clone)]
pub struct FencedDomain<'v, 'c> {
    /// The device.
    pub device: &'v FenceDevice<'c>,
    /// The fenced node, as the device's host list names it.
    pub node: &'c str,
    /// The name or UUID that is passed to libvirt.
    pub domain: &'c str,
    /// The span of the domain name.
    pub span: Span,
}

impl<'c> Companions<'c> {
    /// Returns the domain definitions that libvirt would find under this name or UUID.
    pub fn domains_called(&self, called: &str) -> impl Iterator<Item = &InFile<Domain<'c>>> {
        let domains = self.domains.iter();
        domains.filter(move |domain| domain.is_called(called))
    }

    /// Returns the domain definitions that none of `machines` refers to.
    pub fn domains_without(&self, machines: &[FencedDomain<'_, '_>]) -> Vec<&InFile<Domain<'c>>> {
        let is_one = |domain: &InFile<Domain<'c>>| {
            machines
                .iter()
                .any(|machine| domain.is_called(machine.domain))
        };
        self.domains
            .iter()
            .filter(|domain| !is_one(domain))
            .collect()
    }
}

/// # libvirt: domains
impl<'c> Cluster<'c> {
    /// Returns whether a `fence_virsh` device sets `LIBVIRT_DEFAULT_URI` for the `virsh` that it runs on the
    /// hypervisor.
    ///
    /// The variable must be in `ssh_options`, along with the shell that these start (tested with fence-agents 4.12.1).
    /// `sudo` would clear it.
    pub fn sets_libvirt_default_uri(&self, device: &FenceDevice<'c>) -> bool {
        let options = device.parameter("ssh_options");
        let options = options.filter(|options| !options.conditional);
        options.is_some_and(|options| options.value.as_str().contains("LIBVIRT_DEFAULT_URI="))
            && self.agent_flag(device, &["use_sudo", "sudo"]).is_none()
    }

    /// Returns the domains that libvirt-based fence devices stop, including those from conditional parameters.
    ///
    /// `external/libvirt` uses its own `hostlist`, and never receives `pcmk_host_map`. Other agents receive the node's
    /// plug from the map, or else the node name (tested with a live fencer).
    pub fn fenced_machines(&self) -> Vec<FencedDomain<'_, 'c>> {
        let lists = self.host_domain_lists();
        let mut machines: Vec<_> = lists
            .flat_map(|(device, setting, entries)| {
                let machines = entries.into_iter();
                machines.filter_map(move |entry| domain_from_host_entry(device, setting, &entry))
            })
            .collect();
        let others = self.fence_devices().iter().filter(|device| {
            let is_listed = |agent: &&crate::facts::FenceAgent| agent.targets.is_none();
            device
                .known
                .filter(is_listed)
                .is_some_and(|agent| agent.libvirt)
        });
        machines.extend(others.flat_map(|device| self.domains_from_plugs(device)));
        machines
    }

    /// Returns the domains that a device receives as plugs: for each target the configured plug, or else the target's
    /// name.
    fn domains_from_plugs<'v>(&'v self, device: &'v FenceDevice<'c>) -> Vec<FencedDomain<'v, 'c>> {
        let machines = switched_machines(self, device);
        let mut domains = Vec::new();
        for machine in &machines {
            // One fixed domain for several targets belongs to none of them in particular.
            if machines.len() > 1 && matches!(machine.source, PlugSource::Fixed(_)) {
                break;
            }
            let Some(plug) = machine.plug() else {
                continue;
            };

            // Agents accept several plugs separated by commas.
            for domain in plug.name.split(',').filter(|name| !name.is_empty()) {
                domains.push(FencedDomain {
                    device,
                    node: plug.node,
                    domain,
                    span: span_within_plug(&plug, domain),
                });
            }
        }
        domains
    }

    /// Returns whether all libvirt-based fence devices are known to connect to the same host.
    pub fn has_one_hypervisor(&self) -> bool {
        let devices = self.fence_devices().iter();
        let libvirt = devices.filter(|device| device.known.is_some_and(|agent| agent.libvirt));
        let mut hosts = libvirt.map(|device| Some(self.endpoint(device)?.host));
        let first = hosts.next().flatten();
        first.is_some() && hosts.all(|host| host == first)
    }
}

/// Returns the span of one name in a comma-separated plug, or of the whole plug if its source text has escapes.
fn span_within_plug(plug: &Plug<'_>, name: &str) -> Span {
    if plug.span.len() as usize != plug.name.len() {
        return plug.span;
    }
    let start = name.as_ptr() as usize - plug.name.as_ptr() as usize;
    plug.span.part(&(start..start + name.len()))
}

/// Returns the domain of a `hostlist` entry. An entry without a colon names both the node and the domain.
fn domain_from_host_entry<'v, 'c>(
    device: &'v FenceDevice<'c>,
    setting: Setting<'c>,
    entry: &HostEntry<'c>,
) -> Option<FencedDomain<'v, 'c>> {
    let plug = machine_of_entry(setting, entry).plug()?;
    (!plug.name.is_empty()).then_some(FencedDomain {
        device,
        node: plug.node,
        domain: plug.name,
        span: plug.span,
    })
}

#[cfg(test)]
mod tests {
    use crate::cib::parse;
    use crate::cluster::Cluster;
    use crate::text::SourceFile;

    fn fence_device_xml(id: &str, agent: &str, parameters: &[(&str, &str)]) -> String {
        let pairs = parameters.iter().map(|(name, value)| {
            format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#)
        });
        format!(
            r#"<primitive id="{id}" class="stonith" type="{agent}"><instance_attributes id="{id}-p">{}</instance_attributes></primitive>"#,
            pairs.collect::<String>()
        )
    }

    /// Returns the node, the domain and the source text at the span of each fenced domain.
    fn machines(agent: &str, parameters: &[(&str, &str)]) -> Vec<(String, String, String)> {
        let text = format!(
            "<resources>{}</resources>",
            fence_device_xml("f", agent, parameters)
        );
        let source = SourceFile::new("cib.xml", text);
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let machines = cluster.fenced_machines().into_iter().map(|machine| {
            let place = source.slice(machine.span).to_owned();
            (machine.node.to_owned(), machine.domain.to_owned(), place)
        });
        machines.collect()
    }

    fn triple(node: &str, domain: &str, place: &str) -> (String, String, String) {
        (node.to_owned(), domain.to_owned(), place.to_owned())
    }

    #[test]
    fn external_libvirt_has_its_own_list() {
        let found = machines(
            "external/libvirt",
            &[("hostlist", "n1:vm1,n2 n3:"), ("pcmk_host_map", "n1:other")],
        );
        assert_eq!(
            found,
            [triple("n1", "vm1", "vm1"), triple("n2", "n2", "n2")]
        );
    }

    #[test]
    fn other_agents_receive_domains_as_plugs() {
        let map = [("pcmk_host_map", "n1:vm1;n2=a,b"), ("pcmk_host_list", "n3")];
        assert_eq!(
            machines("fence_virsh", &map),
            [
                triple("n3", "n3", "n3"),
                triple("n1", "vm1", "vm1"),
                triple("n2", "a", "a"),
                triple("n2", "b", "b"),
            ]
        );
        let fixed = [("pcmk_host_list", "n1"), ("port", "vm1")];
        assert_eq!(machines("fence_xvm", &fixed), [triple("n1", "vm1", "vm1")]);
        assert!(machines("fence_ipmilan", &fixed).is_empty());
    }
}
