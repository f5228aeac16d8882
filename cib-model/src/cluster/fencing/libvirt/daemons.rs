//! Matches the URIs of fence devices with libvirt daemons.

use crate::cluster::{Cluster, HypervisorUri};
use crate::input::{Companions, InFile};
use crate::libvirt::{LibvirtdConf, UriPart, is_loopback};
use crate::text::Span;

/// The hypervisor URIs that may connect to one libvirt daemon.
#[derive(Debug, Clone)]
pub struct UrisTo<'v, 'c>(Vec<HypervisorUri<'v, 'c>>);

impl<'v, 'c> UrisTo<'v, 'c> {
    /// Returns all URIs that may connect to the daemon.
    pub fn all(&self) -> &[HypervisorUri<'v, 'c>] {
        &self.0
    }

    /// Returns the URIs that definitely conflict with the daemon's settings. `are` tests one URI, assuming that it
    /// connects to this daemon.
    ///
    /// If the URIs name several hosts, it is unknown which one runs the daemon, so the result is empty unless every URI
    /// conflicts.
    pub fn at_odds(
        &self,
        are: impl Fn(&HypervisorUri<'v, 'c>) -> bool,
    ) -> Vec<&HypervisorUri<'v, 'c>> {
        let odd: Vec<_> = self.0.iter().filter(|uri| are(uri)).collect();
        let mut hosts = self.0.iter().filter_map(HypervisorUri::remote_host);
        let first = hosts.next().unwrap_or_default();
        let one_host = hosts.all(|host| host.eq_ignore_ascii_case(first));
        if one_host || odd.len() == self.0.len() {
            odd
        } else {
            Vec::new()
        }
    }
}

impl<'c> Companions<'c> {
    /// Returns the libvirt daemons that may listen on the network.
    pub fn network_daemons(&self) -> impl Iterator<Item = &InFile<LibvirtdConf<'c>>> {
        self.daemons.iter().filter(|daemon| daemon.may_listen())
    }
}

/// # libvirt: daemons
impl<'c> Cluster<'c> {
    /// Returns the URIs that may connect to the daemon with this configuration, or `None` if a device's URI is hidden.
    ///
    /// These are the URIs that name its `listen_addr` or, if none does, all URIs with a remote host.
    pub fn uris_to(&self, conf: &LibvirtdConf<'_>) -> Option<UrisTo<'_, 'c>> {
        if self.has_hidden_uri() {
            return None;
        }
        let leads_there = |uri: &HypervisorUri<'_, 'c>| uri.remote_host().is_some();
        let all: Vec<_> = self.hypervisor_uris().filter(leads_there).collect();
        let address = conf.text("listen_addr");
        let names_it = |uri: &HypervisorUri<'_, 'c>| {
            let host = uri.remote_host();
            host.zip(address)
                .is_some_and(|(host, address)| host.eq_ignore_ascii_case(address))
        };
        Some(UrisTo(if all.iter().any(names_it) {
            all.into_iter().filter(|uri| names_it(uri)).collect()
        } else {
            all
        }))
    }

    fn has_hidden_uri(&self) -> bool {
        let devices = self.fence_devices().iter();
        let mut settings =
            devices.flat_map(|device| self.possible_parameters(&device.resource, "hypervisor_uri"));
        settings.any(|setting| setting.is_hidden())
    }
}

impl HypervisorUri<'_, '_> {
    /// Returns the URI's host if the transport uses the network and the host is not a loopback address.
    pub fn remote_host(&self) -> Option<&str> {
        let uri = self.uri.as_ref().ok()?;
        let host = uri.host.as_ref()?.text;
        let is_network = uri.transport().is_some_and(|transport| transport.network);
        (is_network && !is_loopback(host)).then_some(host)
    }

    /// Returns whether the URI uses this transport, ignoring case.
    pub fn goes_over(&self, transport: &str) -> bool {
        let uri = self.uri.as_ref();
        uri.is_ok_and(|uri| uri.transport_name().eq_ignore_ascii_case(transport))
    }

    /// Returns the span of the transport, or else of the host that implies it, or else of the whole URI.
    pub fn transport_span(&self) -> Span {
        let uri = self.uri.as_ref().ok();
        self.part_span(uri.and_then(|uri| uri.written_transport.as_ref().or(uri.host.as_ref())))
    }

    /// Returns the span of the host, or else of the whole URI.
    pub fn host_span(&self) -> Span {
        let uri = self.uri.as_ref().ok();
        self.part_span(uri.and_then(|uri| uri.host.as_ref()))
    }

    /// Returns the span of the port, or else of the host.
    pub fn port_span(&self) -> Span {
        let uri = self.uri.as_ref().ok();
        self.part_span(uri.and_then(|uri| uri.port.as_ref().or(uri.host.as_ref())))
    }

    /// Returns whether the URI has a query parameter with this name.
    pub fn has_parameter(&self, name: &str) -> bool {
        let uri = self.uri.as_ref();
        uri.is_ok_and(|uri| {
            uri.parameters
                .iter()
                .any(|parameter| parameter.name.text == name)
        })
    }

    fn part_span(&self, part: Option<&UriPart<'_>>) -> Span {
        let span = part.map(|part| self.setting.value.part(&part.range));
        span.unwrap_or_else(|| self.setting.value.span())
    }

    /// Returns the URI's explicit port, or else the default port of its transport.
    pub fn port(&self) -> Option<u16> {
        let uri = self.uri.as_ref().ok()?;
        let written = uri.port.as_ref().and_then(|port| port.text.parse().ok());
        // libvirt treats port 0 as unset.
        written.filter(|port| *port != 0).or(uri.transport()?.port)
    }
}

#[cfg(test)]
mod tests {
    use crate::cib::parse;
    use crate::cluster::Cluster;
    use crate::libvirt::LibvirtdConf;
    use crate::text::SourceFile;

    fn device(at: usize, uri: &str) -> String {
        format!(
            r#"<primitive id="f{at}" class="stonith" type="external/libvirt"><instance_attributes id="p{at}">
                 <nvpair id="u{at}" name="hypervisor_uri" value="{uri}"/>
               </instance_attributes></primitive>"#
        )
    }

    #[test]
    fn selects_uris_by_listen_address() {
        let uris = |conf: &str| -> Option<Vec<String>> {
            let uris = [
                "lxc+ssh://root@h1/",
                "lxc+tcp://h2:1/",
                "lxc:///",
                "lxc+tcp://127.0.0.1/",
            ];
            let devices: String = uris
                .iter()
                .enumerate()
                .map(|(at, uri)| device(at, uri))
                .collect();
            let source = SourceFile::new("cib.xml", format!("<resources>{devices}</resources>"));
            let parsed = parse(&source).unwrap();
            let cluster = Cluster::new(&parsed, None);
            let conf = SourceFile::new("libvirtd.conf", conf);
            let uris = cluster.uris_to(&LibvirtdConf::parse(&conf))?;
            let shown = uris
                .all()
                .iter()
                .map(|uri| format!("{:?} {:?}", uri.remote_host()?, uri.port()?).into());
            shown.collect()
        };
        assert_eq!(uris("").unwrap(), ["\"h1\" 22", "\"h2\" 1"]);
        assert_eq!(uris("listen_addr = \"H2\"").unwrap(), ["\"h2\" 1"]);
        assert_eq!(uris("listen_addr = \"0.0.0.0\"").unwrap().len(), 2);
    }
}
