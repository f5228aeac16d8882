//! A mistake is shown once, with its consequences, in the formats for people.

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::Sandbox;

const DISABLED: &str = "rsc_defaults rsc-options: target-role=Stopped\n";
const BAN: &str = "location cli-ban-vip-on-node2 vip role=Started -inf: node2\n";

/// Returns a folder with `cib.crm`: a cluster of two nodes, and `rest`.
fn cluster(uri: &str, rest: &str) -> Sandbox {
    let device = |at| {
        format!(
            "node {at}: node{at}\nprimitive st{at} stonith:external/libvirt params hostlist=node{at} hypervisor_uri=\"{uri}\" pcmk_delay_base={at}0s op monitor interval=60s timeout=60s\nlocation ban{at} st{at} -inf: node{at}\n"
        )
    };
    let text = format!(
        "{}{}primitive vip IPaddr2 params ip=192.0.2.50 op monitor interval=10s timeout=20s\nproperty cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n{rest}",
        device(1),
        device(2)
    );
    Sandbox::new(&[("cib.crm", text.as_bytes())])
}

fn healthy_with(rest: &str) -> Sandbox {
    cluster("qemu+ssh://root@192.0.2.1/system", rest)
}

fn bad_uri() -> Sandbox {
    cluster("qemu+ssh://root@192.0.2.1/vm", "")
}

fn report(sandbox: &Sandbox, format: &str, more: &[&str]) -> String {
    let args = [&["--format", format, "cib.crm"], more].concat();
    sandbox.run(&args).stdout
}

/// Returns the rules of the errors and warnings that the terminal shows.
fn shown(sandbox: &Sandbox, more: &[&str]) -> Vec<String> {
    let text = report(sandbox, "text", more);
    let heads = text
        .lines()
        .filter(|it| it.starts_with("error[") || it.starts_with("warning["));
    heads
        .map(|it| it.split(": ").next().unwrap().to_owned())
        .collect()
}

#[test]
fn formats_for_people_show_cause_once() {
    let sandbox = healthy_with(DISABLED);
    for format in ["text", "markdown", "html", "github", "gitlab"] {
        let text = report(&sandbox, format, &[]);
        text.assert_has("2 fence devices are disabled by");
        text.assert_has("2 nodes cannot be fenced");
        text.assert_lacks("node-without-fencing");
    }
}

#[test]
fn cause_has_highest_severity_of_consequences() {
    let sandbox = healthy_with(DISABLED);
    assert_eq!(shown(&sandbox, &[]), ["error[fence-device-stopped]"]);
    report(&sandbox, "text", &[]).assert_has("\nFailed: 2 errors (and 2 that follow from them)");
    report(&sandbox, "github", &[]).assert_starts("::error file=cib.crm,line=9,");
}

#[test]
fn formats_for_programs_keep_every_finding() {
    let sandbox = healthy_with(DISABLED);
    let count = |format, text| report(&sandbox, format, &[]).matches(text).count();
    assert_eq!(count("concise", "[node-without-fencing]"), 2);
    assert_eq!(count("concise", "error[fence-device-stopped]"), 2);
    assert_eq!(shown(&sandbox, &["--verbose"]).len(), 4);
}

#[test]
fn json_names_cause_of_each_node() {
    let json: Value = serde_json::from_str(&report(&bad_uri(), "json", &[])).unwrap();
    let findings = json["findings"].as_array().unwrap();
    let links = findings.iter().filter_map(|finding| {
        let cause = &findings[usize::try_from(finding["cause"]["index"].as_u64()?).unwrap()];
        assert_eq!(cause["rule"], finding["cause"]["rule"]);
        Some([finding, cause].map(|it| it["subject"]["id"].as_str().unwrap()))
    });
    assert_eq!(
        links.collect::<Vec<_>>(),
        [["node1", "st1"], ["node2", "st2"]]
    );
}

#[test]
fn consequences_of_ignored_cause_appear() {
    let (sandbox, rule) = (bad_uri(), "hypervisor-uri-wrong-path");
    assert_eq!(shown(&sandbox, &[]), [format!("error[{rule}]")]);
    assert_eq!(
        shown(&sandbox, &["--ignore", rule]),
        ["error[node-without-fencing]"]
    );
    let allow = format!("[[allow]]\nrule = \"{rule}\"\nsubject = \"st*\"\nreason = \"test\"\n");
    sandbox.write("cib-lint.toml", allow);
    assert_eq!(shown(&sandbox, &[]), ["error[node-without-fencing]"]);
}

#[test]
fn only_older_baseline_accepts_nodes_with_their_cause() {
    let sandbox = bad_uri();
    let mut json: Value = serde_json::from_str(&report(&sandbox, "json", &[])).unwrap();
    let findings = json["findings"].as_array_mut().unwrap();
    findings.retain(|it| it["cause"].is_null());
    sandbox.write("new.json", json.to_string());
    sandbox.write("old.json", json.to_string().replace(r#""cause":null,"#, ""));
    assert_eq!(
        shown(&sandbox, &["--baseline", "new.json"]),
        ["error[node-without-fencing]"]
    );
    assert_eq!(report(&sandbox, "concise", &["--baseline", "old.json"]), "");
}

#[test]
fn independent_mistakes_stay_separate() {
    let sandbox = healthy_with(&format!("{DISABLED}property startup-fencing=false\n"));
    assert_eq!(
        shown(&sandbox, &[]),
        [
            "error[startup-fencing-disabled]",
            "error[fence-device-stopped]"
        ]
    );
}

#[test]
fn correction_that_disables_fencing_resolves_nothing() {
    let sandbox = healthy_with("property stonith-enabeld=false startup-fencing=false\n");
    assert_eq!(
        shown(&sandbox, &[]),
        [
            "error[startup-fencing-disabled]",
            "warning[option-misspelt]"
        ]
    );
}

#[test]
fn ban_states_its_harm_under_any_name() {
    let harm = "`vip` cannot fail over: ";
    let text = report(&healthy_with(BAN), "text", &[]);
    text.assert_starts(&format!("warning[location-left-by-move]: {harm}"));
    let text = report(&healthy_with(&BAN.replace("cli-ban-", "")), "text", &[]);
    text.assert_has(harm);
}

#[test]
fn ban_in_script_is_info() {
    for (command, expected) in [("ban", "info"), ("move-with-constraint", "warning")] {
        let script = format!(
            "#!/bin/sh\npcs resource create db systemd:db\npcs resource {command} db node1\n"
        );
        let sandbox = Sandbox::new(&[("setup.sh", script.as_bytes())]);
        let text = sandbox.run(&["setup.sh"]).stdout;
        text.assert_has(&format!("{expected}[location-left-by-move]"));
    }
}

#[test]
fn html_gives_no_all_clear_above_outage() {
    let sandbox = healthy_with(BAN);
    for (selected, outcome, verdict) in [
        ("location-left-by-move", ">Failed: ", "Services are at risk"),
        (
            "xml-syntax",
            ">No errors or warnings in ",
            "There is a risk of outages.</span></h1>",
        ),
    ] {
        let page = report(&sandbox, "html", &["--select", selected]);
        page.assert_has(outcome);
        page.assert_has(verdict);
    }

    let page = report(&healthy_with(""), "html", &["--select", "xml-syntax"]);
    page.assert_lacks("risk of outages");
}

#[test]
fn most_urgent_warning_comes_first() {
    let text = report(
        &healthy_with(&format!("{BAN}property maintenance-mode=true\n")),
        "text",
        &[],
    );
    text.assert_starts("warning[location-left-by-move]: `vip` cannot fail over");
}

#[test]
fn sarif_has_one_result_for_a_mistake() {
    let sandbox = bad_uri();
    let sarif = report(&sandbox, "sarif", &[]);
    sarif.assert_lacks(r#""ruleId": "node-without-fencing""#);
    assert_eq!(sarif.matches(r"\nleads to: ").count(), 2);

    let alone = report(
        &healthy_with(DISABLED),
        "sarif",
        &["--ignore", "fence-device-stopped"],
    );
    alone.assert_has(r#""ruleId": "node-without-fencing""#);
}
