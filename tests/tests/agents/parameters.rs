//! Checks the findings about parameters against the real agents. No call contacts a device.

use std::collections::BTreeMap;
use std::fs;
use std::net::{IpAddr, Ipv4Addr, TcpListener};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use cib_lint::{Config, Linter, Safety, Severity};
use cib_model::facts::{self, Agent, ReadBoolean};
use cib_model::{Cluster, SourceFile, parse};
use cib_rules::{Example, find};
use cib_tests::cases;
use cib_tests::lint::ReportOnly as _;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::{announce, assert_ignored, require};
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

const AGENTS: &str = "/usr/lib/ocf/resource.d/heartbeat";

/// A mock `ipmitool` that always reports power on and records its arguments.
struct Ipmitool {
    folder: tempfile::TempDir,
}

impl Ipmitool {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let program = folder.path().join("ipmitool");
        let told = folder.path().join("told");
        let script = format!(
            "#!/bin/sh\necho \"$*\" >{}\necho Chassis Power is on\n",
            told.display()
        );
        fs::write(&program, script).unwrap();
        fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
        Self { folder }
    }

    /// Runs `fence_ipmilan` with these parameters, as Pacemaker does.
    fn run_agent<'a>(&self, parameters: impl IntoIterator<Item = (&'a str, &'a str)>) -> RunOutput {
        let program = self.folder.path().join("ipmitool");
        let told = format!(
            "action=status\nplug=node1\nipmitool_path={}\n",
            program.display()
        );
        let lines = parameters.into_iter();
        let lines: Vec<_> = lines
            .map(|(name, value)| format!("{name}={value}\n"))
            .collect();
        let asked = Invocation::new("fence_ipmilan").stdin(told + &lines.concat());
        asked.run().unwrap()
    }

    fn recorded_arguments(&self) -> String {
        fs::read_to_string(self.folder.path().join("told")).unwrap()
    }
}

/// Returns the agent name and the parameters of an example's only resource.
fn only_resource(xml: &str) -> (String, BTreeMap<String, String>) {
    let source = SourceFile::new("cib.xml", xml.replace(['«', '»'], ""));
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let primitive = &cluster.primitives()[0];
    let settings = primitive.parameters();
    let pairs = settings.iter();
    let pairs = pairs.map(|it| (it.name.to_owned(), it.value.as_str().to_owned()));
    (primitive.agent_name(), pairs.collect())
}

/// Returns the bad examples of a rule that use this agent, each with its resource's parameters.
fn examples(rule: &str, agent: &str) -> Vec<(&'static Example, BTreeMap<String, String>)> {
    let bad = cases::bad(find(rule).unwrap()).iter();
    let of_agent = bad.filter_map(|example| {
        let (name, parameters) = only_resource(example.xml);
        (name == agent).then_some((example, parameters))
    });
    of_agent.collect()
}

fn pairs(parameters: &BTreeMap<String, String>) -> impl Iterator<Item = (&str, &str)> {
    let pairs = parameters.iter();
    pairs.map(|(name, value)| (name.as_str(), value.as_str()))
}

/// Returns the parameters of an example's resource after all fixes.
fn fixed_parameters(example: &Example) -> BTreeMap<String, String> {
    let source = SourceFile::new("cib.xml", example.xml.replace(['«', '»'], ""));
    let fixed = Linter::new(Config::default())
        .fix_in_cluster(&source, [], Safety::Unsafe)
        .unwrap();
    only_resource(fixed.source.text()).1
}

#[test]
#[ignore = "offline: needs fence-agents"]
fn fence_agent_rejects_exactly_the_error_values() {
    if !require("values that fence agents refuse", &[Tool::FenceVirsh]) {
        return;
    }
    let ipmitool = Ipmitool::new();
    let examples = examples("parameter-value-invalid", "stonith:fence_ipmilan");
    let (mut refused, mut passed) = (0, 0);
    for (example, parameters) in examples {
        let source = SourceFile::new("cib.xml", example.xml.replace(['«', '»'], ""));
        let report = Linter::new(Config::default()).report_only(std::slice::from_ref(&source));
        let mut findings = report.findings();
        let finding = findings.find(|it| it.rule.id == "parameter-value-invalid");
        let is_error = finding.unwrap().severity == Severity::Error;
        // Skip parameters that would run a password script or sudo, which are not available here.
        let harmless =
            |(name, _): &(&str, &str)| !name.starts_with("password") && *name != "use_sudo";
        let ran = ipmitool.run_agent(pairs(&parameters).filter(harmless));
        assert_eq!(ran.code != 0, is_error, "{}: {ran:?}", example.title);
        if is_error {
            let fixed = fixed_parameters(example);
            let ran = ipmitool.run_agent(pairs(&fixed).filter(harmless));
            assert_eq!(ran.code, 0, "{}: {ran:?}", example.title);
            refused += 1;
        } else {
            passed += 1;
        }
    }
    assert!(refused >= 2 && passed >= 2, "{refused} {passed}");
}

#[test]
#[ignore = "offline: needs fence-agents"]
fn fence_agent_only_logs_unknown_parameter() {
    if !require("unknown parameters of fence agents", &[Tool::FenceVirsh]) {
        return;
    }
    let ipmitool = Ipmitool::new();
    let agent = facts::agent("stonith:fence_ipmilan").unwrap();
    for name in [
        "hostlist",
        "adress",
        "IP",
        "login-timeout",
        "login_timeout",
        "ip",
    ] {
        let ran = ipmitool.run_agent([("ip", "192.0.2.1"), (name, "20")]);
        assert_eq!(ran.code, 0, "{name}: {ran:?}");
        let is_ignored = ran.stderr.contains("Ignoring unknown option");
        assert_eq!(
            is_ignored,
            agent.parameter_for(name).is_none(),
            "{name}: {ran:?}"
        );
    }
}

#[test]
#[ignore = "offline: needs fence-agents"]
fn last_of_two_parameter_aliases_wins() {
    if !require("two names of a parameter", &[Tool::FenceVirsh]) {
        return;
    }
    let ipmitool = Ipmitool::new();
    let (new, old) = (("ip", "192.0.2.1"), ("ipaddr", "192.0.2.2"));
    for order in [[new, old], [old, new]] {
        assert_eq!(ipmitool.run_agent(order).code, 0);
        let told = ipmitool.recorded_arguments();
        told.assert_has(&format!("-H {} ", order[1].1));
    }
}

#[test]
#[ignore = "offline: needs fence-agents"]
fn fence_agent_treats_old_and_new_names_alike() {
    if !require("old names of parameters", &[Tool::FenceVirsh]) {
        return;
    }
    let ipmitool = Ipmitool::new();
    let (example, parameters) = &examples("parameter-deprecated", "stonith:fence_ipmilan")[0];
    let scripts = |(name, _): &(&str, &str)| !name.ends_with("_script");
    let arguments_for = |parameters: &BTreeMap<String, String>| {
        let ran = ipmitool.run_agent(pairs(parameters).filter(scripts));
        assert_eq!(ran.code, 0, "{ran:?}");
        ipmitool.recorded_arguments()
    };
    let fixed = fixed_parameters(example);
    assert!(fixed.contains_key("ip") && !fixed.contains_key("ipaddr"));
    assert_eq!(arguments_for(parameters), arguments_for(&fixed));
}

#[test]
#[ignore = "offline: needs fence_xvm"]
fn fence_virt_does_not_resolve_host_names() {
    if !require("the address of fence_virt", &[Tool::FenceXvm]) {
        return;
    }
    let daemon = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
    daemon.set_nonblocking(true).unwrap();
    let port = daemon.local_addr().unwrap().port();
    for (address, is_reached) in [("127.0.0.1", true), ("localhost", false), ("127.1", false)] {
        let told = format!("ipaddr={address}\nipport={port}\naction=monitor\ntimeout=1\n");
        let ran = Invocation::new("fence_virt").stdin(told).run().unwrap();
        assert_ne!(ran.code, 0, "nobody answers: {ran:?}");
        assert_eq!(daemon.accept().is_ok(), is_reached, "{address}: {ran:?}");
        assert_eq!(address.parse::<IpAddr>().is_ok(), is_reached, "{address}");
    }
}

/// Runs `validate-all` of an OCF agent with these parameters.
fn validate(agent: &str, parameters: &BTreeMap<String, String>) -> RunOutput {
    let path = Path::new(AGENTS).join(agent);
    let asked = Invocation::new(path)
        .arg("validate-all")
        .env("OCF_ROOT", "/usr/lib/ocf")
        .env("OCF_RESOURCE_INSTANCE", "vip");
    let asked = parameters.iter().fold(asked, |asked, (name, value)| {
        asked.env(format!("OCF_RESKEY_{name}"), value)
    });
    asked.run().unwrap()
}

fn require_agents(what: &str, agents: &[&str]) -> bool {
    assert_ignored();
    let missing = agents
        .iter()
        .find(|agent| !Path::new(AGENTS).join(agent).exists());
    if let Some(missing) = missing {
        announce(what, &format!("ocf:heartbeat:{missing}"));
    }
    missing.is_none()
}

#[test]
#[ignore = "offline: needs resource-agents"]
fn agent_fails_without_parameter_reported_missing() {
    const NOT_CONFIGURED: i32 = 6;
    if !require_agents(
        "parameters that agents cannot do without",
        &["IPaddr2", "iface-vlan"],
    ) {
        return;
    }
    let missing = examples("parameter-missing", "ocf:heartbeat:IPaddr2");
    let unknown = examples("parameter-unknown", "ocf:heartbeat:IPaddr2");
    let slips = unknown.into_iter().filter(|(_, it)| !it.contains_key("ip"));
    let refused: Vec<_> = missing.into_iter().chain(slips).collect();
    assert!(refused.len() >= 2);
    for (example, parameters) in refused {
        let ran = validate("IPaddr2", &parameters);
        assert_eq!(ran.code, NOT_CONFIGURED, "{}: {ran:?}", example.title);
    }
    let known = [("ip", "127.0.0.1"), ("nic", "lo"), ("cidr_netmask", "8")];
    let known = known.map(|(name, value)| (name.to_owned(), value.to_owned()));
    assert_eq!(validate("IPaddr2", &known.into()).code, 0);
    let (_, word) = &examples("parameter-value-invalid", "ocf:heartbeat:iface-vlan")[0];
    assert_eq!(validate("iface-vlan", word).code, NOT_CONFIGURED);
}

#[test]
#[ignore = "offline: needs resource-agents"]
fn boolean_parsing_matches_ocf_is_true() {
    const LIBRARY: &str = "/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs";
    assert_ignored();
    if !Path::new(LIBRARY).exists() {
        announce("booleans of shell agents", LIBRARY);
        return;
    }
    let agent = facts::agent("ocf:heartbeat:IPaddr2").unwrap();
    let nos = [
        "no", "false", "0", "off", "No", "FALSE", "OFF", "none", "nein",
    ];
    let yeses = ["yes", "true", "1", "on", "YES", "TRUE", "True", "ON", "ja"];
    let traps = ["Yes", "On", "tRUE", "y", "t", "enabled", "2", "ture"];
    for word in [&nos[..], &yeses, &traps].concat() {
        let script = format!(". {LIBRARY}; ocf_is_true \"$1\"");
        let asked = Invocation::new("sh").args(["-c", &script, "sh", word]);
        let is_yes = asked.env("OCF_ROOT", "/usr/lib/ocf").run().unwrap().code == 0;
        assert_eq!(is_yes, yeses.contains(&word), "{word}");
        let is_trap = agent.read_boolean(word) == ReadBoolean::No;
        assert_eq!(is_trap, traps.contains(&word), "{word}");
    }
}

#[test]
fn custom_agent_metadata_is_trusted() {
    let metadata = SourceFile::new(
        "vip.xml",
        r#"<resource-agent><parameters>
             <parameter name="ip" required="1"><content type="string"/></parameter>
             <parameter name="address" required="1"><deprecated><replaced-with name="ip"/></deprecated></parameter>
             <parameter name="color"><deprecated/><content type="string"/></parameter>
             <parameter name="wait"><content type="integer" default="auto"/></parameter>
           </parameters></resource-agent>"#,
    );
    let agent = Agent::from_metadata("ocf:example:vip", &metadata).unwrap();
    let mut config = Config::default();
    config.agents = vec![agent];
    let linter = Linter::new(config);
    let rules = |parameters: &str| {
        let xml = format!(
            r#"<resources><primitive id="vip" class="ocf" provider="example" type="vip">
                 <instance_attributes id="p">{parameters}</instance_attributes></primitive></resources>"#
        );
        let report = linter.report_only(&[SourceFile::new("cib.xml", xml)]);
        let ids = report.findings().map(|finding| finding.rule.id);
        let of_parameters = ids.filter(|id| id.starts_with("parameter-"));
        of_parameters.map(str::to_owned).collect::<Vec<_>>()
    };
    let ip = r#"<nvpair id="p1" name="ip" value="192.0.2.1"/>"#;
    let address = r#"<nvpair id="p2" name="address" value="192.0.2.2"/>"#;
    let color = r#"<nvpair id="p3" name="color" value="red"/>"#;
    let wait = r#"<nvpair id="p4" name="wait" value="soon"/>"#;
    assert_eq!(rules(""), ["parameter-missing"]);
    assert_eq!(rules(ip), [""; 0]);
    assert_eq!(rules(address), ["parameter-deprecated"]);
    assert_eq!(rules(&[ip, address].concat()), ["parameter-given-twice"]);
    assert_eq!(rules(&[ip, color].concat()), ["parameter-deprecated"]);
    assert_eq!(rules(&[ip, wait].concat()), [""; 0]);
}
