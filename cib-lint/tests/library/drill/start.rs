//! Why a service does not start.

use super::{cluster, drill_of, stdout};

const SERVICE: &str = r#"<primitive id="api" class="ocf" provider="pacemaker" type="Dummy"/>"#;
const ONLY_ON_CONTROLLERS: &str = r#"<rsc_location id="l" rsc="api" resource-discovery="exclusive">
<rule id="r" score="0"><expression id="e" attribute="role" operation="eq" value="controller"/></rule></rsc_location>"#;

fn words(text: &str, args: &[&str]) -> String {
    let table = stdout(&drill_of(text, args));
    table.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_attribute_that_no_node_has_is_named() {
    let state = |at| {
        format!(
            r#"<node_state id="{at}" uname="n{at}" in_ccm="true" crmd="online" join="member"/>"#
        )
    };
    let status = format!("<status>{}{}</status></cib>", state(1), state(2));
    let text = cluster(SERVICE, ONLY_ON_CONTROLLERS).replace("</cib>", &status);
    let why = "it may run only on nodes that match `l` (resource-discovery=exclusive), and no node has the attribute `role`";
    for args in [&[][..], &["--event", "start"], &["--why", "api"]] {
        let told = words(&text, args);
        assert!(told.contains(why), "{told}");
    }
}

#[test]
fn reasons_that_differ_between_nodes_are_left_to_why() {
    let ban =
        |at| format!(r#"<rsc_location id="l{at}" rsc="api" node="n{at}" score="-INFINITY"/>"#);
    let told = words(&cluster(SERVICE, &(ban(1) + &ban(2))), &[]);
    assert!(
        told.contains("`--why api` shows why it does not start"),
        "{told}"
    );
    assert!(!words(&cluster(SERVICE, &ban(1)), &[]).contains("does not start"));
}
