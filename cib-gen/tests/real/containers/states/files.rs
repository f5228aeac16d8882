//! Loads a file of `cib-gen -o` as applying.md says, after the cluster's status has changed, and undoes the change.

use super::scenario::Scenario;
use super::{WEB_RUNS, stop_node};
use crate::common::CIB_GEN;
use crate::containers::user::shell;

const PUSH: &str = "cd /run; pcs cluster cib-push after.xml diff-against=before.xml";
const PATCH: &str = "cd /run; crm_diff --no-version --original before.xml --new after.xml | cibadmin --patch --xml-pipe";
const UNDO: &str = "cd /run; pcs cluster cib-push before.xml diff-against=after.xml";

#[test]
#[ignore = "live: needs a cluster of containers"]
fn difference_of_an_old_file_touches_no_node_or_service() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    scenario.assert_pipe_keeps_state();

    // The export shows `web` on `b`, and an offline edit raises its epoch.
    let generator = format!("{CIB_GEN} --allow-insecure --base before.xml slow.toml");
    scenario.run("crm_resource --resource web --move --node b");
    scenario.wait_for_status("web (ocf:pacemaker:Dummy): Started b");
    scenario.run(&format!(
        "set -e; cd /run; pcs cluster cib before.xml
         CIB_file=before.xml crm_attribute --name batch-limit --update 7
         {{ echo 'monitor-interval = \"77s\"'; cat cluster.toml; }} >slow.toml
         {generator} -o after.xml"
    ));
    stop_node(&scenario, "b");
    scenario.wait_for_status(WEB_RUNS);
    let (state, configuration) = (scenario.state(), scenario.configuration());

    // The old status would get `b` fenced, and `web` restarted.
    let pipe = format!("cd /run; {generator} | cibadmin --replace --xml-pipe");
    let ran = shell(&scenario.cluster, "a", &pipe, "");
    ran.assert_stderr_has("offline node `b` (gen/base-differs)");

    for load in [PUSH, PATCH] {
        scenario.run(load);
        scenario.assert_state(&state);
        assert_eq!(scenario.configuration().matches("77s").count(), 2);
        scenario.run(UNDO);
        scenario.assert_state(&state);
        assert_eq!(scenario.configuration(), configuration);
    }
}
