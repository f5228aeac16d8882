//! Compares the errors about a `hypervisor_uri` with the real virsh, libvirtd and sshd.
//!
//! Two kinds of URI are left out, which connect but are errors on purpose: those of the `test` driver, and those with a
//! network transport but no host. Neither reaches the hypervisor.

use std::collections::BTreeSet;

use cib_lint::{Config, Linter, Severity};
use cib_model::SourceFile;
use cib_tests::libvirt_host::{LibvirtHost, Login};
use cib_tests::lint::ReportOnly as _;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

const SCHEMES: &[&str] = &[
    "lxc+ssh",
    "lxc+tcp",
    "lxc+SSH",
    "lxc+libssh",
    "lxc+libssh2",
    "lxc+tls",
    "lxc",
    "remote+ssh",
    "remote+tcp",
    "lxc+shh",
    "lxc+",
    "lxc+unix",
    "lxc+ext",
    "LXC+tcp",
    "lcx+tcp",
    "lxc_tcp",
    "lxc+ssh+tcp",
];

const AUTHORITIES: &[&str] = &[
    "192.0.2.1",
    "root@192.0.2.1",
    "%72oot@192.0.2.1",
    "root:secret@192.0.2.1",
    "a@b@192.0.2.1",
    "@192.0.2.1",
    "192.0.2.1:22",
    "192.0.2.1:16509",
    "192.0.2.1:0",
    "192.0.2.1:",
    "192.0.2.1:ssh",
    "192.0.2.1:99999",
    "192.0.513",
    "192.0.2.01",
    "3221225985",
    "192.0.2.256",
    "192.0.2..1",
    "192.0.2.%31",
    "localhost",
    "[::1]",
    "::1",
    "2001:db8::1",
    "[::1",
    "[::ffff:192.0.2.1]",
    "[192.0.2.1]",
    "[localhost]",
    "<host>",
    "$HOST",
    "192.0.2.1 ",
];

const PATHS: &[&str] = &[
    "",
    "/",
    "/system",
    "/system/",
    "//",
    "/session",
    "/System",
    "/%73ystem",
    "/default",
    "/#top",
];

const QUERIES: &[&str] = &[
    "",
    "&",
    "=1",
    "no_verify=1",
    "no_verify=0",
    "no_verify=true",
    "no_verify",
    "no_verify=",
    "no_verify=-1",
    "no_verify=%31",
    "no_verify=1.0",
    "no_verify=99999999999",
    "NO_VERIFY=yes",
    "no_verify=x&no_verify=1",
    "no_tty=1",
    "no_tty=yes",
    "no_sanity=on",
    "no_tty=1?no_verify=1",
    "no_tty=1;no_verify=1",
    "no_tty=1;no_verify=1&mode=auto",
    "no_tty=1&amp;no_verify=1",
    "mode=auto",
    "mode=legacy",
    "mode=direct",
    "mode=Legacy",
    "mode=modular",
    "mode=",
    "mode=x&mode=auto",
    "mode=direct&socket=/run/libvirt/libvirt-sock",
    "proxy=auto",
    "proxy=native",
    "proxy=netcat",
    "proxy=nc",
    "proxy=NATIVE",
    "netcat=nc",
    "proxy=native&netcat=nc",
    "socket=/run/libvirt/libvirt-sock",
    "keyfile=/run/home/.ssh/id_ed25519",
    "keyfile=~/.ssh/id_ed25519",
    "keyfile=id",
    "keyfile=/run/home/.ssh/id_ed25519.pub",
    "key_file=/x",
    "known_hosts_verify=no",
    "known_hosts_verify=Ignore",
    "known_hosts=/run/home/.ssh/known_hosts",
    "sshauth=privkey",
    "sshauth=privkey,key",
    "sshauth=",
    "auth=none",
    "auth=sasl",
    "auth=",
    "name=lxc:///",
    "name=node1",
    "name=lcx:///",
    "name=lxc:///x",
    "name=",
    "command=ssh",
    "command=ssh%20-4",
    "command=",
    "netcat=nc%20-q0",
    "netcat=",
    "pkipath=pki",
    "tls_priority=NORMAL",
    "authfile=/nonexistent",
    "timeout=5",
    "a=%zz",
    "a=b c",
];

/// libssh does not use the files of the ssh command by default.
const LIBSSH: &str = "lxc+libssh://root@192.0.2.1/?known_hosts=/run/home/.ssh/known_hosts&keyfile=/run/home/.ssh/id_ed25519&";

/// The messages with which virsh fails because of this host, not because of the form of the URI.
const ENVIRONMENT: &[&str] = &[
    "Connection refused",
    "Network is unreachable",
    "resolve",
    "Host key verification failed",
    "was not accepted",
    "Permission denied",
    "virtlxcd-sock",
    "requested authentication type",
    "Cannot read CA certificate",
    // The port belongs to another service.
    "kex_exchange_identification",
    "received from server too large",
];

/// Returns URIs that vary one part at a time, for each transport that works on the test host.
fn uris() -> BTreeSet<String> {
    let mut uris = BTreeSet::new();
    for scheme in SCHEMES {
        uris.insert(format!("{scheme}://root@192.0.2.1/"));
        uris.insert(format!("{scheme}//192.0.2.1/"));
    }
    for scheme in ["lxc+ssh", "lxc+tcp"] {
        uris.extend(AUTHORITIES.iter().map(|it| format!("{scheme}://{it}/")));
        uris.extend(PATHS.iter().map(|it| format!("{scheme}://192.0.2.1{it}")));
        uris.insert(format!("{scheme}://192.0.2.1/x?name=lxc:///"));
        uris.insert(format!("'{scheme}://192.0.2.1/'"));
        uris.insert(format!(" {scheme}://192.0.2.1/ "));
    }
    for start in [
        "lxc+ssh://192.0.2.1/?",
        "lxc+tcp://192.0.2.1/?",
        "lxc+unix:///?",
        LIBSSH,
    ] {
        uris.extend(QUERIES.iter().map(|query| format!("{start}{query}")));
    }
    uris
}

/// Returns the rules that report an error for a device with this URI.
fn errors(uri: &str) -> Vec<&'static str> {
    let uri = uri.replace('&', "&amp;").replace('<', "&lt;");
    let xml = format!(
        r#"<resources><primitive id="f" class="stonith" type="external/libvirt"><instance_attributes id="p">
             <nvpair id="h" name="hostlist" value="node1"/><nvpair id="u" name="hypervisor_uri" value="{uri}"/>
           </instance_attributes></primitive></resources>"#
    );
    let report = Linter::new(Config::default()).report_only(&[SourceFile::new("cib.xml", xml)]);
    let errors = report
        .findings()
        .filter(|it| it.severity == Severity::Error);
    errors.map(|finding| finding.rule.id).collect()
}

#[test]
#[expect(
    clippy::print_stderr,
    reason = "--nocapture shows how many URIs were compared"
)]
#[ignore = "live: needs libvirtd"]
fn errors_agree_with_virsh() {
    const WHAT: &str = "hypervisor URIs with virsh";
    if !require(WHAT, &[Tool::Sshd]) {
        return;
    }
    let Some(host) = LibvirtHost::require(WHAT, &[]) else {
        return;
    };
    for step in [Login::Listening, Login::Known, Login::Open] {
        assert_eq!(host.login(step).unwrap().code, 0);
    }
    let (mut connected, mut refused, mut undecided) = (0, 0, 0);
    let mut disagreements = Vec::new();
    for uri in uris() {
        // Without a terminal, ssh cannot ask for a password. The agent does not quote the URI.
        let virsh = host
            .invocation("setsid")
            .args(["--wait", "virsh", "--quiet", "--connect"]);
        let ran = virsh
            .args(uri.split(' ').filter(|word| !word.is_empty()))
            .arg("uri")
            .run()
            .unwrap();
        let errors = errors(&uri);
        let agrees = if ran.code == 0 {
            connected += 1;
            errors.is_empty()
        } else if ENVIRONMENT.iter().any(|text| ran.stderr.contains(text)) {
            undecided += 1;
            true
        } else {
            refused += 1;
            !errors.is_empty()
        };
        if !agrees {
            disagreements.push(format!(
                "{uri}: {errors:?}, but virsh: {}",
                ran.stderr.trim()
            ));
        }
    }
    eprintln!(
        "URIs: {connected} connect, {refused} are refused for their form, {undecided} fail on this host"
    );
    assert!(disagreements.is_empty(), "{}", disagreements.join("\n"));
    assert!(connected >= 100 && refused >= 100);
}
