//! Compares the rules about levels, delays and timeouts with a live fencer.

use std::fmt::Write as _;

use cib_lint::{Config, Linter};
use cib_model::{SourceFile, Version};
use cib_tests::cluster::{NODE, OneNodeCluster};
use cib_tests::lint::ReportOnly as _;
use cib_tests::xml::{CibXml, PrimitiveXml};

/// The Pacemaker release in Debian 12.
const INSTALLED_VERSION: Version = Version::new(2, 1, 5);

/// A fencing target, its levels, and the expected result.
struct Case {
    target: &'static str,
    /// The index of each level, and its devices.
    levels: &'static [(&'static str, &'static str)],
    action: &'static str,
    /// The devices that the fencer uses to stop the node, in order.
    used: &'static [&'static str],
    succeeds: bool,
    /// The rules that report a finding.
    rules: &'static [&'static str],
}

const CASES: [Case; 9] = [
    Case {
        target: "one",
        levels: &[("1", "a"), ("2", "b")],
        action: "--reboot",
        used: &["a"],
        succeeds: true,
        rules: &[],
    },
    Case {
        target: "same-index",
        levels: &[("1", "a"), ("1", "b")],
        action: "--reboot",
        used: &["b"],
        succeeds: true,
        rules: &["fencing-level-replaced"],
    },
    Case {
        target: "unknown-device",
        levels: &[("1", "a,nobody"), ("2", "b")],
        action: "--reboot",
        used: &["a", "b"],
        succeeds: true,
        rules: &["fencing-level-unknown-device"],
    },
    Case {
        target: "wrong-device",
        levels: &[("1", "a,elsewhere")],
        action: "--reboot",
        used: &["a"],
        succeeds: false,
        rules: &["fencing-level-wrong-device", "node-without-fencing"],
    },
    Case {
        target: "repeated",
        levels: &[("1", "a,a")],
        action: "--reboot",
        used: &["a"],
        succeeds: false,
        rules: &["fencing-level-device-repeated"],
    },
    Case {
        target: "spent",
        levels: &[("1", "a,broken"), ("2", "a,b")],
        action: "--reboot",
        used: &["a", "broken"],
        succeeds: false,
        rules: &["fencing-level-device-spent"],
    },
    Case {
        target: "other-action",
        levels: &[("1", "a,broken"), ("2", "a")],
        action: "--reboot",
        used: &["a", "broken", "a"],
        succeeds: true,
        rules: &[],
    },
    Case {
        target: "not-reached",
        levels: &[("1", "broken,a"), ("2", "a,b")],
        action: "--reboot",
        used: &["broken", "a", "b"],
        succeeds: true,
        rules: &[],
    },
    Case {
        target: "never-tried",
        levels: &[("1", "broken"), ("12", "b")],
        action: "--reboot",
        used: &["broken"],
        succeeds: false,
        rules: &["fencing-level-never-tried"],
    },
];

fn device(id: &str, parameters: &[(&str, &str)]) -> String {
    PrimitiveXml::new(id, "stonith:fence_dummy")
        .parameters(parameters)
        .to_string()
}

/// Returns a CIB with the devices and levels for these cases.
fn cib(nodes: &[&str], cases: &[&Case]) -> String {
    let mut targets = String::new();
    let mut levels = String::new();
    for case in cases {
        write!(targets, "{} ", case.target).unwrap();
        for (number, (index, devices)) in case.levels.iter().enumerate() {
            let target = case.target;
            write!(levels, r#"<fencing-level id="{target}-{number}" target="{target}" index="{index}" devices="{devices}"/>"#).unwrap();
        }
    }
    let works = |id: &str| {
        let file = format!("/run/cib-tests/{id}");
        device(
            id,
            &[
                ("pcmk_host_list", targets.trim_end()),
                ("status_file", &file),
            ],
        )
    };
    let broken = device(
        "broken",
        &[
            ("pcmk_host_list", targets.trim_end()),
            ("pcmk_off_action", "nothing-it-knows"),
            ("pcmk_reboot_action", "nothing-it-knows"),
        ],
    );
    let elsewhere = device("elsewhere", &[("pcmk_host_list", NODE)]);
    let resources = works("a") + &works("b") + &broken + &elsewhere;
    CibXml::with_nodes(nodes)
        .resources(resources)
        .section("fencing-topology", levels)
        .to_string()
}

/// Returns the devices that the fencer used against a target according to the logs, ignoring `on` actions.
fn devices_used(logs: &str, target: &str) -> Vec<String> {
    let asked = logs
        .lines()
        .filter(|line| line.contains("(request_peer_fencing)") && !line.contains("'on' action"));
    let wanted = format!("targeting {target} using ");
    let rest = asked.filter_map(|line| Some(line.split_once(&wanted)?.1));
    rest.filter_map(|rest| Some(rest.split_whitespace().next()?.to_owned()))
        .collect()
}

/// Returns the level rules, and `node-without-fencing`, that report a finding for a case.
fn reporting_rules(case: &Case) -> Vec<&'static str> {
    let nodes = [NODE, case.target];
    let mut config = Config::default();
    config.pacemaker = Some(INSTALLED_VERSION);
    let report =
        Linter::new(config).report_only(&[SourceFile::new("cib.xml", cib(&nodes, &[case]))]);
    let about = |id: &&str| id.starts_with("fencing-level") || *id == "node-without-fencing";
    let ids = report
        .findings()
        .filter(|finding| finding.subject.id != NODE);
    let mut ids: Vec<_> = ids.map(|finding| finding.rule.id).filter(about).collect();
    ids.sort_unstable();
    ids.dedup();
    ids
}

#[test]
#[ignore = "live: needs a cluster"]
fn level_order_matches_rules() {
    let cases: Vec<_> = CASES.iter().collect();
    let seed = cib(&[], &cases);
    let Some(cluster) = OneNodeCluster::require("levels against a live fencer", Some(&seed)) else {
        return;
    };
    for case in CASES {
        let args = [case.action, case.target, "--timeout", "30"];
        let ran = cluster.run("stonith_admin", &args, "").unwrap();
        let logs = cluster.logs().unwrap();
        assert_eq!(ran.code == 0, case.succeeds, "{}: {ran:?}", case.target);
        assert_eq!(
            devices_used(&logs, case.target),
            case.used,
            "{}",
            case.target
        );
        assert_eq!(reporting_rules(&case), case.rules, "{}", case.target);
    }
}

#[test]
#[ignore = "live: needs a cluster"]
fn timeouts_and_delays_match_rules() {
    // The target, the device parameters, the timeout, whether fencing succeeds, and the rule that predicts a failure.
    type Timed<'t> = (
        &'t str,
        &'t [(&'t str, &'t str)],
        &'t str,
        bool,
        Option<&'t str>,
    );
    let cases: [Timed<'_>; 6] = [
        ("quick", &[], "20", true, None),
        (
            "units",
            &[("delay", "4"), ("pcmk_reboot_timeout", "2min")],
            "20",
            false,
            Some("fence-timeout-unit"),
        ),
        (
            "seconds",
            &[("delay", "4"), ("pcmk_reboot_timeout", "120s")],
            "20",
            true,
            None,
        ),
        (
            "delayed",
            &[("pcmk_delay_base", "8s")],
            "3",
            false,
            Some("fence-delay-uses-up-timeout"),
        ),
        (
            "slow",
            &[("delay", "6")],
            "3",
            false,
            Some("fence-timeout-too-short"),
        ),
        ("in-time", &[("delay", "2")], "20", true, None),
    ];
    let devices = |cases: &[Timed<'_>]| {
        cases.iter().fold(String::new(), |text, (id, more, ..)| {
            let file = format!("/run/cib-tests/{id}");
            let mut parameters = vec![("pcmk_host_list", *id), ("status_file", file.as_str())];
            parameters.extend_from_slice(more);
            text + &device(id, &parameters)
        })
    };
    let seed = super::cib(&devices(&cases));
    let Some(cluster) = OneNodeCluster::require("time against a live fencer", Some(&seed)) else {
        return;
    };
    for case in &cases {
        let (target, _, timeout, succeeds, rule) = *case;
        let args = ["--reboot", target, "--timeout", timeout];
        let ran = cluster.run("stonith_admin", &args, "").unwrap();
        assert_eq!(ran.code == 0, succeeds, "{target}: {ran:?}");
        let cib = CibXml::default()
            .options(&[("stonith-timeout", timeout)])
            .resources(devices(std::slice::from_ref(case)));
        let mut config = Config::default();
        config.pacemaker = Some(INSTALLED_VERSION);
        let source = SourceFile::new("cib.xml", cib.to_string());
        let report = Linter::new(config).report_only(std::slice::from_ref(&source));
        let about =
            |id: &&str| id.starts_with("fence-timeout") || id.starts_with("fence-delay-uses");
        let ids = report.findings().map(|finding| finding.rule.id);
        let ids: Vec<_> = ids.filter(about).collect();
        match rule {
            // Other rules may also fire, because two seconds are too short as well.
            Some(rule) => assert!(ids.contains(&rule), "{target}: {ids:?}"),
            None => assert!(ids.is_empty(), "{target}: {ids:?}"),
        }
    }
}
