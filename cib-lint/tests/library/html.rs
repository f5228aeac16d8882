//! The HTML report.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod browser;
mod without_options;

use std::fmt::Write as _;

use cib_lint::fencing::FencingReport;
use cib_lint::{Config, Linter, Project, render};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

/// Renders the HTML report for the files of one cluster.
fn report(files: &[(&str, &str)]) -> String {
    let sources: Vec<_> = files
        .iter()
        .map(|(name, text)| SourceFile::new(*name, *text))
        .collect();
    let review = Linter::new(Config::default()).review(&sources);
    let clusters = Project::load_each(&sources, &Config::standard(), |project| {
        FencingReport::of_project(project).map(render::ClusterReports::new)
    });
    let mut options = render::HtmlOptions::default();
    options.clusters = &clusters;
    let mut out = Vec::new();
    render::html_review(&review, &sources, &options, &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

/// Returns a two-node CIB with this many unmonitored resources, using `line_end` between lines.
fn cluster(resources: usize, line_end: &str) -> String {
    let mut text = String::from(
        "<cib validate-with=\"pacemaker-3.9\" crm_feature_set=\"3.16.1\" admin_epoch=\"0\" epoch=\"1\" num_updates=\"0\">|<configuration>|\
         <crm_config/>|<nodes>|<node id=\"1\" uname=\"node1\"/>|<node id=\"2\" uname=\"node2\"/>|</nodes>|<resources>|",
    );
    for at in 0..resources {
        let _ = write!(
            text,
            "<primitive id=\"web{at}\" class=\"ocf\" provider=\"heartbeat\" type=\"apache\">|<meta_attributes id=\"m{at}\">|\
             <nvpair id=\"n{at}\" name=\"priority\" value=\"1\"/>|</meta_attributes>|<operations/>|</primitive>|"
        );
    }
    text.push_str("</resources>|<constraints/>|</configuration>|</cib>|");
    text.replace('|', line_end)
}

/// Returns the part of the report after `<body>`, without the styles and the script.
fn body(report: &str) -> &str {
    report.split_once("<body>").unwrap().1
}

#[test]
fn finding_shows_its_line() {
    let report = report(&[("cib.xml", &cluster(1, "\n"))]);
    let (_, card) = report
        .split_once("data-rule=\"resource-without-monitor\"><h3>")
        .unwrap();
    let (card, _) = card.split_once("</article>").unwrap();
    let line = "data-line=\"9\">&lt;primitive id=&quot;<mark class=\"warning\">web0</mark>";
    card.assert_has(line);
}

/// Runs the command, which adds the drill.
fn command_report(cib: &str) -> String {
    String::from_utf8(run(cib, &["--format", "html"]).stdout).unwrap()
}

fn run(cib: &str, arguments: &[&str]) -> std::process::Output {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("cib.xml"), cib).unwrap();
    let output = std::process::Command::new(env!("CARGO_BIN_EXE_cib-lint"))
        .args(["--no-config", "cib.xml"])
        .args(arguments)
        .current_dir(folder.path())
        .output();
    output.unwrap()
}

#[test]
fn opens_with_the_verdict_and_ends_with_the_rules() {
    let name = r#"<crm_config><cluster_property_set id="o"><nvpair id="c" name="cluster-name" value="shop"/></cluster_property_set></crm_config>"#;
    let report = command_report(&cluster(1, "\n").replace("<crm_config/>", name));
    let mut rest = body(&report);
    for part in [
        "Cluster shop",
        "Fix the errors",
        "Fix first",
        "<svg",
        "Placement after a cold start",
        "class=\"finding error\"",
        "class=\"finding warning\"",
        "<details class=\"rules\" id=\"rules\">",
    ] {
        let at = rest.find(part);
        assert!(at.is_some(), "{part} is missing or too early");
        rest = &rest[at.unwrap()..];
    }
}

#[test]
fn sorts_findings_by_consequence_across_files() {
    let cib = include_str!("../../../tests/fixtures/shown/cib.xml");
    let report = report(&[("a.xml", cib), ("b.xml", &cluster(1, "\n"))]);
    let cards = report.split("data-severity=\"").skip(1);
    let mut severities: Vec<_> = cards.map(|it| it.split('"').next().unwrap()).collect();
    severities.dedup();
    // What endangers data or failover comes before other errors, and infos come last.
    assert_eq!(severities, ["error", "warning", "error", "warning", "info"]);
}

#[test]
fn skips_the_drill_of_a_large_cluster() {
    let report = command_report(&cluster(900, "\n"));
    report.assert_has("not simulated");
    report.assert_lacks("Placement after");
}

#[test]
fn includes_fencing_diagram_for_each_cluster() {
    let cib = cluster(1, "\n");
    let one = report(&[
        ("cib.xml", &cib),
        ("corosync.conf", "totem {\n  version: 2\n}\n"),
    ]);
    assert_eq!(one.matches("<svg").count(), 1);
    let two = report(&[("a.xml", &cib), ("b.xml", &cib)]);
    assert_eq!(two.matches("<svg").count(), 2);
    two.assert_has("id=\"fencing-1\"");
    two.assert_has("href=\"#fencing-1\"");
}

#[test]
fn html_body_is_part_of_full_report() {
    let sources = [SourceFile::new("cib.xml", cluster(1, "\n"))];
    let review = Linter::new(Config::default()).review(&sources);
    let clusters = Project::load_each(&sources, &Config::standard(), |project| {
        FencingReport::of_project(project).map(render::ClusterReports::new)
    });
    let mut options = render::HtmlOptions::default();
    options.clusters = &clusters;
    options.is_body_only = true;
    let mut out = Vec::new();
    render::html_review(&review, &sources, &options, &mut out).unwrap();
    let part = String::from_utf8(out).unwrap();
    part.assert_starts("<header class=\"head\"><h1>");
    report(&[("cib.xml", &cluster(1, "\n"))]).assert_has(&part);
}

#[test]
#[ignore = "slow: many combinations"]
fn every_internal_link_has_one_target() {
    let corosync = "totem {\n  version: 2\n  cluster_name: c\n}\nnodelist {\n  node {\n    ring0_addr: 10.0.0.1\n    name: other\n    nodeid: 1\n  }\n}\n";
    let cib = include_str!("../../../tests/fixtures/shown/cib.xml");
    for files in [
        &[("cib.xml", cib), ("corosync.conf", corosync)][..],
        &[("cib.xml", &cib.replace('\n', " "))],
    ] {
        let report = report(files);
        let links = body(&report).split("href=\"#").skip(1);
        let links: Vec<_> = links.map(|rest| rest.split_once('"').unwrap().0).collect();
        assert!(links.len() > 20, "{links:?}");
        for link in links {
            let places = report.matches(&format!("id=\"{link}\"")).count();
            assert_eq!(places, 1, "{link}");
        }
    }
}

#[test]
fn single_line_document_gets_excerpt_per_finding() {
    let report = report(&[("cib.xml", &cluster(500, ""))]);
    let (cards, _) = report.split_once("<section class=\"file\"").unwrap();
    assert_eq!(cards.matches("<mark class=\"warning\">web").count(), 500);
    let findings = report.matches("<article class=\"finding").count();
    assert!(report.len() < 2000 * findings, "{}", report.len());
}

#[test]
fn includes_the_whole_source_only_if_small() {
    let mut cib = cluster(1, "\n");
    report(&[("cib.xml", &cib)]).assert_has("id=\"line-0-18\"");
    cib.push_str(&"<!-- a comment -->\n".repeat(150_000));
    let large = report(&[("cib.xml", &cib)]);
    large.assert_lacks("id=\"line-0-18\"");
    assert!(large.len() < 200_000, "{}", large.len());
}

#[test]
fn clean_report_states_no_problems() {
    let report = report(&[("cib.xml", "<constraints/>")]);
    assert!(!body(&report).contains("<article"), "{report}");
    report.assert_has("<h1><span id=\"outcome\">No errors or warnings in cib.xml, but");
}

#[test]
fn leaves_out_the_commands_of_examples() {
    let report = report(&[("cib.xml", &cluster(1, "\n"))]);
    report.assert_has("id=\"rule-resource-without-monitor\"");
    report.assert_lacks("crm configure monitor");
    report.assert_lacks("pcs resource op add");
}

#[test]
fn shows_only_the_configuration_of_a_script() {
    let script = "#!/bin/sh\nmount /srv\nsudo pcs resource create vip IPaddr2 ipp=192.0.2.1\n";
    let report = report(&[("setup.sh", script)]);
    report.assert_has("sudo pcs resource create");
    report.assert_lacks("mount /srv");
    report.assert_lacks("id=\"line-0-2\"");
}

#[test]
fn shows_when_each_cib_was_last_written() {
    let undated = cluster(1, "\n");
    let dated = undated.replace(
        "<cib ",
        "<cib cib-last-written=\"Mon Jan 8 10:00:00 2018\" ",
    );
    let one = report(&[("b.xml", &dated)]);
    let (head, _) = body(&one).split_once("</header>").unwrap();
    head.assert_has("b.xml was last written on Mon Jan 8 10:00:00 2018");
    let two = report(&[("a.xml", &undated), ("b.xml", &dated)]);
    let (fleet, _) = body(&two).split_once("</table>").unwrap();
    fleet.assert_has("a.xml <span class=\"place\">has no date");
    fleet.assert_has("b.xml <span class=\"place\">was last written on Mon Jan 8");
}

#[test]
fn problem_is_headed_by_its_consequence() {
    let report = report(&[("cib.xml", include_str!("../../../docs/examples/cib.xml"))]);
    let (_, card) = report
        .split_once("data-rule=\"fence-target-unknown\"><h3>")
        .unwrap();
    let (heading, rest) = card.split_once("</h3>").unwrap();
    heading.assert_has("<code>node2</code> has no fence device");
    let cause = "<p data-note=\"cause\"><b>cause:</b> <span><code>fence-node2</code> ";
    rest.assert_starts(cause);
}

#[test]
fn title_and_author_stay_text() {
    let arguments = [
        "--format",
        "html",
        "--title",
        "</title><b>Q1",
        "--author",
        "A & `B`",
    ];
    let output = run(&cluster(1, "\n"), &arguments);
    let report = String::from_utf8(output.stdout).unwrap();
    report.assert_has("<title>&lt;/title&gt;&lt;b&gt;Q1</title>");
    report.assert_has("<h1><span class=\"report-title\">&lt;/title&gt;&lt;b&gt;Q1</span>");
    report.assert_has("<p>Author: A &amp; `B`</p>");
}

#[test]
fn title_without_html_is_usage_error() {
    let output = run(&cluster(1, "\n"), &["--title", "Q1"]);
    assert_eq!(output.status.code(), Some(2));
    String::from_utf8(output.stderr)
        .unwrap()
        .assert_has("-o report.html");
}
