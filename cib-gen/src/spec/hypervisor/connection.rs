//! Derives connection settings from a hypervisor's URI.

use cib_model::libvirt::{LibvirtUri, UriPart};

use crate::spec::Hypervisor;

/// The environment variable that sets the default URI of `virsh` (libvirt `docs/uri.rst`).
pub(crate) const DEFAULT_URI: &str = "LIBVIRT_DEFAULT_URI";

/// The default `ssh_options` of `fence_virsh`, which start a shell with no profile and the expected prompt. Environment
/// variables go between the two halves.
///
/// The prompt ends with a space: fence-agents before 4.6.0 require it, and later ones accept it
/// (`agents/virsh/fence_virsh.py` of 4.2.1 and 4.12.1; tested with both patterns).
const SHELL: [&str; 2] = [
    r#"-t '/bin/bash -c ""#,
    r#"PS1=\\[EXPECT\\]#\\  /bin/bash --noprofile --norc"'"#,
];

/// The second half of `ssh_options` as cib-gen 0.1.0 wrote it, without the space after the prompt.
const LEGACY_SHELL_END: &str = r#"PS1=\\[EXPECT\\]# /bin/bash --noprofile --norc"'"#;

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

    /// Returns the `ssh_options` that make `fence_virsh` use this hypervisor's driver instead of the default one.
    pub(crate) fn ssh_options(&self) -> String {
        let [before, after] = SHELL;
        format!("{before}{DEFAULT_URI}={} {after}", self.local_uri())
    }

    fn uri_part<'a>(
        &'a self,
        part: impl FnOnce(LibvirtUri<'a>) -> Option<UriPart<'a>>,
    ) -> Option<&'a str> {
        let uri = LibvirtUri::parse(&self.uri).ok()?;
        part(uri).map(|part| part.text)
    }
}

/// Whether this or an earlier cib-gen generated the text as [`Hypervisor::ssh_options`].
pub(crate) fn are_generated_ssh_options(text: &str) -> bool {
    let ends = [SHELL[1], LEGACY_SHELL_END].into_iter();
    let mut uris = ends.filter_map(|end| {
        let uri = text.strip_prefix(SHELL[0])?.strip_suffix(end)?;
        uri.trim_end().strip_prefix(DEFAULT_URI)
    });
    uris.any(|uri| uri.starts_with('=') && !uri.contains(char::is_whitespace))
}

/// Converts generated `ssh_options` to the form that cib-gen 0.1.0 wrote.
pub(crate) fn legacy_ssh_options(options: &str) -> Option<String> {
    let before = options.strip_suffix(SHELL[1])?;
    Some(format!("{before}{LEGACY_SHELL_END}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spec::{Encryption, Spec};

    #[test]
    fn ssh_options_use_local_uri() {
        for (uri, local) in [
            ("lxc+ssh://root@h", "lxc:///"),
            ("lxc+ssh://root@h/system", "lxc:///system"),
            ("qemu+ssh://h:22/system?no_tty=1", "qemu:///system"),
            ("xen+ssh://h", "xen:///"),
        ] {
            let spec = Spec::new(uri, ["a"], Encryption::Required).unwrap();
            let hypervisor = &spec.hypervisors()[0];
            assert_eq!(hypervisor.local_uri(), local);
            let options = hypervisor.ssh_options();
            assert!(are_generated_ssh_options(&options));
            let earlier = legacy_ssh_options(&options).unwrap();
            assert!(earlier != options && are_generated_ssh_options(&earlier));
        }
        for text in ["", "-x", SHELL[0], SHELL[1], &SHELL.concat()] {
            assert!(!are_generated_ssh_options(text), "{text}");
        }
    }
}
