//! Compares the findings about libvirt's daemon settings and domains with libvirt itself.

use std::time::Duration;

use cib_lint::{Config, Linter};
use cib_model::libvirt::LibvirtdConf;
use cib_model::{SourceFile, Version, facts};
use cib_tests::libvirt_host::{self, LibvirtHost};
use cib_tests::lint::ReportOnly as _;
use cib_tests::run::{Invocation, RunError};
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};

/// Files that the daemon accepts.
const GOOD: &[&str] = &[
    "",
    "# c\n\n\t\n",
    "listen_tcp = 1",
    "  listen_tcp=+1  # c # d\n",
    "listen_tcp = 01\r\nlisten_tls = 0\r\n",
    "listen_tcp = 1; listen_tls = 0;\n",
    "x = 1 ; # c\n",
    "x = 1\ry = 2\n",
    "auth_tcp = \"none\"#c\n",
    "auth_tcp = 'polkit'\n",
    "tcp_port = \"abc\"\n",
    "tcp_port = \"\"\n",
    "listen_addr = \"é\"\n",
    "x = 'a\"b'\n",
    "x = \"a\\\" # b\"\n",
    "x = \"\"\"a\nb\"c\"\"\"\n",
    "x=\"\"\"\"\"\" \n",
    "tls_allowed_dn_list = [\"a\", \"b\"]\n",
    "tls_allowed_dn_list = [\n\n\"a\",\n \"b\",\n]\n",
    "sasl_allowed_username_list = []\n",
    "x = [1, \"a\", 'b', -2]\n",
    "x = [[1,2\n], [\"a\"]] # c\n",
    "keepalive_interval = -1\n",
    "foo = 1\nLISTEN_TCP = 7\n",
    "listen_tcp = 1\nlisten_tcp = \"later ones do not count\"\n",
];

/// Files with which the daemon does not start.
const BAD: &[&str] = &[
    "listen_tcp\n",
    "listen_tcp =\n",
    "listen_tcp = \n1\n",
    "listen_tcp\n= 1\n",
    "listen_tcp = yes\n",
    "listen_tcp = true\n",
    "listen_tcp = \"1\"\n",
    "listen_tcp = 2\n",
    "listen_tcp = -1\n",
    "listen_tcp = -0\n",
    "listen_tcp = 1x\n",
    "listen_tcp = 1.5\n",
    "listen_tcp = 99999999999999999999\n",
    "listen_tcp == 1\n",
    "listen_tcp: 1\n",
    "listen_tcp = 1 listen_tls = 0\n",
    "listen_tcp = 1;; listen_tls = 0\n",
    "listen_tcp = -\n",
    "listen_tcp = +-1\n",
    "listen_tcp = 1 // c\n",
    "x = 1\u{c}\n",
    "= 1\n",
    "1x = 1\n",
    "_x = 1\n",
    "x-y = 1\n",
    "é = 1\n",
    "\u{feff}listen_tcp = 1\n",
    "[main]\n",
    "; c\n",
    "\"listen_tcp\" = 1\n",
    "tcp_port = 16509\n",
    "tcp_port = \"16509\n",
    "tcp_port = '16509\n",
    "tcp_port = \"165\"09\"\n",
    "tcp_port = \"\"\"a\n",
    "x = \"a\nb\"\n",
    "# a\rb\n",
    "auth_tcp = none\n",
    "auth_tcp = \"NONE\"\n",
    "auth_tcp = \"\"\n",
    "auth_tls = \"x509\"\n",
    "auth_tcp = [\"none\"]\n",
    "listen_addr = 127.0.0.1\n",
    "max_clients = -5\n",
    "unix_sock_rw_perms = 0770\n",
    "tls_allowed_dn_list = \"a\"\n",
    "tls_allowed_dn_list = [1]\n",
    "tls_allowed_dn_list = [[\"a\"]]\n",
    "x = [\"a\" \"b\"]\n",
    "x = [\"a\"; \"b\"]\n",
    "x = [,\"a\"]\n",
    "x = [\"a\",,\"b\"]\n",
    "x = [\"a\", # c\n\"b\"]\n",
    "x = [\n",
    "x = [1,\n",
    "x = [a]\n",
    "x = [1]]\n",
    "listen_tcp = \"x\"\nlisten_tcp = 1\n",
];

/// Returns whether the model accepts the file: no syntax problems, and a valid value for every effective setting.
fn model_accepts(text: &str) -> bool {
    let source = SourceFile::new("libvirtd.conf", text);
    let conf = LibvirtdConf::parse(&source);
    let is_read = |setting: &facts::DaemonSetting| {
        conf.get(setting.name).is_none_or(|written| {
            let refused = |text| !setting.values.is_empty() && !setting.values.contains(&text);
            written.value.is_a(setting.kind) && !written.value.text().is_some_and(refused)
        })
    };
    conf.problems.is_empty() && facts::daemon_settings().iter().all(is_read)
}

#[test]
fn model_accepts_only_good_files() {
    for text in GOOD {
        assert!(model_accepts(text), "{text:?}");
    }
    for text in BAD {
        assert!(!model_accepts(text), "{text:?}");
    }
}

#[test]
#[ignore = "offline: needs libvirtd"]
fn libvirtd_accepts_only_good_files() {
    if !require("files of libvirtd with libvirtd", &[Tool::Libvirtd]) {
        return;
    }
    // After it has read the file, the daemon fails either at its sockets or at a driver, whichever comes first.
    let accepted = [
        "Failed to bind socket",
        "Driver state initialization failed",
    ];
    for (texts, verdicts) in [(GOOD, &accepted[..]), (BAD, &["Can't load config file"])] {
        for text in texts {
            let ran = tools::libvirtd(text).unwrap();
            let is_expected = verdicts.iter().any(|it| ran.stderr.contains(it));
            assert!(is_expected, "{text:?}: {}", ran.stderr);
        }
    }
}

/// If the daemon rejects a value of the wrong type, it must know the setting and its type. It ignores a later release's.
#[test]
#[ignore = "offline: needs libvirtd"]
fn libvirtd_knows_every_setting_in_facts() {
    if !require("settings of libvirtd with libvirtd", &[Tool::Libvirtd]) {
        return;
    }
    // It prints `libvirtd (libvirt) 9.0.0`.
    let ran = Invocation::new("libvirtd").arg("--version").run().unwrap();
    let installed: Version = ran
        .stdout
        .split_whitespace()
        .last()
        .unwrap()
        .parse()
        .unwrap();

    for setting in facts::daemon_settings() {
        let wrong = match setting.kind {
            facts::DaemonSettingKind::Flag => "2",
            facts::DaemonSettingKind::Unsigned => "-1",
            facts::DaemonSettingKind::Text => "[]",
            facts::DaemonSettingKind::Integer | facts::DaemonSettingKind::List => "\"a\"",
        };
        // The harness sets the socket folder in the first line, and the first value wins.
        if setting.name == "unix_sock_dir" {
            continue;
        }
        let ran = tools::libvirtd(&format!("{} = {wrong}\n", setting.name)).unwrap();
        let refused = ran.stderr.contains("Can't load config file");
        let is_read = setting
            .since
            .is_none_or(|since| installed >= since.parse().unwrap());
        assert_eq!(refused, is_read, "{}: {}", setting.name, ran.stderr);
    }
}

/// The attributes and children of a domain, and whether libvirt accepts it.
const DOMAINS: &[(&str, &str, bool)] = &[
    ("type='lxc'", "<name>node1</name>", true),
    ("type=\"test\" id='7'", "<name>two words</name>", true),
    ("", "<name>node1</name>", false),
    ("type=''", "<name>node1</name>", false),
    ("type='docker'", "<name>node1</name>", false),
    ("type='LXC'", "<name>node1</name>", false),
    ("type='test'", "", false),
    ("type='test'", "<name></name>", false),
    ("type='test'", "<name>a/b</name>", false),
    (
        "type='test'",
        "<name>a</name><uuid>4dea22b3-1d52-d8f3-2516-782e98ab3fa0</uuid>",
        true,
    ),
    (
        "type='test'",
        "<name>a</name><uuid> 4DEA22B31D52D8F32516782E98AB3FA0\n</uuid>",
        true,
    ),
    (
        "type='test'",
        "<name>a</name><uuid>4dea22b31d52-d8f32516782e98ab3fa0</uuid>",
        true,
    ),
    (
        "type='test'",
        "<name>a</name><uuid>4--dea22b31d52d8f32516782e98ab3fa0</uuid>",
        false,
    ),
    (
        "type='test'",
        "<name>a</name><uuid>-4dea22b31d52d8f32516782e98ab3fa0</uuid>",
        true,
    ),
    (
        "type='test'",
        "<name>a</name><uuid>4dea22b31d52d8f32516782e98ab3fa0-</uuid>",
        false,
    ),
    (
        "type='test'",
        "<name>a</name><uuid>4dea22b3-1d52-d8f3-2516</uuid>",
        false,
    ),
    ("type='test'", "<name>a</name><uuid>17031</uuid>", false),
];

#[test]
fn cib_lint_accepts_only_valid_domains() {
    for (attributes, children, taken) in DOMAINS {
        let text = domain_xml(attributes, children);
        let mut config = Config::default();
        config.rules = cib_rules::find("domain-definition-invalid")
            .into_iter()
            .collect();
        let report =
            Linter::new(config).report_only(&[SourceFile::new("domain.xml", text.as_str())]);
        assert_eq!(report.findings().count() == 0, *taken, "{text}");
    }
}

#[test]
#[ignore = "offline: needs virsh"]
fn libvirt_accepts_only_valid_domains() {
    if !require("domains with virsh", &[Tool::Virsh]) {
        return;
    }
    for (attributes, children, taken) in DOMAINS {
        let text = domain_xml(attributes, children);
        let ran = tools::define_domain(&text).unwrap();
        assert_eq!(ran.code == 0, *taken, "{text}: {}", ran.stderr);
    }
}

fn domain_xml(attributes: &str, children: &str) -> String {
    format!(
        "<domain {attributes}>{children}<memory>65536</memory><os><type>hvm</type></os></domain>"
    )
}

/// The daemon's settings, a device's URI, and whether the daemon admits the device when started with `--listen`. The
/// host is 192.0.2.1.
const CONNECTIONS: &[(&str, &str, bool)] = &[
    (
        "listen_tcp = 1\nauth_tcp = \"none\"\n",
        "tcp://192.0.2.1/",
        true,
    ),
    (
        "listen_tcp = 0\nauth_tcp = \"none\"\n",
        "tcp://192.0.2.1/",
        false,
    ),
    ("auth_tcp = \"none\"\n", "tcp://192.0.2.1/", false),
    (
        "listen_tcp = 1\nlisten_tcp = 0\nauth_tcp = \"none\"\n",
        "tcp://192.0.2.1/",
        true,
    ),
    (
        "listen_tcp = 1\nauth_tcp = \"none\"\n",
        "tcp://192.0.2.1:16500/",
        false,
    ),
    (
        "listen_tcp = 1\nauth_tcp = \"none\"\ntcp_port = \"16500\"\n",
        "tcp://192.0.2.1/",
        false,
    ),
    (
        "listen_tcp = 1\nauth_tcp = \"none\"\ntcp_port = \"16500\"\n",
        "tcp://192.0.2.1:16500/",
        true,
    ),
    (
        "listen_tcp = 1\nauth_tcp = \"none\"\nlisten_addr = \"127.0.0.1\"\n",
        "tcp://192.0.2.1/",
        false,
    ),
    (
        "listen_tcp = 1\nauth_tcp = \"none\"\nlisten_addr = \"192.0.2.1\"\n",
        "tcp://192.0.2.1/",
        true,
    ),
    (
        "listen_tcp = 1\nauth_tcp = \"none\"\nlisten_addr = \"0.0.0.0\"\n",
        "tcp://192.0.2.1/",
        true,
    ),
    (
        "listen_tcp = 1\nauth_tcp = \"sasl\"\n",
        "tcp://192.0.2.1/",
        false,
    ),
    ("listen_tcp = 1\n", "tcp://192.0.2.1/", false),
    (
        "listen_tcp = 1\nauth_tcp = \"polkit\"\n",
        "tcp://192.0.2.1/",
        false,
    ),
    (
        "listen_tcp = 1\nauth_tcp = \"none\"\nauth_tcp = \"sasl\"\n",
        "tcp://192.0.2.1/",
        true,
    ),
];

/// The rules that explain why a device cannot connect.
const REFUSALS: [&str; 4] = [
    "libvirtd-asks-for-credentials",
    "libvirtd-listens-elsewhere",
    "libvirtd-not-listening",
    "libvirtd-port-mismatch",
];

/// Returns whether any of these rules reports a finding for a device with this URI and these daemon settings.
fn has_finding(rules: &[&str], uri: &str, conf: &str) -> bool {
    let cib = format!(
        r#"<resources><primitive id="f" class="stonith" type="external/libvirt"><instance_attributes id="p">
             <nvpair id="h" name="hostlist" value="node1"/>
             <nvpair id="u" name="hypervisor_uri" value="{uri}"/>
           </instance_attributes></primitive></resources>"#
    );
    let sources = [
        SourceFile::new("cib.xml", cib),
        SourceFile::new("libvirtd.conf", conf),
    ];
    let mut config = Config::default();
    config.rules = rules.iter().filter_map(|id| cib_rules::find(id)).collect();
    let report = Linter::new(config).report_only(&sources);
    report.findings().count() > 0
}

#[test]
fn refused_connections_have_findings() {
    for (conf, uri, is_let_in) in CONNECTIONS {
        let title = format!("{conf:?} {uri}");
        let refused = has_finding(&REFUSALS, &format!("lxc+{uri}"), conf);
        assert_eq!(refused, !is_let_in, "{title}");
    }
}

#[test]
#[ignore = "live: needs libvirtd"]
fn connection_findings_match_libvirtd() {
    if !libvirt_host::require("who is let in by libvirtd") {
        return;
    }
    for (conf, uri, is_let_in) in CONNECTIONS {
        let title = format!("{conf:?} {uri}");
        // Put our own settings first. With TLS enabled, the daemon would exit for lack of certificates.
        let whole = format!("auth_unix_rw = \"none\"\nlisten_tls = 0\n{conf}");
        // The test driver needs no hypervisor, but still runs in the daemon.
        let uri = format!("test+{uri}default");
        let ran = libvirt_host::connect(&whole, &["--listen"], &uri).unwrap();
        assert_eq!(ran.code, i32::from(!is_let_in), "{title}: {}", ran.stderr);
    }
}

/// Settings with a syntax of their own. The daemon checks most of them only after it has read the file.
const VALUES: &[&str] = &[
    r#"listen_addr = "192.0.2.1""#,
    r#"listen_addr = "*""#,
    r#"listen_addr = "192.0.2.1,192.0.2.2""#,
    r#"listen_addr = "192.0.2.1:16509""#,
    r#"listen_addr = """#,
    r#"unix_sock_ro_perms = "777""#,
    r#"unix_sock_rw_perms = "0778""#,
    r#"log_outputs = "3:stderr  1:file:/run/x.log""#,
    r#"log_outputs = """#,
    r#"log_outputs = "3:syslog""#,
    r#"log_outputs = "5:stderr""#,
    r#"log_filters = "1:+qemu 3:*""#,
    r#"log_filters = "qemu""#,
    r#"log_filters = "1:""#,
    r#"host_uuid = "4dea22b3-1d52-d8f3-2516-782e98ab3fa0""#,
    r#"host_uuid = "00000000-0000-0000-0000-000000000000""#,
    r#"host_uuid_source = "dmi""#,
    r#"access_drivers = ["none"]"#,
    r#"access_drivers = ["selinux"]"#,
    "log_level = 0",
    "log_level = 5",
    "tcp_min_ssf = 112",
    "tcp_min_ssf = 56",
    "max_workers = 0",
];

#[test]
#[ignore = "live: needs libvirtd"]
fn invalid_values_match_libvirtd() {
    if !libvirt_host::require("the values with which libvirtd starts") {
        return;
    }
    for line in VALUES {
        let conf = format!(
            "auth_unix_rw = \"none\"\nlisten_tls = 0\nlisten_tcp = 1\nauth_tcp = \"none\"\n{line}\n"
        );
        let ran =
            libvirt_host::connect(&conf, &["--listen"], "test+tcp://192.0.2.1/default").unwrap();
        let is_reported = has_finding(&["libvirtd-setting-invalid"], "lxc+tcp://192.0.2.1/", &conf);
        assert_eq!(is_reported, ran.code != 0, "{line}: {}", ran.stderr);
    }
}

#[test]
#[ignore = "live: needs libvirtd"]
fn libvirtd_opens_no_port_without_listen() {
    let conf = "listen_tcp = 1\nauth_tcp = \"none\"\n";
    assert!(has_finding(
        &["libvirtd-listen-ignored"],
        "lxc+tcp://192.0.2.1/",
        conf
    ));
    if libvirt_host::require("what libvirtd opens without --listen") {
        let conf = format!("auth_unix_rw = \"none\"\n{conf}");
        let ran = libvirt_host::connect(&conf, &[], "test+tcp://192.0.2.1/default").unwrap();
        assert_eq!(ran.code, 1, "{}", ran.stderr);
        ran.assert_stderr_has("Connection refused");
    }
}

#[test]
#[ignore = "live: needs libvirtd"]
fn libvirt_host_stays_up_and_can_freeze() {
    let Some(host) = LibvirtHost::require("a host of libvirt that stays", &["ct1", "two words"])
    else {
        return;
    };
    let list = |uri: &str| {
        let args = ["--quiet", "--connect", uri, "list", "--all", "--name"];
        host.invocation("virsh").args(args).run().unwrap()
    };
    for address in ["192.0.2.1", "192.0.2.2"] {
        let listed = list(&format!("lxc+tcp://{address}/"));
        assert_eq!(listed.stdout.trim(), "ct1\ntwo words", "{listed:?}");
        let listed = list(&format!("test+tcp://{address}/default"));
        assert_eq!(listed.stdout.trim(), "test", "{listed:?}");
    }
    assert_eq!(host.freeze().unwrap().code, 0);
    let silent = host
        .invocation("virsh")
        .args(["--connect", "lxc+tcp://192.0.2.1/", "uri"])
        .limit(Duration::from_secs(2))
        .run();
    assert!(
        matches!(silent, Err(RunError::TimedOut { .. })),
        "{silent:?}"
    );
}
