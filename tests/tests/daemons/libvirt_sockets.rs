//! Follows the helps about libvirt's ports on a real daemon: one that gets its sockets from systemd, and one with `--listen`.

use std::path::Path;

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_tests::libvirt_host;
use cib_tests::lint::ReportOnly as _;
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

const HOST: &str = "192.0.2.1";

/// Creates an authority, and a certificate for the server and for the client.
const CERTIFICATES: &str = r#"set -e
key="-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
openssl req -x509 $key -keyout ca.key -out cacert.pem -subj /CN=authority -addext keyUsage=keyCertSign
for name in server client; do
    openssl req -x509 $key -CA cacert.pem -CAkey ca.key -keyout ${name}key.pem -out ${name}cert.pem -subj /CN=$name \
        -addext basicConstraints=CA:false -addext subjectAltName=IP:192.0.2.1
done"#;

/// How the daemon is started.
#[derive(Debug, Clone)]
enum Start {
    Listen,
    /// By systemd, with the address and the port of `libvirtd-tls.socket` if that is enabled.
    Sockets(Option<(&'static str, u16)>),
}

#[derive(Debug, Clone)]
struct Hypervisor {
    start: Start,
    /// The settings of `libvirtd.conf`.
    settings: Vec<(&'static str, String)>,
    has_certificates: bool,
    /// The port in the URI of the device, which uses TLS. `None` for a device that uses ssh, and so the Unix socket.
    device_port: Option<u16>,
}

impl Hypervisor {
    fn new(start: Start, setting: (&'static str, &str), device_port: Option<u16>) -> Self {
        Self {
            start,
            settings: vec![
                (setting.0, setting.1.to_owned()),
                ("listen_tls", "1".to_owned()),
            ],
            has_certificates: true,
            device_port,
        }
    }

    fn without_certificates(mut self) -> Self {
        self.has_certificates = false;
        self
    }

    fn get(&self, name: &str) -> Option<&str> {
        let (_, value) = self.settings.iter().find(|(own, _)| *own == name)?;
        Some(value.trim_matches('"'))
    }

    fn set(&mut self, name: &'static str, value: String) {
        self.settings.retain(|(own, _)| *own != name);
        self.settings.push((name, value));
    }

    fn conf(&self) -> String {
        let mut lines: Vec<_> = self.settings.clone();
        lines.dedup_by_key(|(name, _)| *name);
        let lines = lines
            .iter()
            .map(|(name, value)| format!("{name} = {value}\n"));
        Vec::from_iter(lines).concat()
    }

    /// Returns the address and the port that `ss -ltnp` would show.
    fn listener(&self) -> Option<(&str, u16)> {
        match self.start {
            Start::Sockets(socket) => socket,
            Start::Listen => (self.get("listen_tls") == Some("1")).then(|| {
                let port = self
                    .get("tls_port")
                    .map_or(16514, |port| port.parse().unwrap());
                (self.get("listen_addr").unwrap_or(HOST), port)
            }),
        }
    }

    fn help(&self, rule: &str) -> Option<String> {
        let uri = match self.device_port {
            Some(port) => format!("qemu+tls://{HOST}:{port}/system"),
            None => format!("qemu+ssh://root@{HOST}/system"),
        };
        let device = format!(
            "primitive f stonith:external/libvirt params hostlist=a hypervisor_uri=\"{uri}\"\n"
        );
        let sources = [
            SourceFile::new("cib.crm", device),
            SourceFile::new("libvirtd.conf", self.conf()),
        ];
        let report = Linter::new(Config::default()).report_only(&sources);
        let finding = report.findings().find(|finding| finding.rule.id == rule);
        finding?.help.clone()
    }

    /// Does what the help says, and nothing else.
    fn follow(&mut self, help: &str) {
        let listener = self.listener();
        let is_open = listener.is_some_and(|(address, _)| address == HOST);
        let real_port = listener.map(|(_, port)| port);
        let has_looked = help.contains("`ss -ltnp`");

        if has_looked && help.contains("use that port both in `hypervisor_uri` and as `tls_port`") {
            self.device_port = real_port;
            self.set("tls_port", format!("\"{}\"", real_port.unwrap()));
        }
        self.has_certificates |=
            help.contains("make sure that the hypervisor and each node have certificates");
        for value in ["0", "1"] {
            if help.contains(&format!("set `listen_tls = {value}`")) {
                self.set("listen_tls", value.to_owned());
            }
        }
        if help.contains("set `listen_addr` to the address used in `hypervisor_uri`") {
            self.set("listen_addr", format!("\"{HOST}\""));
        }

        let Start::Sockets(socket) = &mut self.start else {
            return;
        };
        if !is_open && help.contains("enable and start `libvirtd-tls.socket`") {
            let port = if help.contains("`ListenStream=16600`") {
                16600
            } else {
                16514
            };
            *socket = Some((HOST, port));
        }
        if !is_open && help.contains("put the address into `ListenStream` of `libvirtd-tls.socket`")
        {
            *socket = Some((HOST, real_port.unwrap_or(16514)));
        }
    }

    fn admits_device(&self, certificates: &Path) -> bool {
        let folder = certificates.display();
        let mut conf = format!("auth_unix_rw = \"none\"\n{}", self.conf());
        if self.has_certificates {
            conf = format!(
                "{conf}ca_file = \"{folder}/cacert.pem\"\ncert_file = \"{folder}/servercert.pem\"\nkey_file = \"{folder}/serverkey.pem\"\n"
            );
        }
        let uri = match self.device_port {
            Some(port) => format!("test+tls://{HOST}:{port}/default?pkipath={folder}"),
            None => "test+unix:///default?socket=/run/libvirt/libvirt-sock".to_owned(),
        };
        let ran = match self.start {
            Start::Listen => libvirt_host::connect(&conf, &["--listen"], &uri),
            Start::Sockets(socket) => {
                let socket = socket.map(|(address, port)| format!("{address}:{port}"));
                libvirt_host::connect_with_sockets(&conf, socket.as_deref(), &uri)
            }
        };
        ran.unwrap().code == 0
    }
}

/// Returns each rule with a hypervisor for which it fires, and whether the device connects to that.
fn cases() -> Vec<(&'static str, Hypervisor, bool)> {
    let usual = Some(16514);
    let [closed, open, other_port, loopback] = [
        None,
        Some((HOST, 16514)),
        Some((HOST, 16600)),
        Some(("127.0.0.1", 16514)),
    ]
    .map(Start::Sockets);
    let port = |start: &Start| Hypervisor::new(start.clone(), ("tls_port", "\"16600\""), usual);
    let address =
        |start: &Start| Hypervisor::new(start.clone(), ("listen_addr", "\"127.0.0.1\""), usual);
    let flag =
        |start: &Start, value, port| Hypervisor::new(start.clone(), ("listen_tls", value), port);
    vec![
        ("libvirtd-port-mismatch", port(&open), true),
        ("libvirtd-port-mismatch", port(&other_port), false),
        ("libvirtd-port-mismatch", port(&Start::Listen), false),
        ("libvirtd-listens-elsewhere", address(&open), true),
        ("libvirtd-listens-elsewhere", address(&loopback), false),
        (
            "libvirtd-listens-elsewhere",
            address(&closed).without_certificates(),
            false,
        ),
        ("libvirtd-listens-elsewhere", address(&Start::Listen), false),
        ("libvirtd-not-listening", flag(&open, "0", usual), true),
        (
            "libvirtd-not-listening",
            flag(&closed, "0", usual).without_certificates(),
            false,
        ),
        (
            "libvirtd-not-listening",
            flag(&closed, "0", Some(16600)),
            false,
        ),
        (
            "libvirtd-not-listening",
            flag(&Start::Listen, "0", usual).without_certificates(),
            false,
        ),
        (
            "libvirtd-listen-ignored",
            flag(&closed, "1", usual).without_certificates(),
            false,
        ),
        (
            "libvirtd-listen-ignored",
            flag(&closed, "1", None).without_certificates(),
            true,
        ),
    ]
}

#[test]
#[ignore = "live: needs libvirtd"]
fn device_connects_after_each_help() {
    let what = "the helps about the ports of libvirt";
    if !libvirt_host::require(what) || !require(what, &[Tool::Openssl, Tool::SocketActivate]) {
        return;
    }
    let folder = tempfile::tempdir().unwrap();
    let shell = Invocation::new("sh").args(["-c", CERTIFICATES]);
    let ran = shell.current_dir(folder.path()).run().unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");

    for (rule, mut hypervisor, works) in cases() {
        assert_eq!(
            hypervisor.admits_device(folder.path()),
            works,
            "{hypervisor:?}"
        );
        let help = hypervisor.help(rule).unwrap();
        hypervisor.follow(&help);
        assert!(
            hypervisor.admits_device(folder.path()),
            "{help}: {hypervisor:?}"
        );
        // An open socket does not show in the file, so that info stays.
        let may_stay = rule == "libvirtd-listen-ignored" && hypervisor.device_port.is_some();
        assert!(
            may_stay || hypervisor.help(rule).is_none(),
            "{help}: {hypervisor:?}"
        );
    }

    // The reason why certificates come first.
    let open = Start::Sockets(Some((HOST, 16514)));
    let over_ssh = Hypervisor::new(open, ("listen_tls", "1"), None).without_certificates();
    assert!(!over_ssh.admits_device(folder.path()));
}
