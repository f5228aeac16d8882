//! Explanations for a service that does not start.

use cib_tests::text::Assertions as _;

use super::{cluster, run_drill_on, stdout};

const SERVICE: &str = r#"<primitive id="api" class="ocf" provider="pacemaker" type="Dummy"/>"#;
const ONLY_ON_CONTROLLERS: &str = r#"<rsc_location id="l" rsc="api" resource-discovery="exclusive">
<rule id="r" score="0"><expression id="e" attribute="role" operation="eq" value="controller"/></rule></rsc_location>"#;

fn normalized_output(text: &str, args: &[&str]) -> String {
    let table = stdout(&run_drill_on(text, args));
    table.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn names_attribute_missing_on_all_nodes() {
    let state = |at| {
        format!(
            r#"<node_state id="{at}" uname="n{at}" in_ccm="true" crmd="online" join="member"/>"#
        )
    };
    let status = format!("<status>{}{}</status></cib>", state(1), state(2));
    let text = cluster(SERVICE, ONLY_ON_CONTROLLERS).replace("</cib>", &status);
    let why = "it may run only on nodes that match `l` (resource-discovery=exclusive), and no node has the attribute `role`";
    for args in [&[][..], &["--event", "start"], &["--why", "api"]] {
        let explanation = normalized_output(&text, args);
        explanation.assert_has(why);
    }
}

#[test]
fn refers_to_why_if_reasons_differ_by_node() {
    let ban =
        |at| format!(r#"<rsc_location id="l{at}" rsc="api" node="n{at}" score="-INFINITY"/>"#);
    let explanation = normalized_output(&cluster(SERVICE, &(ban(1) + &ban(2))), &[]);
    explanation.assert_has("`cib-lint drill --why api` shows why it does not start");
    normalized_output(&cluster(SERVICE, &ban(1)), &[]).assert_lacks("does not start");
}
