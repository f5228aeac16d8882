//! A document keeps the status and the version of its base.

use cib_gen::{ClusterContext, Format, Note, ReviewOptions, generate_reviewed};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{
    ON, WEB, cib, forced, history, merged, nodes, online, option, pending, spec, with_status,
};

const TICKET: &str = r#"<rsc_ticket id="t" rsc="web" ticket="site"/>"#;

fn attribute(name: &str) -> String {
    format!(
        r#"<transient_attributes id="0"><instance_attributes id="s"><nvpair id="s1" name="{name}" value="1"/></instance_attributes></transient_attributes>"#
    )
}

fn pair(options: &str, resources: &str, constraints: &str) -> String {
    cib([
        &format!("{ON}{options}"),
        &nodes(&["a", "b"]),
        &format!("{WEB}{resources}"),
        constraints,
    ])
}

#[test]
fn base_without_node_states_gets_a_margin() {
    let generated = merged(&pair("", "", ""), &["a", "b"]);
    generated
        .document
        .assert_ends("</configuration><status/></cib>");
    generated.document.assert_has(r#"num_updates="10007""#);

    // The cluster must reject a document that lacks its tickets.
    let generated = merged(&pair("", "", TICKET), &["a", "b"]);
    generated.document.assert_has(r#"num_updates="7""#);
}

#[test]
fn base_with_node_states_keeps_status_and_version() {
    let plain = pair("", "", "");
    let both = |children: &str| online(0, "a", children) + &online(1, "b", "");
    let stopped = r#"<node_state id="1" uname="b" in_ccm="0" crmd="0" join="down" expected="down"><lrm id="1"/></node_state>"#;
    let locked = history("stop", 0).replace(
        r#"type="Dummy""#,
        r#"type="Dummy" shutdown-lock="1790000000""#,
    );
    let remote = r#"<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>"#;
    let guest = r#"<primitive id="vm" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="vm-m"><nvpair id="vm-1" name="allow-migrate" value="true"/></meta_attributes></primitive>"#;
    // Only `--force` replaces the configuration while an action is in progress.
    let merge = |base: &str| forced(&spec(&["a", "b"]), base).unwrap().generated.document;
    for (base, status) in [
        (&plain, both("")),
        (
            &plain,
            both(&(attribute("#feature-set") + &history("start", 0))),
        ),
        (&pair("", guest, ""), both("")),
        (&plain, both(&pending("start"))),
        (
            &plain,
            both("") + r#"<tickets><ticket_state id="site" granted="true"/></tickets>"#,
        ),
        (&plain, both(&attribute("pingd"))),
        (&plain, both(&history("start", 1))),
        (&plain, both(&attribute("#health-disk"))),
        (&plain, both(&attribute("#node-unfenced"))),
        (&plain, both(&locked)),
        (&plain, online(0, "a", "") + stopped),
        (&plain, online(0, "a", "")),
        (&pair("", "", TICKET), both("")),
        (&pair("", remote, ""), both("")),
        (
            &pair(&option("x", "shutdown-lock", "true"), "", ""),
            both(""),
        ),
    ] {
        let first = merge(&with_status(base, &status));
        first.assert_ends(&format!("<status>{status}</status></cib>"));
        first.assert_has(r#"epoch="5" num_updates="7""#);
        assert_eq!(merge(&first), first);
    }
}

#[test]
fn warns_if_base_lacks_status_of_its_tickets() {
    let notes = |constraints| merged(&pair("", "", constraints), &["a", "b"]).plan.notes;
    assert_eq!(notes(TICKET), [Note::StatusMissing]);
    assert_eq!(notes(""), []);
}

#[test]
fn only_a_whole_cib_can_erase_the_status() {
    let base = SourceFile::new("base", pair("", "", TICKET));
    for format in Format::ALL {
        let mut options = ReviewOptions::default();
        options.format = format;
        let reviewed = generate_reviewed(&spec(&["a", "b"]), &ClusterContext::of(&base), options);
        let notes = reviewed.unwrap().generated.plan.notes;
        assert_eq!(notes.contains(&Note::StatusMissing), format == Format::Xml);
    }
}
