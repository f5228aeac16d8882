//! The right answers for single mistakes in a cluster of two containers.

use cib_tests::text::Assertions as _;
use serde_json::{Value, json};

use super::parse;
use crate::support::sandbox::Sandbox;

const URI: &str = r#"<nvpair id="uri-b" name="hypervisor_uri" value="lxc+ssh://10.0.0.2/"/>"#;
const ROOT: &str =
    r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">"#;
const BAN: &str = r#"node="b" score="-INFINITY""#;

/// Returns a folder with the healthy `old.xml`, and with `cib.xml`, which has these replacements.
fn cluster(edits: &[(&str, &str)]) -> Sandbox {
    let healthy = format!(
        r#"{ROOT}<configuration>
<crm_config><cluster_property_set id="options"><nvpair id="policy" name="no-quorum-policy" value="stop"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources>
  <primitive id="fence-a" class="stonith" type="external/libvirt"><instance_attributes id="params-a">
    <nvpair id="list-a" name="hostlist" value="a"/>
    <nvpair id="uri-a" name="hypervisor_uri" value="lxc+ssh://10.0.0.1/"/>
    <nvpair id="delay" name="pcmk_delay_base" value="10s"/>
  </instance_attributes></primitive>
  <primitive id="fence-b" type="external/libvirt" class="stonith"><instance_attributes id="params-b">
    <nvpair id="list-b" name="hostlist" value="b"/>{URI}
  </instance_attributes></primitive>
</resources>
<constraints>
  <rsc_location id="ban-a" rsc="fence-a" node="a" score="-INFINITY"/>
  <rsc_location id="ban-b" rsc="fence-b" {BAN}/>
</constraints>
</configuration></cib>"#
    );

    let mut edited = healthy.clone();
    for (right, wrong) in edits {
        edited.assert_has(right);
        edited = edited.replace(right, wrong);
    }
    Sandbox::new(&[
        ("old.xml", healthy.as_bytes()),
        ("cib.xml", edited.as_bytes()),
    ])
}

fn core_checks(sandbox: &Sandbox, args: &[&str]) -> Value {
    parse(&sandbox.run(&[&["--format=json"], args].concat()))["core_checks"].take()
}

#[test]
fn broken_differs_from_unknown() {
    let (uri, agent) = ("lxc+ssh://10.0.0.2/", r#"external/libvirt" class"#);
    for (right, wrong, verdict, rule) in [
        ("+ssh", "+tcp", "fenceable", None),
        (r#"value="b""#, r#"value="b,gone""#, "fenceable", None),
        (agent, r#"fence_of_our_own" class"#, "unknown", None),
        (
            uri,
            "lxc+ssh://localhost:2222/",
            "disputed",
            Some("hypervisor-uri-local"),
        ),
        (
            r#"value="b""#,
            r#"value="b:a""#,
            "broken",
            Some("fence-domain-of-another-node"),
        ),
        (uri, "lxc:///", "broken", Some("hypervisor-uri-local")),
        (
            agent,
            r#"external/libvrit" class"#,
            "broken",
            Some("agent-misspelt"),
        ),
        (
            agent,
            r#"external/ssh" class"#,
            "broken",
            Some("fence-agent-for-testing"),
        ),
    ] {
        let sandbox = cluster(&[(right, wrong)]);
        let run = sandbox.run(&["fencing", "--format=json", "cib.xml"]);
        let report = parse(&run);
        let expected = json!({ "node": "b", "verdict": verdict, "rules": rule.as_slice() });
        assert_eq!(report["verdicts"][1], expected, "{wrong}");
        assert_eq!(report["verdicts"][0]["verdict"], "fenceable", "{wrong}");
        assert_eq!(
            report["outcome"] == "passed",
            verdict == "fenceable",
            "{wrong}"
        );
        assert_eq!(run.code == 1, verdict == "broken", "{wrong}");

        let diff = sandbox.run(&["diff", "old.xml", "cib.xml"]).stdout;
        assert_eq!(
            diff.contains("b can no longer be fenced"),
            verdict == "broken",
            "{diff}"
        );
    }
}

#[test]
fn general_finding_fails_the_check_that_it_concerns() {
    let among_meta = format!(
        r#"</instance_attributes><meta_attributes id="m">{URI}</meta_attributes><instance_attributes id="i">"#
    );
    for (right, wrong, check) in [
        (BAN, r#"node="b" score="inf""#, 1),
        (BAN, r#"node="b""#, 1),
        (URI, "", 2),
        (URI, &among_meta, 2),
        ("hypervisor_uri", "hypervisor_url", 2),
        ("no-quorum-policy", "no-quorum-polcy", 3),
    ] {
        let sandbox = cluster(&[(right, wrong)]);
        for args in [
            &["cib.xml"][..],
            &["--select=area:fencing,area:quorum", "cib.xml"],
        ] {
            assert_eq!(
                core_checks(&sandbox, args)[check]["result"],
                "failed",
                "{wrong} {args:?}"
            );
        }
    }
}

#[test]
fn unreadable_score_without_schema_fails() {
    let sandbox = cluster(&[(ROOT, "<cib>"), (BAN, r#"node="b" score="inf""#)]);
    assert_eq!(core_checks(&sandbox, &["cib.xml"])[1]["result"], "failed");
}

#[test]
fn working_setup_passes_with_its_warnings() {
    let checks = core_checks(&cluster(&[("+ssh", "+tcp"), ("10s", "0s")]), &["cib.xml"]);
    for (check, rule) in [(0, "fence-race"), (2, "hypervisor-uri-unencrypted")] {
        assert_eq!(checks[check]["result"], "passed");
        assert!(checks[check]["reason"].is_string());
        let causes = checks[check]["causes"].as_array().unwrap();
        assert!(causes.contains(&json!(rule)), "{causes:?}");
    }
}

#[test]
fn every_format_says_what_two_nodes_need() {
    let sandbox = cluster(&[]);
    for format in ["text", "github", "gitlab", "sarif", "junit", "checkstyle"] {
        let report = sandbox
            .run(&["--format", format, "--verbose", "cib.xml"])
            .stdout;
        report.assert_has("safe with `two_node` or a quorum device");
    }
}

#[test]
fn ignored_rule_hides_no_race() {
    let sandbox = cluster(&[("ssh://10.0.0.2", "shh://10.0.0.2"), ("10s", "0s")]);
    assert_eq!(sandbox.run(&["--select=fence-race", "cib.xml"]).code, 1);
}

#[test]
fn names_the_ban_that_confines_a_shared_device() {
    let sandbox = cluster(&[
        (r#"value="a""#, r#"value="a,b""#),
        (r#"value="b""#, r#"value="gone""#),
    ]);
    let report = sandbox.run(&["--format=json", "cib.xml"]).stdout;
    report.assert_has("remove location constraint `ban-a`");
}

#[test]
fn hand_typed_root_ranks_after_fencing() {
    let disabled = (
        r#"no-quorum-policy" value="stop"#,
        r#"stonith-enabled" value="false"#,
    );
    let report = cluster(&[(ROOT, "<cib>"), disabled])
        .run(&["--format=text", "cib.xml"])
        .stdout;
    report.assert_starts("error[fencing-disabled]");
    report.assert_has(r#"admin_epoch="0" epoch="0" num_updates="0""#);
}

#[test]
fn dollar_in_output_of_pcs_is_literal() {
    let text = "Cluster Name: shop\nCorosync Nodes:\n a b\nPacemaker Nodes:\n a b\n\nResources:\n\nStonith Devices:
  Resource: fence (class=stonith type=external/libvirt)
    Attributes: params
      hostlist=a,b
      hypervisor_uri=qemu+tcp://$HOST_IP/system
Fencing Levels:\n\nCluster Properties:\n dc-version: 2.1.5\n";
    let checks = core_checks(&Sandbox::new(&[("pcs.txt", text.as_bytes())]), &["pcs.txt"]);
    assert_eq!([&checks[0]["result"], &checks[2]["result"]], ["failed"; 2]);
}

#[test]
fn bans_assign_cloud_devices_to_two_nodes() {
    let text = "node 1: a\nnode 2: b
primitive fence-a stonith:fence_gce params port=a zone=europe-west1-b project=shop-prod
primitive fence-b stonith:fence_gce params port=b zone=europe-west1-c project=shop-prod
location ban-a fence-a -inf: a
location ban-b fence-b -inf: b
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n";
    let outcome_of = |text: &str| {
        let sandbox = Sandbox::new(&[("cib.crm", text.as_bytes())]);
        parse(&sandbox.run(&["fencing", "--format=json", "cib.crm"]))["outcome"].take()
    };
    for (right, wrong, outcome) in [
        ("", "", "passed"),
        ("port=b", "port=other", "unknown"),
        ("node 2: b", "node 2: b\nnode 3: c", "failed"),
        // The agent lists only the nodes in its own zone.
        ("location ban-b fence-b -inf: b", "", "unknown"),
    ] {
        assert_eq!(outcome_of(&text.replace(right, wrong)), outcome, "{wrong}");
    }
    let one_zone = text.replace("west1-c", "west1-b");
    assert_eq!(
        outcome_of(&one_zone.replace("location ban-b fence-b -inf: b", "")),
        "failed"
    );
}

#[test]
fn doubtful_setup_is_neither_broken_nor_fenceable() {
    let devices = "primitive real stonith:fence_xvm params pcmk_host_list=\"a b\"
primitive dummy stonith:fence_dummy params pcmk_host_list=a\n";
    let alias = "primitive real stonith:fence_xvm params pcmk_host_map=\"a:b;b:b2\"\n".to_owned();
    for (text, verdict) in [
        (
            format!("node 1: a\nnode 2: b\n{devices}fencing_topology a: dummy,real\n"),
            "disputed",
        ),
        (
            format!("{devices}fencing_topology attr:rack=1 dummy\n"),
            "unknown",
        ),
        (alias, "disputed"),
    ] {
        let text = text
            + "property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n";
        let sandbox = Sandbox::new(&[("cib.crm", text.as_bytes())]);
        let report = parse(&sandbox.run(&["fencing", "--format=json", "cib.crm"]));
        assert_eq!(report["verdicts"][0]["verdict"], verdict, "{text}");
    }
}

#[test]
fn node_with_only_kdump_fails_the_lint() {
    let text = "node 1: a\nnode 2: b
primitive kdump stonith:fence_kdump params pcmk_host_list=\"a b\"
primitive real stonith:fence_xvm params pcmk_host_list=a
fencing_topology a: kdump real
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n";
    let report = Sandbox::new(&[("cib.crm", text.as_bytes())])
        .run(&["cib.crm"])
        .stdout;
    report.assert_has("error[node-without-fencing]");
}

#[test]
fn typed_cib_with_nodes_and_resources_is_whole() {
    let sandbox = cluster(&[]);
    let typed = r#"<cib><configuration><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
        <resources><primitive id="web" class="systemd" type="nginx"/></resources></configuration></cib>"#;
    sandbox.write("typed.xml", typed);
    assert_eq!(core_checks(&sandbox, &["typed.xml"])[0]["result"], "failed");
}
