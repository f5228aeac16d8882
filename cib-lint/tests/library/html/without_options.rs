//! The report for the web page, which has no flags and no settings.

use cib_lint::drill::DrillReport;
use cib_lint::fencing::FencingReport;
use cib_lint::{Config, Linter, Project, render};
use cib_model::SourceFile;
use cib_tests::cases;
use cib_tests::text::Assertions as _;

/// The beginnings of advice that needs the command, although it does not name it.
const OPTIONS: [&str; 8] = [
    "cib-lint.toml",
    "--unsafe-fixes",
    "--fix",
    "<code>--agents",
    "<code>--installed-agents",
    "<code>--corosync-version",
    "<code>--schema",
    "<code>--why",
];

/// Returns the report without the texts from the manual.
fn advice(sources: &[SourceFile], lacks_options: bool) -> String {
    let mut config = Config::standard();
    config.lacks_options = lacks_options;
    let review = Linter::new(config.clone()).review(sources);
    let clusters = Project::load_each(sources, &config, |project| {
        let mut reports = render::ClusterReports::new(FencingReport::of_project(project)?);
        reports.drill = DrillReport::of_project(project);
        Some(reports)
    });
    let mut options = render::HtmlOptions::default();
    options.clusters = &clusters;
    options.shows_drills = true;
    options.is_body_only = true;
    let mut out = Vec::new();
    render::html_review(&review, sources, &options, &mut out).unwrap();

    let mut html = String::from_utf8(out).unwrap();
    for (start, end) in [
        ("<details class=\"rules\"", "<section id=\"coverage\""),
        ("<summary>Why</summary>", "</details>"),
    ] {
        while let Some(from) = html.find(start) {
            let length = html[from..].find(end).unwrap();
            html.replace_range(from..from + length, "");
        }
    }
    html
}

#[test]
fn only_the_command_is_advised_to_use_options() {
    let one_host = "node 1: a\nnode 2: b\nnode 3: c\n\
        primitive fa stonith:fence_virsh params ip=h1 username=root pcmk_host_list=a\n\
        primitive fb stonith:fence_virsh params ip=h2 username=root pcmk_host_list=b\n\
        primitive fc stonith:fence_virsh params ip=h3 username=root pcmk_host_list=c\n\
        primitive web Dummy\nproperty dc-version=2.1.5\n";
    for (text, option) in [
        (
            include_str!("../../../../docs/examples/typo.xml"),
            "--unsafe-fixes",
        ),
        (
            "primitive web Dummy op monitor interval=10s\n",
            "whole-cluster",
        ),
        ("primitive web ocf:ours:web\n", "--agents"),
        (one_host, "[[allow]]"),
        (
            include_str!("../../../../docs/examples/drill.xml"),
            "cib-lint drill --event",
        ),
    ] {
        let sources = [SourceFile::new("cib.crm", text)];
        advice(&sources, false).assert_has(option);
        advice(&sources, true).assert_lacks(option);
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn no_example_is_advised_to_use_options() {
    for rule in cases::sampled_rules() {
        let Some(example) = cases::bad(rule).first() else {
            continue;
        };
        let html = advice(&cases::completed(example), true);
        let option = OPTIONS.iter().find(|option| html.contains(**option));
        assert_eq!(option, None, "{}", rule.id);
    }
}
