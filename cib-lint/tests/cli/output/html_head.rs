//! The head of the HTML report, and the way from a finding to its source.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

const CLUSTER: &str = "\
node 1: a
node 2: b
primitive sbd stonith:external/sbd params pcmk_delay_max=15 op monitor interval=600s
primitive vip IPaddr2 params ip=192.0.2.10 meta resource-stickiness=100 op monitor interval=10s
location near vip 50: a
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync
";
const UNMONITORED: &str = "primitive shop IPaddr2 params ip=192.0.2.11\n";
const DANGLING: &str = "location gone shops 50: a\n";

fn sandbox(more: &str) -> Sandbox {
    Sandbox::new(&[("cib.crm", format!("{CLUSTER}{more}").as_bytes())])
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> &'t str {
    let (_, rest) = text.split_once(start).unwrap_or_default();
    rest.split_once(end).unwrap_or_default().0
}

#[test]
fn heading_is_the_last_line_of_the_command() {
    for (more, flags, start) in [
        ("", &[][..], "No errors or warnings"),
        (UNMONITORED, &[], "Failed: 1 warning"),
        (UNMONITORED, &["--fail-on=error"], "No errors in"),
        (DANGLING, &[], "Failed: 1 error"),
    ] {
        let sandbox = sandbox(more);
        let run = |format| sandbox.run(&[flags, &[format, "cib.crm"]].concat()).stdout;
        let page = run("--format=html");
        let heading = between(between(&page, "id=\"outcome\"", "/span>"), ">", "<");
        heading.assert_starts(start);
        assert!(run("--format=text").lines().any(|line| line == heading));
    }
}

#[test]
fn line_of_a_finding_leads_to_its_mark() {
    let page = sandbox(UNMONITORED)
        .run(&["--format=html", "cib.crm"])
        .stdout;
    page.assert_has("href=\"#line-0-7\"");
    let line = |number| between(&page, &format!("id=\"line-0-{number}\""), "\n");
    line(7).assert_has("<mark class=\"warning\">shop</mark>");
    line(1).assert_has("node 1: a");
    line(1).assert_lacks("<mark");
}

#[test]
fn area_of_a_reported_element_is_not_listed_as_clean() {
    for (more, area) in [(DANGLING, ">location<"), (UNMONITORED, ">operations<")] {
        for (more, is_clean) in [("", true), (more, false)] {
            let page = sandbox(more).run(&["--format=html", "cib.crm"]).stdout;
            let areas = between(&page, "Rules without findings", "</table>");
            assert_eq!(areas.contains(area), is_clean, "{areas}");
        }
    }
}
