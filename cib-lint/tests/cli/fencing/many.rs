//! Fencing reports for large clusters.

use cib_lint::fencing::{self, FencingCheck};
use cib_tests::text::Assertions as _;

use crate::fencing::{check, cib, libvirt};

/// Returns the check of 32 nodes on three hypervisors. All nodes but one have their own device.
fn check_of_32_nodes() -> FencingCheck {
    let names: Vec<String> = (1..=32).map(|at| format!("node{at:02}")).collect();
    let covered = names.iter().enumerate().filter(|(at, _)| *at != 20);
    let devices = covered.map(|(at, name)| {
        let hypervisor = format!("hv{}.example.com", at % 3);
        libvirt(&format!("fence-{name}"), name, &hypervisor)
    });
    let devices: String = devices.collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    check(&cib(&names, &devices, ""))
}

#[test]
fn table_has_one_line_per_node_within_100_columns() {
    let mut out = Vec::new();
    check_of_32_nodes()
        .write_text(false, 100, &mut out)
        .unwrap();
    let table = String::from_utf8(out).unwrap();
    let nodes: Vec<&str> = table
        .lines()
        .filter(|line| line.starts_with("node"))
        .collect();
    assert_eq!(nodes.len(), 32, "{table}");
    assert!(
        table.lines().all(|line| line.chars().count() <= 100),
        "{table}"
    );
    let gaps: Vec<&&str> = nodes
        .iter()
        .filter(|line| line.contains("CANNOT BE FENCED"))
        .collect();
    assert!(
        matches!(&gaps[..], [gap] if gap.starts_with("node21 ")),
        "{table}"
    );
    table.assert_ends("\nFailed: 31 of 32 nodes can be fenced, 1 CANNOT BE FENCED (node21)\n");
}

#[test]
fn table_fits_narrow_terminal() {
    for width in [72, 80, 90] {
        let mut out = Vec::new();
        check_of_32_nodes()
            .write_text(false, width, &mut out)
            .unwrap();
        let table = String::from_utf8(out).unwrap();
        let longest = table
            .lines()
            .map(|line| line.chars().count())
            .max()
            .unwrap();
        assert!(longest <= width, "{longest} in {width}:\n{table}");
    }
}

#[test]
fn svg_shows_each_node_once_with_gap_first() {
    let svg = fencing::svg(&check_of_32_nodes().report);
    let (svg, footer) = svg.split_once("WHY FENCING FAILS").unwrap();
    footer.assert_has(">node21<");
    for at in 1..=32 {
        let shown = svg.matches(&format!(">node{at:02}<")).count();
        assert_eq!(shown, 1, "node{at:02}");
    }
    for at in 0..3 {
        assert_eq!(svg.matches(&format!(">hv{at}.example.com<")).count(), 1);
    }
    let top = |name: &str| {
        let before = svg.split_once(&format!(">{name}<")).unwrap().0;
        let y = before.rsplit_once(" y=\"").unwrap().1;
        y.split('"').next().unwrap().parse::<u32>().unwrap()
    };
    assert!((1..=32).all(|at| at == 21 || top("node21") < top(&format!("node{at:02}"))));
}
