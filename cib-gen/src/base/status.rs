//! Reads the status section to find offline nodes, whose states a merge must keep.

use cib_model::Cib;
use cib_model::cib::{Attr, NodeState, Status};
use cib_model::value::{Boolean, Scalar as _};

/// Returns a status section with only the states of offline nodes, without their resource history.
///
/// Pacemaker treats a node without a state as never seen and fences it (`startup-fencing`). That would hit a cleanly
/// stopped node, whose controller cannot report again. Online nodes are omitted: their controllers rewrite their
/// states, and a stale state would be trusted. Remote nodes are omitted too: the node that hosts the connection
/// rewrites them. (Tested on a live 2.1.5 cluster.)
pub(crate) fn offline_states<'c>(cib: &Cib<'c>) -> Status<'c> {
    let states = node_states(cib).filter(|state| is_offline(state) && !is_remote(state));
    let bare = states.map(|state| NodeState {
        id: state.id.clone(),
        uname: state.uname.clone(),
        in_ccm: state.in_ccm.clone(),
        crmd: state.crmd.clone(),
        join: state.join.clone(),
        expected: state.expected.clone(),
        ..NodeState::default()
    });
    Status {
        node_states: bare.collect(),
        ..Status::default()
    }
}

/// Whether the status section has any node state.
pub(crate) fn has_node_states(cib: &Cib<'_>) -> bool {
    node_states(cib).next().is_some()
}

/// Whether the cluster will fence the member once fencing is enabled: it is offline and did not shut down cleanly.
///
/// `startup_fencing` specifies whether unseen nodes are fenced. (`lib/pengine/unpack.c`,
/// `determine_online_status_fencing`; tested with `crm_simulate` 2.1.5.)
pub(crate) fn is_to_be_fenced(cib: &Cib<'_>, node: &str, startup_fencing: bool) -> bool {
    let Some(state) = node_state(cib, node) else {
        return startup_fencing;
    };
    if state.in_ccm.is_none() && state.crmd.is_none() {
        return startup_fencing;
    }
    let expected = state.expected.as_ref().map(Attr::as_str);
    let banned = attr_equals(state.join.as_ref(), "banned");
    is_offline(state) && (banned || expected.is_some_and(|expected| expected != "down"))
}

/// Whether a node is a member of the running cluster, or `None` if the status does not show it.
pub(crate) fn is_online(cib: &Cib<'_>, node: &str) -> Option<bool> {
    let state = node_state(cib, node)?;
    state.in_ccm.as_ref()?;
    Some(!is_offline(state))
}

fn node_state<'s, 'c>(cib: &'s Cib<'c>, node: &str) -> Option<&'s NodeState<'c>> {
    node_states(cib).find(|state| {
        state
            .uname
            .as_ref()
            .is_some_and(|name| name.as_str().eq_ignore_ascii_case(node))
    })
}

fn node_states<'s, 'c>(cib: &'s Cib<'c>) -> impl Iterator<Item = &'s NodeState<'c>> {
    cib.status.iter().flat_map(|status| &status.node_states)
}

/// Whether the node has left the membership, or its controller is down. Since 2.1.7, both attributes are timestamps,
/// with 0 for never.
fn is_offline(state: &NodeState<'_>) -> bool {
    let in_ccm = state.in_ccm.as_ref().map(Attr::as_str);
    let no_member = in_ccm.is_some_and(|text| Boolean::read(text) == Ok(false));
    no_member
        || attr_equals(state.crmd.as_ref(), "offline")
        || attr_equals(state.crmd.as_ref(), "0")
}

fn is_remote(state: &NodeState<'_>) -> bool {
    let remote = state.remote_node.as_ref();
    remote.is_some_and(|remote| remote.get() == Ok(true))
}

fn attr_equals(attr: Option<&Attr<'_>>, text: &str) -> bool {
    attr.is_some_and(|attr| attr.as_str() == text)
}

#[cfg(test)]
mod tests {
    use cib_model::{SourceFile, parse};

    use super::*;

    fn status(states: &str) -> SourceFile {
        SourceFile::new("t", format!("<cib><status>{states}</status></cib>"))
    }

    #[test]
    fn keeps_offline_node_states_without_history() {
        let source = status(
            r#"<node_state id="1" uname="on" in_ccm="true" crmd="online" join="member" expected="member"/>
               <node_state id="2" uname="off" in_ccm="false" crmd="offline" join="down" expected="down" crm-debug-origin="x"><lrm id="2"/></node_state>
               <node_state id="3" uname="new-on" in_ccm="1700000000" crmd="1700000001"/>
               <node_state id="4" uname="new-off" in_ccm="0" crmd="0" join="down"/>
               <node_state id="5" uname="no-controller" in_ccm="true" crmd="offline"/>
               <node_state id="r" uname="r" remote_node="true" in_ccm="false"/>
               <node_state id="6" uname="ghost"/>"#,
        );
        let parsed = parse(&source).unwrap();
        let kept = offline_states(&parsed.cib).to_xml("status");
        let lines: Vec<_> = kept.lines().map(str::trim).collect();
        assert_eq!(
            lines,
            [
                "<status>",
                r#"<node_state id="2" uname="off" in_ccm="false" crmd="offline" join="down" expected="down"/>"#,
                r#"<node_state id="4" uname="new-off" in_ccm="0" crmd="0" join="down"/>"#,
                r#"<node_state id="5" uname="no-controller" in_ccm="true" crmd="offline"/>"#,
                "</status>",
            ]
        );
    }
}
