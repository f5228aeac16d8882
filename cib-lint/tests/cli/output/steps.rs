//! A help with three or more steps is a numbered list in the formats for people, and one line in the others.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

const CIB: &str = "primitive f stonith:external/libvirt params hostlist=a hypervisor_uri=\"qemu+ssh://root@kvm1/system\"\n";
const THREE_STEPS: &str = "listen_tls = 0\nlisten_tcp = 1\n";
const TWO_STEPS: &str = "listen_tls = 0\nmax_client = 5\n";
const SENTENCE: &str = "unless other programs need the port, set `listen_tcp = 0`, disable and stop `libvirtd-tcp.socket`, and restart `libvirtd`";

fn report(conf: &str, rule: &str, format: &str) -> String {
    let sandbox = Sandbox::new(&[
        ("cib.crm", CIB.as_bytes()),
        ("libvirtd.conf", conf.as_bytes()),
    ]);
    let args = [
        "--select",
        rule,
        "--verbose",
        "--format",
        format,
        "cib.crm",
        "libvirtd.conf",
    ];
    sandbox.run(&args).stdout
}

#[test]
fn three_steps_are_numbered() {
    for (format, list) in [
        (
            "text",
            "  help: unless other programs need the port,\n    1. set `listen_tcp = 0`\n    2. disable and stop `libvirtd-tcp.socket`\n    3. restart `libvirtd`\n",
        ),
        (
            "markdown",
            "the port,<ol><li>set `listen_tcp = 0`</li><li>disable and stop",
        ),
        (
            "html",
            "the port,</p><ol><li>set <code>listen_tcp = 0</code></li><li>disable and stop",
        ),
    ] {
        let report = report(THREE_STEPS, "libvirtd-open-without-need", format);
        report.assert_has(list);
    }
}

#[test]
fn two_steps_stay_a_sentence() {
    for format in ["text", "markdown", "html"] {
        let report = report(TWO_STEPS, "libvirtd-setting-unknown", format);
        report.assert_has("? Afterwards, restart");
    }
}

#[test]
fn other_formats_have_one_line() {
    for format in ["json", "sarif", "github", "gitlab", "checkstyle", "junit"] {
        let report = report(THREE_STEPS, "libvirtd-open-without-need", format);
        assert!(report.contains(SENTENCE), "{format}: {report}");
    }
}
