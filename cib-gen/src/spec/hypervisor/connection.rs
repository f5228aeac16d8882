//! Derives connection settings from a hypervisor's URI.

use cib_model::libvirt::{LibvirtUri, UriPart};

use crate::spec::Hypervisor;

impl Hypervisor {
    /// Returns the host name or address in the URI.
    pub fn host(&self) -> &str {
        self.uri_part(|uri| uri.host).unwrap_or_default()
    }

    /// Returns the user in the URI. Defaults to root, the user that runs the fence agents.
    pub(crate) fn user(&self) -> &str {
        self.uri_part(|uri| uri.user).unwrap_or("root")
    }

    /// Returns the port in the URI, if any.
    pub(crate) fn port(&self) -> Option<&str> {
        self.uri_part(|uri| uri.port)
    }

    /// Returns the SSH private key from the URI's `keyfile` parameter.
    pub(crate) fn keyfile(&self) -> Option<&str> {
        self.uri_part(|uri| {
            let mut parameters = uri.parameters.into_iter();
            let key = parameters.find(|parameter| parameter.name.text == "keyfile");
            key.map(|key| key.value)
        })
    }

    /// Whether the URI has this libvirt driver.
    pub(crate) fn has_driver(&self, driver: &str) -> bool {
        self.uri_part(|uri| Some(uri.driver)) == Some(driver)
    }

    /// Returns the URI to use on the hypervisor itself. A host without a libvirt daemon keeps its remote URI.
    pub(crate) fn local_uri(&self) -> String {
        let uri = LibvirtUri::parse(&self.uri).ok();
        if uri.as_ref().is_some_and(|uri| uri.direct().is_some()) {
            return self.uri.clone();
        }
        uri.map_or_else(String::new, |uri| {
            let path = match uri.path.text {
                "" => uri.expected_path(),
                path => path,
            };
            format!("{}://{path}", uri.driver.text)
        })
    }

    fn uri_part<'a>(
        &'a self,
        part: impl FnOnce(LibvirtUri<'a>) -> Option<UriPart<'a>>,
    ) -> Option<&'a str> {
        let uri = LibvirtUri::parse(&self.uri).ok()?;
        part(uri).map(|part| part.text)
    }
}

#[cfg(test)]
mod tests {
    use crate::spec::{Encryption, Spec};

    #[test]
    fn local_uri_has_no_transport_or_host() {
        for (uri, local) in [
            ("lxc+ssh://root@h", "lxc:///"),
            ("lxc+ssh://root@h/system", "lxc:///system"),
            ("qemu+ssh://h:22/system?no_tty=1", "qemu:///system"),
            ("xen+ssh://h", "xen:///"),
        ] {
            let spec = Spec::new(uri, ["a"], Encryption::Required).unwrap();
            assert_eq!(spec.hypervisors()[0].local_uri(), local);
        }
    }
}
