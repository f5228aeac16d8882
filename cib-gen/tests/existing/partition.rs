//! A change is refused in a partition without quorum, because the missing nodes may be serving.

use cib_gen::{ClusterContext, Format, ReviewOptions, generate_reviewed};
use cib_lint::hazards::HazardKind;
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{ON, cib, merged, nodes, online, option, reviewed, spec, with_status};
use crate::review::assert_refused;

const PAIR: &[&str] = &["a", "b"];
const LOST: &str =
    r#"<node_state id="1" uname="b" in_ccm="false" crmd="offline" join="down" expected="member"/>"#;

/// Builds a pair without fence devices, in which `a` is online, and `b` has this state.
fn pair(have_quorum: &str, options: &str, state_of_b: &str) -> String {
    let base = cib([options, &nodes(PAIR), "", ""])
        .replace("<cib ", &format!(r#"<cib have-quorum="{have_quorum}" "#));
    with_status(&base, &(online(0, "a", "") + state_of_b))
}

#[test]
fn refuses_change_without_quorum_and_a_member() {
    let ignored = option("options", "no-quorum-policy", "ignore");
    for options in [ON, &ignored] {
        for state_of_b in ["", LOST, &LOST.replace("member", "down")] {
            let base = pair("0", options, state_of_b);
            assert_refused(&spec(PAIR), &base, HazardKind::NoQuorum);
        }
    }
}

#[test]
fn refusal_names_the_ways_on_in_every_format() {
    let base = SourceFile::new("base", pair("0", ON, LOST));
    for format in Format::ALL {
        let mut options = ReviewOptions::default();
        options.format = format;
        let context = ClusterContext::of(&base);
        let error = generate_reviewed(&spec(PAIR), &context, options).unwrap_err();
        let text = format!("{error}\n{}", error.problem.help().unwrap());
        for part in [
            "`b` is missing but may be running the services",
            "will be lost",
            "on the side with quorum",
            "start the cluster on `b`",
            "checked that it is off",
            "`--force=gen/no-quorum`",
        ] {
            text.assert_has(part);
        }

        options.forced_ids = "gen/no-quorum".parse().unwrap();
        let result = generate_reviewed(&spec(PAIR), &context, options).unwrap();
        let mut warnings = result.warnings().into_iter();
        assert!(warnings.any(|warning| warning.rules.contains(&"gen/no-quorum".to_owned())));
    }
}

#[test]
fn repairs_fencing_with_quorum_while_a_node_is_lost() {
    assert!(reviewed(&spec(PAIR), &pair("1", ON, LOST)).is_ok());
}

#[test]
fn accepts_missing_quorum_if_no_member_is_missing() {
    assert!(reviewed(&spec(PAIR), &pair("0", ON, &online(1, "b", ""))).is_ok());
}

#[test]
fn accepts_base_without_node_states() {
    let base = pair("0", ON, "").replace(&online(0, "a", ""), "");
    assert!(reviewed(&spec(PAIR), &base).is_ok());
}

#[test]
fn accepts_run_that_changes_nothing() {
    let fenced = merged(&pair("1", ON, LOST), PAIR).configuration;
    let base = fenced.replace(r#"have-quorum="1""#, r#"have-quorum="0""#);
    assert!(
        reviewed(&spec(PAIR), &base)
            .unwrap()
            .generated
            .edits
            .is_empty()
    );
}
