//! The lint, the fencing report and cib-gen agree on whether a node can be fenced, for random clusters.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fmt::Write as _;

use cib_gen::{ClusterContext, Encryption, Spec};
use cib_lint::fencing::{FencingCheck, FencingReport};
use cib_lint::{Config, Linter, ReportedFinding, Severity};
use cib_model::SourceFile;
use cib_tests::sample_size::{sample_or_full, sweep_size};
use cib_tests::xml::nvpairs;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use crate::bases::generate;

const NODES: [&str; 4] = ["a", "b", "c", "d"];

/// An agent and its parameters. `@` is a placeholder for the targets.
type Kind = (&'static str, &'static [(&'static str, &'static str)]);

const URI: &str = "hypervisor_uri";
const LIST: (&str, &str) = ("pcmk_host_list", "@");

/// Correctly configured devices.
const SOUND: &[Kind] = &[
    (
        "external/libvirt",
        &[("hostlist", "@"), (URI, "qemu+ssh://root@old/system")],
    ),
    ("fence_xvm", &[LIST]),
    ("fence_xvm", &[]),
    ("fence_xvm", &[("pcmk_host_check", "none")]),
    ("external/sbd", &[]),
];

/// Devices that cannot connect, or do not stop their targets.
const BROKEN: &[Kind] = &[
    (
        "external/libvirt",
        &[
            ("hostlist", "@"),
            (URI, "qemu+ssh://root@old/system?no_tty=yes"),
        ],
    ),
    (
        "external/libvirt",
        &[("hostlist", "@"), (URI, "qemu+ssh://root@a/system")],
    ),
    (
        "external/libvirt",
        &[("hostlist", "@"), (URI, "test:///default")],
    ),
    ("external/libvirt", &[("hostlist", "@")]),
    (
        "fence_virsh",
        &[
            LIST,
            ("ip", "b"),
            ("username", "root"),
            ("identity_file", "/key"),
        ],
    ),
    ("fence_xvm", &[LIST, ("timeout", "30s")]),
    ("fence_xvm", &[LIST, ("pcmk_reboot_action", "status")]),
    ("fence_xvm", &[LIST, ("pcmk_host_check", "static")]),
    ("fence_kdump", &[LIST]),
    (
        "fence_heuristics_ping",
        &[LIST, ("ping_targets", "192.0.2.1")],
    ),
];

const OPTIONS: &[&[(&str, &str)]] = &[
    &[],
    &[],
    &[],
    &[],
    &[("symmetric-cluster", "false")],
    &[("stonith-enabled", "false")],
    &[
        ("have-watchdog", "true"),
        ("stonith-watchdog-timeout", "10s"),
    ],
];

/// The conditions of location constraints. `@` is a placeholder for a node.
const LOCATIONS: &[&str] = &[
    r#"node="@" score="-INFINITY">"#,
    r#"node="@" score="-INFINITY">"#,
    r#"node="@" score="-10">"#,
    r#"node="@" score="100">"#,
    r##"><rule id="r#" score="-INFINITY"><expression id="e#" attribute="#uname" operation="ne" value="@"/></rule>"##,
    r#"><rule id="r#" score="-INFINITY"><expression id="e#" attribute="pingd" operation="not_defined"/></rule>"#,
];

prop_compose! {
    /// Generates a cluster with random devices of these kinds, location constraints and levels, and its node count.
    fn cluster(kinds: Vec<Kind>)(
        count in 2..=4_usize,
        options in select(OPTIONS),
        devices in vec((select(kinds), 1..16_u8, prop::bool::weighted(0.1)), 0..5),
        locations in vec((0..4_usize, 0..4_usize, select(LOCATIONS)), 0..5),
        levels in prop_oneof![Just(Vec::new()), vec((0..4_usize, 1..4_u8, vec(0..5_usize, 1..3)), 0..5)],
    ) -> (String, usize) {
        let nodes = &NODES[..count];
        let mut xml = String::from(r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" admin_epoch="0" epoch="1" num_updates="0"><configuration>"#);
        write!(xml, r#"<crm_config><cluster_property_set id="cib-bootstrap-options">{}</cluster_property_set></crm_config><nodes>"#, nvpairs("o", options)).unwrap();
        for (id, name) in (1..).zip(nodes) {
            write!(xml, r#"<node id="{id}" uname="{name}"/>"#).unwrap();
        }
        xml.push_str("</nodes><resources>");
        for (index, ((agent, parameters), mask, is_stopped)) in devices.iter().enumerate() {
            let targets = NODES.iter().enumerate().filter(|(bit, _)| mask >> bit & 1 == 1);
            let targets: Vec<_> = targets.map(|(_, name)| *name).collect();
            let id = format!("d{index}");
            let parameters = nvpairs(&id, parameters).replace("\"@\"", &format!("\"{}\"", targets.join(" ")));
            let role = nvpairs(&id, &[("target-role", if *is_stopped { "Stopped" } else { "Started" })]);
            write!(xml, r#"<primitive id="{id}" class="stonith" type="{agent}"><instance_attributes id="{id}-p">{parameters}</instance_attributes><meta_attributes id="{id}-m">{role}</meta_attributes></primitive>"#).unwrap();
        }
        xml.push_str("</resources><constraints>");
        for (index, (device, node, body)) in locations.iter().enumerate().filter(|(_, it)| it.0 < devices.len()) {
            let body = body.replace('@', nodes[node % count]).replace("#\"", &format!("{index}\""));
            write!(xml, r#"<rsc_location id="l{index}" rsc="d{device}" {body}</rsc_location>"#).unwrap();
        }
        xml.push_str("</constraints><fencing-topology>");
        for (id, (node, index, devices)) in levels.iter().enumerate() {
            let devices: Vec<_> = devices.iter().map(|device| format!("d{device}")).collect();
            write!(xml, r#"<fencing-level id="v{id}" target="{}" index="{index}" devices="{}"/>"#, nodes[node % count], devices.join(",")).unwrap();
        }
        (xml + "</fencing-topology></configuration><status/></cib>", count)
    }
}

/// Returns the errors of the lint and the fencing report.
fn check(xml: &str) -> (Vec<ReportedFinding>, FencingReport) {
    let source = [SourceFile::new("cib.xml", xml)];
    let report = Linter::new(Config::default()).review(&source).report;
    let errors = report
        .findings()
        .filter(|it| it.severity == Severity::Error)
        .cloned();
    let fencing = FencingCheck::new(&source, &Config::standard())
        .unwrap()
        .report;
    (errors.collect(), fencing)
}

fn messages(errors: &[ReportedFinding]) -> Vec<&str> {
    errors.iter().map(|error| error.message.as_str()).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { max_global_rejects: u32::MAX, ..ProptestConfig::with_cases(sweep_size(sample_or_full(250, 20_000))) })]

    #[test]
    fn lint_has_error_exactly_if_node_is_unfenceable((xml, _) in cluster(SOUND.to_vec())) {
        let (errors, fencing) = check(&xml);
        prop_assert_eq!(errors.is_empty(), fencing.gaps().next().is_none(), "{:?}", messages(&errors));
    }

    /// A broken device is an error even if other devices can fence all nodes.
    #[test]
    fn broken_devices_never_hide_an_unfenceable_node((xml, _) in cluster([SOUND, BROKEN].concat())) {
        let (errors, fencing) = check(&xml);
        if fencing.gaps().next().is_some() {
            prop_assert!(!errors.is_empty(), "{}", fencing.summary());
        } else {
            let is_about_device = |error: &ReportedFinding| ["primitive", "fencing-level"].contains(&error.subject.kind);
            prop_assert!(errors.iter().all(is_about_device), "{:?}", messages(&errors));
        }
    }

    #[test]
    fn generated_fencing_passes_lint_and_report((xml, count) in cluster(SOUND.to_vec())) {
        let spec = Spec::new("qemu+ssh://root@new/system", NODES[..count].iter().copied(), Encryption::Required).unwrap();
        let base = SourceFile::new("base.xml", xml);
        let context = ClusterContext { base: Some(&base), ..ClusterContext::default() };
        let generated = generate(&spec, &context);
        prop_assume!(generated.is_ok());
        let (errors, fencing) = check(&generated.unwrap().document);
        prop_assert!(errors.is_empty(), "{:?}", messages(&errors));
        prop_assert!(fencing.gaps().next().is_none(), "{}", fencing.summary());
    }
}
