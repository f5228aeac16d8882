//! Invariants of every fencing output format.

use cib_lint::fencing::{self, FencingCheck};
use cib_model::{SourceFile, parse};
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;
use serde_json::Value;

use crate::fencing::{check, cib, device, libvirt, report};

/// Renders a report in every format, and returns each with the format's name.
fn render_all(check: &FencingCheck) -> [(&'static str, String); 5] {
    let text = |bytes| String::from_utf8(bytes).unwrap();
    let (mut table, mut json) = (Vec::new(), Vec::new());
    check.write_text(true, 100, &mut table).unwrap();
    check.write_json(&mut json).unwrap();
    [
        ("table", text(table)),
        ("json", text(json)),
        ("svg", fencing::svg(&check.report)),
        ("dot", fencing::dot(&check.report)),
        ("mermaid", fencing::mermaid(&check.report)),
    ]
}

/// Names with characters that are special in at least one format.
const HOSTILE_NAMES: [&str; 8] = [
    r"a&quot;b\&quot; -&gt; c [label=&quot;x&quot;]",
    r"back\slash\n\",
    "&lt;/text&gt;&lt;script&gt;alert(1)&lt;/script&gt;",
    "line&#10;break&#9;tab",
    "&amp;amp; #35; `code` **bold** [x](y) {z} |",
    "n\u{e4}chster-\u{6f22}\u{5b57}-\u{1f600}",
    "esc\u{85}\u{202e}desrever",
    "end\ngraph",
];

fn check_with_hostile_names() -> FencingCheck {
    let mut devices = String::new();
    for (at, name) in HOSTILE_NAMES.iter().enumerate() {
        let escaped = format!("f{at} {name}");
        devices += &device(
            &escaped,
            "fence_apc",
            &[("ip", name), ("pcmk_host_check", "none")],
        );
    }
    check(&cib(&HOSTILE_NAMES, &devices, ""))
}

#[test]
fn svg_is_well_formed_with_any_names() {
    let report = check_with_hostile_names().report;
    let svg = fencing::svg(&report);
    let source = SourceFile::new("picture.svg", svg.as_str());
    assert_eq!(source.slice(parse(&source).unwrap().root_tag), "svg");
    svg.assert_lacks("<script");
    // The SVG loads no external resources.
    for word in ["href", "url(", "@import", "<image", "<foreignObject"] {
        svg.assert_lacks(word);
    }
}

#[test]
fn no_format_emits_terminal_control_characters() {
    let coloured = |c: char| c == '\u{1b}';
    let name = "a\u{85}b\u{202e}";
    let only = device(name, "external/ssh", &[("hostlist", "n1")]);
    let weak = check(&cib(&["n1", "n2"], &only, ""));
    let mut weaknesses = weak.report.nodes[0].weaknesses.iter();
    assert!(weaknesses.any(|weakness| weakness.text.contains(name)));
    for (format, text) in render_all(&check_with_hostile_names())
        .into_iter()
        .chain(render_all(&weak))
    {
        let obeyed = |c: &char| !cib_model::text::is_printable(*c) && *c != '\n';
        let found: Vec<char> = text.chars().filter(obeyed).collect();
        let found = found.into_iter().filter(|c| match format {
            "table" => !coloured(*c),
            // JSON keeps names unchanged, and escapes only ASCII control characters.
            "json" => c.is_ascii_control(),
            _ => true,
        });
        assert_eq!(found.count(), 0, "{format}: {text:?}");
    }
}

#[test]
#[ignore = "offline: needs dot"]
fn graphviz_accepts_any_names() {
    if !require("the graph for Graphviz", &[Tool::Dot]) {
        return;
    }
    let mut reports = vec![check_with_hostile_names().report];
    reports.push(report(&cib(&["n1"], "", "")));
    for report in reports {
        let ran = Invocation::new("dot")
            .args(["-Tsvg"])
            .stdin(fencing::dot(&report))
            .run()
            .unwrap();
        assert_eq!((ran.code, &*ran.stderr), (0, ""));
        let boxes = ran.stdout.matches("class=\"node\"").count();
        let devices = report.nodes.first().unwrap().ways.first();
        // There is one box for each node, device and endpoint.
        let devices = devices.map_or(0, |way| way.devices.len());
        assert_eq!(boxes, report.nodes.len() + 2 * devices);
    }
}

#[test]
fn mermaid_labels_have_balanced_quotes() {
    for line in fencing::mermaid(&check_with_hostile_names().report)
        .lines()
        .skip(1)
    {
        assert!(matches!(line.matches('"').count(), 0 | 2), "{line}");
    }
}

#[test]
fn no_format_shows_a_password() {
    let uri = "qemu+ssh://root:hunter2@hv1.example.com/system";
    let devices = device(
        "f1",
        "external/libvirt",
        &[("hostlist", "n1 n2"), ("hypervisor_uri", uri)],
    ) + &device(
        "f2",
        "fence_apc",
        &[
            ("ip", "https://admin:hunter2@10.0.0.1/"),
            ("passwd", "hunter2"),
            ("pcmk_host_list", "n1"),
        ],
    );
    for (format, text) in render_all(&check(&cib(&["n1", "n2"], &devices, ""))) {
        assert!(!text.contains("hunter2"), "{format}: {text}");
        assert!(text.contains("hv1.example.com"), "{format}: {text}");
    }
}

#[test]
fn json_matches_schema() {
    let schema: Value = serde_json::from_str(include_str!(
        "../../../../docs/reference/schemas/fencing-v1.schema.json"
    ))
    .unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();
    let example = include_str!("../../../../docs/examples/fencing.xml");
    let split = libvirt("f1", "n1", "hv") + &libvirt("f2", "n2", "hv");
    for check in [
        check(example),
        check_with_hostile_names(),
        check(&cib(&["n1", "n2"], &split, "")),
    ] {
        let [_, (_, json), ..] = render_all(&check);
        let json: Value = serde_json::from_str(&json).unwrap();
        let errors: Vec<String> = validator
            .iter_errors(&json)
            .map(|error| format!("{}: {error}", error.instance_path()))
            .collect();
        assert_eq!(errors, [""; 0], "{json:#}");
        assert_eq!(json["nodes"].as_array().unwrap().len(), check.nodes.len());
    }
}

#[test]
fn output_is_deterministic() {
    let example = include_str!("../../../../docs/examples/fencing.xml");
    assert_eq!(render_all(&check(example)), render_all(&check(example)));
}

#[test]
fn long_names_do_not_inflate_output() {
    let long = "n".repeat(100_000);
    let devices = device(
        &long,
        "fence_apc",
        &[("ip", &long), ("pcmk_host_list", &long)],
    );
    for (format, text) in render_all(&check(&cib(&[&long, "n2", "n3"], &devices, ""))) {
        assert!(
            format == "json" || text.len() < 20_000,
            "{format}: {}",
            text.len()
        );
    }
}

#[test]
fn svg_wraps_weak_points_without_backticks() {
    let id = "the-management-board-of-the-first-node-in-the-second-rack";
    let parameters = [
        ("ip", "192.0.2.1"),
        ("pcmk_host_list", "n1"),
        ("method", "cycle"),
    ];
    let report = report(&cib(&["n1"], &device(id, "fence_ipmilan", &parameters), ""));
    let mut weaknesses = report.nodes[0].weaknesses.iter();
    let long = weaknesses.find(|it| it.text.len() > 160 && it.text.contains('`'));
    let svg = fencing::svg(&report);
    svg.assert_lacks("`");
    let (_, footer) = svg.split_once("WEAK POINTS").unwrap();
    let lines = footer
        .lines()
        .filter_map(|line| line.strip_suffix("</text>")?.split_once('>'));
    let lines: Vec<_> = lines.map(|(_, words)| words).collect();
    assert!(
        lines
            .join(" ")
            .contains(&long.unwrap().text.replace('`', "")),
        "{footer}"
    );
}
