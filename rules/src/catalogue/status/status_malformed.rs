//! `status-malformed`: a status that Pacemaker cannot read

use cib_model::cib::{LrmOperation, LrmResource};
use cib_model::cluster::NodeStatus;
use cib_model::{Span, facts};
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "status-malformed",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker cannot read a part of the status section",
    why: "Only Pacemaker writes the status section, and it decides from it which resources run \
          where. It ignores entries that it cannot read, or counts them as failures: an active \
          resource then counts as stopped, or a healthy node as lost. The section was changed by \
          hand or by another tool.",
    remedy: "Let the cluster rewrite the status: run `crm_resource --refresh` for resources, and \
             restart Pacemaker on the node for the state of the node.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "A node state without an id",
        r#"<cib>
  <configuration>
    <crm_config></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources></resources>
  </configuration>
  <status>
    <«node_state» uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "Times instead of booleans",
        r#"<cib>
  <configuration>
    <crm_config></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="1700000000" crmd="1700000000" join="member" expected="member"/>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for status in cx.cluster.node_statuses() {
        check_node(cx, &status);
        let lists = status.state.lrm.iter().flat_map(|lrm| &lrm.resources);
        for resource in lists.flat_map(|list| &list.resources) {
            check_history(cx, &status, resource);
        }
    }
}

fn report(cx: &mut Context<'_>, status: &NodeStatus<'_>, place: Span, message: String) {
    cx.report(
        Finding::new(Subject::new("node_state", status.name), place, message)
            .help("let the cluster rewrite the status"),
    );
}

fn check_node(cx: &mut Context<'_>, status: &NodeStatus<'_>) {
    let state = status.state;
    if state.id.is_none() {
        let message = "a node state has no id: Pacemaker ignores it".to_owned();
        report(cx, status, state.place.tag, message);
    }

    for (attr, known) in [
        (&state.in_ccm, state.is_in_cluster()),
        (&state.crmd, state.is_controller_online()),
    ] {
        if let (Some(attr), None) = (attr, known) {
            let message = format!(
                "the state {} of the node {} is invalid: Pacemaker treats the node as offline",
                quote_value(attr.as_str()),
                quote_value(status.name)
            );
            report(cx, status, attr.span(), message);
        }
    }
}

fn check_history(cx: &mut Context<'_>, status: &NodeStatus<'_>, resource: &LrmResource<'_>) {
    let Some(id) = &resource.id else {
        let message = "the history of a resource has no id: Pacemaker ignores it".to_owned();
        return report(cx, status, resource.place.tag, message);
    };

    let mut ids = HashSet::new();
    for operation in &resource.operations {
        let wrong = first_unreadable_part(operation).or_else(|| {
            let id = operation.id.as_ref()?;
            let again = !ids.insert(id.as_str());
            again.then_some((
                id.span(),
                "has the id of another result: Pacemaker uses only one of them",
            ))
        });
        if let Some((place, words)) = wrong {
            let message = format!(
                "a result of the resource {} on {} {words}",
                quote_value(id.as_str()),
                quote_value(status.name)
            );
            report(cx, status, place, message);
        }
    }
}

/// Returns the span and description of the first part of an operation result that Pacemaker cannot read.
fn first_unreadable_part(operation: &LrmOperation<'_>) -> Option<(Span, &'static str)> {
    let tag = operation.place.tag;
    if operation.id.is_none() {
        return Some((tag, "has no id: Pacemaker ignores it"));
    }
    if operation.operation.is_none() {
        return Some((tag, "does not name its operation: Pacemaker ignores it"));
    }
    if let Some(code) = &operation.rc_code
        && !code.get().is_ok_and(|code| (0..=255).contains(&code))
    {
        return Some((
            code.span(),
            "has an invalid exit status: it counts as a failure",
        ));
    }
    if let Some(state) = &operation.op_status
        && state.get().ok().and_then(facts::op_status).is_none()
    {
        return Some((
            state.span(),
            "has an invalid `op-status`: it counts as a failure",
        ));
    }
    if let Some(key) = operation
        .transition_key
        .as_ref()
        .filter(|_| operation.expected().is_none())
    {
        return Some((key.span(), "does not contain the expected exit status"));
    }

    let moved = matches!(operation.task(), "migrate_to" | "migrate_from");
    let unnamed = operation.migrate_source.is_none() || operation.migrate_target.is_none();
    (moved && unnamed).then_some((tag, "does not name both nodes of the migration"))
}
