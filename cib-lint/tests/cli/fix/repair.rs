//! A finding with one evident remedy has it as a fix and as commands, and the fixes become a plan.

mod approval;
pub(crate) mod cluster;
mod in_place;
mod later;
mod pairs;
mod review;
mod whole_job;

use cib_tests::text::Assertions as _;
use cib_tests::xml::PrimitiveXml;

use crate::support::sandbox::Sandbox;

const NODES: &str = "node 1: nfs1\nnode 2: nfs2\n";
const IPMI: &str = "stonith:fence_ipmilan params lanplus=1 username=fence password_script=/bin/pw";
const DRBD: &str = "\
primitive r0 ocf:linbit:drbd params drbd_resource=r0 op monitor interval=29s role=Promoted op monitor interval=31s role=Unpromoted
clone disk r0 meta promotable=true clone-max=2 notify=true
primitive data Filesystem params device=/dev/drbd0 directory=/srv fstype=xfs op monitor interval=20s timeout=40s
";
const SBD: &str = "\
primitive sbd stonith:external/sbd params pcmk_delay_max=30s
primitive vip IPaddr2 params ip=192.0.2.50 op monitor interval=10s
rsc_defaults rsc-options: resource-stickiness=1000 migration-threshold=5000
";
const DUMP: &str = "==Dumping header on disk /dev/mapper/sbd
Header version     : 2.1
Timeout (watchdog) : 60
Timeout (msgwait)  : 120
==Header on disk /dev/mapper/sbd is dumped
";

/// Returns the terminal report as one line.
fn report(files: &[(&str, &[u8])], arguments: &[&str]) -> String {
    let arguments = [&["--format", "text"], arguments, &["."]].concat();
    let text = Sandbox::new(files).run(&arguments).stdout;
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn lint(definitions: &str, tool: &str) -> String {
    let text = format!(
        "{NODES}primitive f1 {IPMI} ip=192.0.2.1 pcmk_host_list=nfs1 pcmk_delay_base=9 op monitor interval=60s
primitive f2 {IPMI} ip=192.0.2.2 pcmk_host_list=nfs2 op monitor interval=60s
property cib-bootstrap-options: dc-version=2.1.5 cluster-name=nfs
{definitions}"
    );
    report(&[("cib.crm", text.as_bytes())], &["--commands", tool])
}

#[test]
fn constraints_have_commands_in_each_syntax() {
    for (constraints, [by_crm, by_pcs, in_xml]) in [
        (
            "colocation c inf: data disk:Promoted\norder o Mandatory: disk:start data:start\n",
            [
                "run: echo 'order o Mandatory: disk:promote data:start' | crm configure load update -",
                "run: pcs constraint order promote disk then start data kind=Mandatory && pcs constraint remove o",
                r#"starting `data`: `first-action="promote" then-action="start"`"#,
            ],
        ),
        (
            "colocation c inf: data disk\norder o Mandatory: disk:promote data:start\n",
            [
                "run: echo 'colocation c inf: data disk:Promoted' | crm configure load update -",
                "run: pcs constraint colocation add data with Promoted disk score=INFINITY && pcs constraint remove c",
                r#"`with-rsc-role="Promoted"`"#,
            ],
        ),
        (
            "colocation c inf: data disk:Promoted\n",
            [
                "run: crm configure order data-after-disk Mandatory: disk:promote data:start",
                "run: pcs constraint order promote disk then start data",
                r#"<rsc_order id="data-after-disk" first="disk" first-action="promote""#,
            ],
        ),
    ] {
        for (tool, expected) in [("crm", by_crm), ("pcs", by_pcs), ("xml", in_xml)] {
            let text = lint(&format!("{DRBD}{constraints}"), tool);
            text.assert_has(expected);
            assert!(tool == "xml" || !text.contains("-action="), "{text}");
        }
    }
}

#[test]
fn misspelt_default_has_a_crm_command() {
    let text = lint("rsc_defaults rsc-options: resource-stickyness=100\n", "crm");
    let command = r#"run: crm configure rsc_defaults resource-stickiness=100 && cibadmin --delete --scope rsc_defaults --xml-text '<nvpair name="resource-stickyness"/>'"#;
    text.assert_has(command);
}

#[test]
fn one_timeout_satisfies_the_chain_and_the_profile() {
    for (msgwait, value) in [("120", "150s"), ("200", "240s")] {
        let dump = DUMP.replace("120", msgwait);
        let cib = format!(
            "{NODES}{SBD}property cib-bootstrap-options: have-watchdog=true stonith-enabled=true stonith-timeout=60\n"
        );
        let files = [
            ("cib.crm", cib.as_bytes()),
            ("sbd-dump.txt", dump.as_bytes()),
        ];
        let text = report(&files, &["--profile", "sap-hana"]);
        let command = format!("run: crm configure property stonith-timeout={value}");
        text.assert_has(&command);
        assert_eq!(
            text.matches("help: set `stonith-timeout`").count(),
            1,
            "{text}"
        );
    }
}

#[test]
fn long_start_delay_needs_a_drop_in_first() {
    let cib = format!(
        "{NODES}{SBD}property cib-bootstrap-options: have-watchdog=true stonith-timeout=150\n"
    );
    let sbd = b"SBD_DEVICE=/dev/mapper/sbd\nSBD_WATCHDOG_DEV=/dev/watchdog\nSBD_DELAY_START=no\n";
    let files = [
        ("cib.crm", cib.as_bytes()),
        ("sbd-dump.txt", DUMP.as_bytes()),
        ("sbd", sbd),
    ];
    let text = report(&files, &[]);
    let help = "first raise `TimeoutStartSec` of `sbd.service` to 182s; then set `SBD_DELAY_START` to at least 150s";
    text.assert_has(help);
}

#[test]
fn advice_names_dependents_in_missing_files() {
    let dump = DUMP.replace(": 120", ": 70");
    let text = report(&[("sbd-dump.txt", dump.as_bytes())], &[]);
    text.assert_has("first raise `stonith-timeout` to 144s");
}

/// A cluster with mistakes that have one remedy, and with decisions: disabled fencing, a stopped resource and a manual ban.
const BROKEN: &str = r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="version" name="dc-version" value="2.1.5"/>
        <nvpair id="fencing" name="stonith-enabled" value="false"/>
        <nvpair id="sticky" name="resource-stickiness" value="100"/>
        <nvpair id="threshold" name="migration-threshold" value="3"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
    <resources>
      <primitive id="web" class="systemd" type="nginx"/>
      <primitive id="mail" class="systemd" type="postfix">
        <meta_attributes id="mail-meta"><nvpair id="off" name="target-role" value="Stopped"/></meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="cli-ban-web-on-a" rsc="web" role="Started" node="a" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status/>
</cib>
"#;

#[test]
fn fixes_become_a_plan_and_leave_decisions() {
    let broken = BROKEN.as_bytes();
    let sandbox = Sandbox::new(&[("cib.xml", broken), ("repaired.xml", broken)]);
    sandbox.run(&["--fix", "--unsafe-fixes", "repaired.xml"]);
    let left = sandbox.run(&["--format", "json", "repaired.xml"]).stdout;
    for rule in ["resource-without-monitor", "default-among-options"] {
        left.assert_lacks(rule);
    }
    for rule in [
        "fencing-disabled",
        "location-left-by-move",
        "resource-stopped",
    ] {
        left.assert_has(rule);
    }
    for tool in ["pcs", "crm"] {
        let plan = sandbox.run(&["diff", "--format", tool, "cib.xml", "repaired.xml"]);
        for word in [
            "monitor",
            "resource-stickiness=100",
            "migration-threshold=3",
        ] {
            assert!(plan.stdout.contains(word), "{word}: {plan:?}");
        }
    }
}

#[test]
fn plain_fix_adds_nothing() {
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    assert_eq!(sandbox.run(&["--diff", "cib.xml"]).stdout, "");
}

/// Returns the text after all fixes of a cluster with these resources and constraints.
fn fixed(resources: &str, constraints: &str) -> String {
    let (head, _) = BROKEN.split_once("<resources>").unwrap_or_default();
    let cib = format!(
        "{head}<resources>{resources}</resources><constraints>{constraints}</constraints></configuration></cib>"
    );
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
    sandbox.run(&["--fix", "--unsafe-fixes", "cib.xml"]);
    sandbox.read("cib.xml")
}

fn primitive(id: &str, agent: &str, (name, value): (&str, &str)) -> String {
    let primitive = PrimitiveXml::new(id, &format!("ocf:heartbeat:{agent}"));
    primitive.parameters(&[(name, value)]).to_string()
}

#[test]
fn two_findings_get_one_colocation() {
    let resources = [
        primitive("vip", "IPaddr2", ("ip", "192.0.2.9")),
        primitive("www", "Filesystem", ("directory", "/var/www")),
        primitive("web", "apache", ("configfile", "/var/www/httpd.conf")),
    ];
    let constraints = r#"<rsc_colocation id="c" rsc="www" with-rsc="vip" score="INFINITY"/>
        <rsc_order id="a" first="vip" then="web"/><rsc_order id="b" first="www" then="web"/>"#;
    let text = fixed(&resources.concat(), constraints);
    text.assert_has(r#"rsc="web" with-rsc="www""#);
    assert_eq!(text.matches("<rsc_colocation").count(), 2, "{text}");
}

#[test]
fn no_fix_stops_a_resource() {
    for (name, value) in [
        ("target_role", "Stopped"),
        ("target-role", "Stoped"),
        ("is_managed", "false"),
    ] {
        let pair = format!(r#"<nvpair id="p" name="{name}" value="{value}"/>"#);
        let web = format!(
            r#"<primitive id="web" class="systemd" type="nginx"><meta_attributes id="m">{pair}</meta_attributes></primitive>"#
        );
        assert!(fixed(&web, "").contains(&pair), "{pair}");
    }
}
