//! A team's own checks and overrides in `cib-lint.toml`.

use cib_tests::text::Assertions as _;
use serde_json::{Value, json};

use crate::support::sandbox::{RunOutput, Sandbox};

/// A complete configuration with a template, defaults, old names and a rule.
pub(crate) const CLUSTER: &str = "node 1: n1 attributes site=a
node 2: n2
rsc_template ipmi stonith:fence_ipmilan params passwd=hunter2 op monitor interval=5min
primitive f1 @ipmi params ip=192.0.2.1 pcmk_host_list=n1 pcmk_delay_max=1min
primitive f2 stonith:fence_ipmilan params ip=192.0.2.2 pcmk_host_list=n2 op monitor interval=2min op monitor interval=1h
primitive f3 stonith:fence_kdump op monitor interval=0
primitive vip IPaddr2 params ip=192.0.2.5 op monitor interval=10s op start interval=0
primitive vip2 IPaddr2 params ip=192.0.2.6 meta resource-stickiness=INFINITY op monitor interval=10s enabled=false
primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Master op monitor interval=30s role=Slave
primitive night Dummy meta 2: rule date spec hours=0-6 priority=1 meta 1: priority=9
group web vip meta priority=5
ms db-ms db meta master-max=2
location cli-prefer-web web inf: n1
order db-first db-ms:promote web:start
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync no-quorum-policy=ignore stonith-timeout=3min
rsc_defaults rsc-options: resource-stickiness=50
op_defaults op-options: timeout=40s
";
const COROSYNC: &str = "totem {\n  version: 2\n  token: 3000\n}\nnodelist {\n  node {\n    ring0_addr: n1\n    ring1_addr: b1\n  }\n  node {\n    ring0_addr: n2\n  }\n}\n";
const STICKY: &str = "agent = 'ocf:heartbeat:IP*'\nmeta.resource-stickiness = { min = 100 }";

fn check(body: &str) -> String {
    format!("[[check]]\nid = 'x'\nmessage = 'our rule'\n{body}\n")
}

fn sandbox(settings: &str) -> Sandbox {
    Sandbox::new(&[
        ("cluster.crm", CLUSTER.as_bytes()),
        ("corosync.conf", COROSYNC.as_bytes()),
        ("cib-lint.toml", settings.as_bytes()),
    ])
}

fn run(sandbox: &Sandbox, line: &str) -> RunOutput {
    sandbox.run(&line.split(' ').collect::<Vec<_>>())
}

pub(crate) fn schema(name: &str) -> Value {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/schemas");
    let text = std::fs::read_to_string(format!("{folder}/{name}.schema.json"));
    serde_json::from_str(&text.unwrap()).unwrap()
}

fn fits_settings_schema(settings: &str) -> bool {
    let table: toml::Table = toml::from_str(settings).unwrap();
    jsonschema::is_valid(&schema("settings"), &json!(table))
}

/// Returns the subjects of the findings, followed by `?` if something was not checked.
fn verdict(sandbox: &Sandbox, files: &str) -> String {
    let result = run(sandbox, &format!("--select own --format json {files}"));
    assert!(result.code < 2, "{files}: {}", result.stderr);
    let report: Value = serde_json::from_str(&result.stdout).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    let mut words: Vec<_> = findings
        .map(|it| it["subject"]["id"].as_str().unwrap())
        .collect();
    let mut entries = report["not_checked"].as_array().unwrap().iter();
    words.extend(entries.any(|it| it["cause"] == "check").then_some("?"));
    words.join(" ")
}

#[test]
fn checks_see_effective_values() {
    for (body, expected) in [
        (
            "agent = 'stonith:*'\noperations.monitor.interval = { max = '120s' }",
            "f1 f3",
        ),
        (
            "agent = 'stonith:*'\nparams.password = { absent = true }",
            "f1",
        ),
        (STICKY, "vip"),
        (
            "options.no-quorum-policy = { one-of = ['stop', 'freeze'] }",
            "no-quorum-policy",
        ),
        (
            "options.fencing-timeout = 180\noptions.stonith-enabled = 'yes'",
            "",
        ),
        (
            "options.stonith-enabled = { absent = false }",
            "stonith-enabled",
        ),
        (
            "agent = 'fence_ipmilan'\nparams.pcmk_delay_max = { max = 30, optional = true }",
            "f1",
        ),
        (
            "agent = 'fence_ipmilan'\nparams.power_timeout = '20s'\nparams.lanplus = false",
            "",
        ),
        (
            "agent = 'IPaddr2'\nparams.ip = { like = '192.0.2.*', not = '192.0.2.6' }",
            "vip2",
        ),
        ("agent = 'IPaddr2'\noperations.monitor.timeout = 40", "vip2"),
        (
            "resource = 'web'\noperations.start.timeout = { absent = false, inherit = false }",
            "vip",
        ),
        (
            "resource = 'web'\noperations.stop.on-fail = { not = 'block' }",
            "vip",
        ),
        (
            "resource = 'web'\nmeta.priority = 5\noperations.stop = { absent = true }",
            "",
        ),
        (
            "resource = 'db'\noperations.'monitor:Promoted'.interval = 10",
            "",
        ),
        (
            "resource = 'db'\noperations.monitor.interval = { max = 10 }",
            "db",
        ),
        (
            "kind = 'clone'\nagent = 'Stateful'\nmeta.promoted-max = 2\nmeta.promotable = true",
            "",
        ),
        ("kind = 'clone'\nmeta.clone-max = 2", "?"),
        ("resource = 'night'\nmeta.priority = { min = 5 }", "?"),
        ("resource = 'night'\nmeta.priority = { min = 1 }", ""),
        ("resource = 'night'\nmeta.priority = { min = 10 }", "night"),
        ("agent = 'IPaddr2'\nobject.id = { matches = 'vip' }", "vip2"),
        ("agent = 'Dummy'\ncount = 0", "night"),
        ("agent = 'stonith:*'\ncount = { max = 2 }", "f3"),
        ("agent = 'fence_sbd'\ncount = { min = 1 }", "count"),
        (
            "agent = 'fence_sbd'\noptions.no-quorum-policy = 'stop'",
            "?",
        ),
        ("where.meta.priority = 1\ncount = 0", "?"),
        ("node = '*'\nparams.site = ['a', 'b']", "n2"),
        (
            "node = '*'\nwhere.count = 3\ncorosync.quorum.two_node = 1",
            "",
        ),
        (
            "node = '*'\nwhere.count = 2\ncorosync.quorum.two_node = 1",
            "quorum.two_node",
        ),
        ("constraint = 'cli-*'\ncount = 0", "cli-prefer-web"),
        (
            "kind = 'order'\nobject.kind = 'Mandatory'\nobject.first-action = 'promote'",
            "",
        ),
        ("corosync.totem.token = { min = 5000 }", "totem.token"),
        (
            "corosync.nodelist.node.ring1_addr = { absent = false }",
            "nodelist.node.ring1_addr",
        ),
    ] {
        assert!(fits_settings_schema(&check(body)), "{body}");
        let sandbox = sandbox(&check(body));
        assert_eq!(
            verdict(&sandbox, "cluster.crm corosync.conf"),
            expected,
            "{body}"
        );
    }
}

#[test]
fn unknown_values_are_not_checked() {
    let script = "#!/bin/sh\npcs resource create vip IPaddr2 ip=$IP op monitor interval=$I\n";
    let switched = "#!/bin/sh\npcs resource create a Dummy op monitor interval=5 enabled=$ON\n";
    let role = "ha_cluster_cluster_name: c\nha_cluster_totem:\n  options:\n    - name: join\n      value: 60\n";
    let scores = "node 1: n1\nprimitive a ocf:heartbeat:Dummy\nprimitive b ocf:heartbeat:Dummy\ncolocation c {{ score }}: a b\n";
    for (text, body) in [
        (script, STICKY),
        (script, "params.ip = { like = '10.*' }"),
        (script, "operations.monitor.interval = { max = 10 }"),
        (switched, "operations.monitor = { absent = false }"),
        (script, "options.no-quorum-policy = 'stop'"),
        (script, "agent = 'fence_kdump'\ncount = 0"),
        (script, "agent = 'fence_kdump'\ncount = 1"),
        (script, "corosync.totem.token = 3000"),
        (scores, "kind = 'colocation'\nobject.score = 0"),
        (role, "corosync.quorum.two_node = 1"),
        (COROSYNC, STICKY),
    ] {
        let sandbox = sandbox(&check(body));
        sandbox.write("input", text);
        assert_eq!(verdict(&sandbox, "input"), "?", "{body}");
    }
}

#[test]
fn pcs_output_is_assumed_to_show_all_operations() {
    let output = "Resources:
 Resource: a (class=ocf provider=heartbeat type=Dummy)
  Operations: monitor interval=10s (a-monitor)
 Resource: b (class=ocf provider=heartbeat type=Dummy)
";
    let body = "agent = 'ocf:*'\noperations.monitor.interval = { max = 60 }";
    let sandbox = sandbox(&check(body));
    sandbox.write("input", output);
    assert_eq!(verdict(&sandbox, "input"), "b");
}

#[test]
fn platform_gives_default_of_token() {
    let sandbox = sandbox(&check("corosync.totem.token = { min = 3000 }"));
    sandbox.write("corosync.conf", COROSYNC.replace("  token: 3000\n", ""));
    assert_eq!(verdict(&sandbox, "corosync.conf"), "?");
    assert_eq!(verdict(&sandbox, "--platform rhel-9 corosync.conf"), "");
    assert_ne!(verdict(&sandbox, "--platform sles-15 corosync.conf"), "");
    assert_ne!(verdict(&sandbox, "--platform sles-15 corosync.conf"), "?");
}

#[test]
fn reports_values_that_the_text_only_implies() {
    let sandbox = sandbox(&check("operations.monitor.interval = { max = '1s' }"));
    sandbox.write("setup.sh", "pcs resource create vip IPaddr2 ip=192.0.2.5\n");
    assert_eq!(verdict(&sandbox, "setup.sh"), "vip");
}

#[test]
fn mistakes_have_their_location() {
    for (body, expected) in [
        (
            "agnet = 'x'",
            "4:1: unknown key `agnet`; did you mean `agent`?",
        ),
        ("agent = 1", "4:9: invalid type for `agent`: integer"),
        ("agent = 'stonith:*'", "1:1: the check requires nothing"),
        ("agent = 'IPadr2'\ncount = 0", "4:9: unknown agent `IPadr2`"),
        ("agent = 'stonit:*'\ncount = 0", "did you mean `stonith:*`?"),
        (
            "options.no-quorum-polcy = 'stop'",
            "4:9: unknown cluster option",
        ),
        (
            "options.no-quorum-policy = 'frezze'",
            "4:28: unknown value `frezze`",
        ),
        (
            "options.no-quorum-policy = { min = 'stop' }",
            "4:36: `min` works only",
        ),
        (
            "meta.resource-stickyness = 1",
            "4:6: unknown meta-attribute",
        ),
        ("meta.priority = { mni = 1 }", "4:19: unknown key `mni`"),
        (
            "meta.priority = { min = 2, max = 1 }",
            "4:17: `min` is greater",
        ),
        (
            "meta.priority = { optional = true }",
            "4:17: the condition is missing",
        ),
        (
            "agent = 'stonith:*'\nparams.pasword = { absent = true }",
            "5:8: unknown parameter",
        ),
        (
            "operations.monitr.interval = 1",
            "unknown operation `monitr`",
        ),
        (
            "operations.monitor.interval = { max = '1.5h' }",
            "4:39: invalid value",
        ),
        ("operations.monitor = { max = 1 }", "4:24: name an option"),
        ("corosync.totem.tokn = 1", "did you mean `totem.token`?"),
        ("corosync.totem.token = '30s'", "4:24: invalid value"),
        (
            "kind = 'group'\nparams.ip = 1",
            "5:8: a group has no `params.ip`",
        ),
        (
            "node = '*'\nagent = 'Dummy'\ncount = 1",
            "cannot select both",
        ),
        (
            "params.a = { matches = '(' }",
            "4:24: the regular expression is invalid",
        ),
        (
            "count = 1\n[[check]]\nid = 'x'",
            "6:6: there is already a check `own/x`",
        ),
        (
            "count = 1\n[[override]]\nreason = 'r'\noptions.batch-limit = 1",
            "7:9: no profile has",
        ),
        (
            "count = 1\n[[override]]\noptions.stonith-timeout = 1",
            "the key `reason` is missing",
        ),
    ] {
        let result = run(&sandbox(&check(body)), "cluster.crm");
        assert_eq!(result.code, 2, "{body}");
        assert!(
            result.stderr.contains(expected),
            "{body}: {}",
            result.stderr
        );
    }
    assert!(!fits_settings_schema(&check("agnet = 'x'")));
}

#[test]
fn works_like_a_built_in_rule() {
    let sandbox = sandbox(&check(STICKY));
    let is_reported = |line: &str| {
        let result = run(&sandbox, line);
        assert!(result.code < 2, "{line}: {}", result.stderr);
        result.stdout.contains("own/x")
    };
    assert!(is_reported("--ignore correctness cluster.crm"));
    assert!(is_reported("--select own/x --ignore own cluster.crm"));
    assert!(!is_reported("--ignore own/x cluster.crm"));
    assert!(!is_reported("--select safety cluster.crm"));
    assert!(is_reported("explain own/x") && is_reported("explain own") && is_reported("rules"));
    assert_eq!(
        run(&sandbox, "--select own --severity own=info cluster.crm").code,
        0
    );
    assert_eq!(run(&sandbox, "--ignore own/y cluster.crm").code, 2);

    let report = run(&sandbox, "--format json cluster.crm").stdout;
    assert!(jsonschema::is_valid(
        &schema("report-v1"),
        &serde_json::from_str(&report).unwrap()
    ));
    sandbox.write("baseline.json", report);
    assert!(!is_reported("--baseline baseline.json cluster.crm"));
    sandbox.write(
        "old.crm",
        CLUSTER.replace("stickiness=50", "stickiness=100"),
    );
    assert!(is_reported("diff old.crm cluster.crm"));

    let comment = "# cib-lint: allow(own/x) temporary\nrsc_defaults";
    sandbox.write("allowed.crm", CLUSTER.replace("rsc_defaults", comment));
    assert!(!is_reported("allowed.crm"));
    sandbox.write(
        "cib-lint.toml",
        format!("select = ['safety']\n{}", check(STICKY)),
    );
    assert!(is_reported("cluster.crm"));
    let allow = "[[allow]]\nrule = 'own/x'\nsubject = 'vip'\nreason = 'r'";
    sandbox.write("cib-lint.toml", check(STICKY) + allow);
    assert!(!is_reported("cluster.crm"));
}

#[test]
fn formats_escape_texts_and_mask_secrets() {
    let settings = r#"[[check]]
id = "x"
message = "<img src=x> \u001b[31m\n::error"
help = "<img src=y>"
agent = "fence_ipmilan"
params.password = "swordfish"

[[allow]]
rule = "own/x"
subject = "unused"
reason = "its finding shows this file"
"#;
    let sandbox = sandbox(settings);
    let formats = "text concise json sarif html markdown github gitlab checkstyle junit".split(' ');
    let lines =
        formats.map(|it| format!("--select own,allow-without-effect --format {it} cluster.crm"));
    for line in lines.chain(["explain own/x".into(), "rules --format json".into()]) {
        let output = run(&sandbox, &line).stdout;
        assert!(output.contains("own/x"), "{line}");
        let is_markup = ["html", "markdown", "checkstyle", "junit"]
            .iter()
            .any(|it| line.contains(it));
        assert!(!is_markup || !output.contains("<img"), "{line}");
        for hidden in ["hunter2", "swordfish", "\u{1b}", "\n::error:"] {
            assert!(!output.contains(hidden), "{line}: {hidden}");
        }
    }
}

#[test]
fn reads_shared_files_as_editors_save_them() {
    let sandbox = sandbox("checks = ['team/company.toml']");
    sandbox.write(
        "team/company.toml",
        format!("\u{feff}{}", check(STICKY).replace('\n', "\r\n")),
    );
    assert_eq!(verdict(&sandbox, "cluster.crm"), "vip");
    assert_eq!(
        run(&sandbox, "--output json:team/company.toml cluster.crm").code,
        2
    );
    sandbox.write("team/company.toml", "ignore = ['style']");
    let result = run(&sandbox, "cluster.crm");
    result.assert_stderr_has("company.toml:1:1: unknown key `ignore`");
}

#[test]
fn override_replaces_one_value_of_a_profile() {
    let lint = |condition: &str| {
        let settings =
            format!("[[override]]\noptions.stonith-timeout = {condition}\nreason = 'measured'");
        assert!(fits_settings_schema(&settings));
        run(&sandbox(&settings), "--profile aws,sap-hana cluster.crm").stdout
    };
    let accepted = lint("{ min = '2min' }");
    accepted.assert_lacks("profile-option-differs");
    accepted.assert_has("profile-default-differs");
    lint("{ min = 200 }").assert_has("expects at least `200` (measured)");
}

#[test]
fn sap_examples_report_deviations() {
    let checks = include_str!("../../../../docs/examples/sap-checks.toml");
    let cib = include_str!("../../../../tests/fixtures/healthy/ascs-ers-azure.xml");
    assert!(fits_settings_schema(checks));
    let sandbox = sandbox(checks);
    let corosync = "totem {\ntoken: 30000\njoin: 60\nmax_messages: 20\ntoken_retransmits_before_loss_const: 10\n}
nodelist {\nnode {\nring0_addr: a\nring1_addr: b\n}\n}\nquorum {\nexpected_votes: 2\ntwo_node: 1\n}\n";
    let failed = |old: &str, new: &str| {
        sandbox.write("cib.xml", cib.replace(old, new));
        sandbox.write("corosync.conf", corosync.replace(old, new));
        run(&sandbox, "--select own cib.xml corosync.conf").stdout
    };
    let before = failed("", "");
    for (id, old, new) in [
        ("trento-156f64", "token: 30000", "token: 5000"),
        (
            "trento-205af7",
            "name=\"stonith-enabled\"",
            "name=\"other\"",
        ),
        ("trento-24abcb", "join: 60\n", ""),
        ("trento-373db8", "\"144\"", "\"2min\""),
        ("trento-373db8-arm", "external/sbd", "fence_azure_arm"),
        ("trento-4dd3b5", "\"2000\"", "\"200\""),
        ("trento-58002b", "kind=\"Optional\"", ""),
        ("trento-6b1b58", "\"3000\"", "\"300\""),
        ("trento-7e7f18", "IPaddr2", "Dummy"),
        ("trento-83952d", "Filesystem", "Dummy"),
        ("trento-8d5080", "azure-lb", "Dummy"),
        ("trento-da114a", "ring1_addr: b\n", ""),
        ("trento-de74b2", "external/sbd", "fence_azure_arm"),
        ("trento-f306c2", "\"1000\"", "\"100\""),
        ("trento-fa37c7", "id=\"loc_sap", "id=\"cli-sap"),
        (
            "azure-0003",
            "enabled\" value=\"true",
            "enabled\" value=\"false",
        ),
        ("azure-0004", "\"144\"", "\"1h\""),
        ("azure-0006", "const: 10", "const: 6"),
        ("azure-0009", "messages: 20", "messages: 17"),
        ("azure-0010", "votes: 2", "votes: 3"),
        ("azure-0013", "class=\"stonith\"", "class=\"lsb\""),
    ] {
        let rule = format!("[own/{id}]");
        assert!(
            !before.contains(&rule) && failed(old, new).contains(&rule),
            "{id}: {before}"
        );
    }
    // The cluster is one of ENSA1, and does not fence concurrently.
    for (id, old, new) in [
        ("trento-afda1e", "_ASCS00_", "_SCS00_"),
        (
            "azure-0012",
            "name=\"have-watchdog\"",
            "name=\"concurrent-fencing\"",
        ),
    ] {
        before.assert_has(id);
        failed(old, new).assert_lacks(id);
    }
}
