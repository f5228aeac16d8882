//! Lets the review see the guests that have not joined yet as nodes.

use cib_model::text::apply_edits;
use cib_model::{Cluster, SourceFile, parse};

use crate::base::context::ClusterContext;
use crate::base::membership::Membership;
use crate::diagnostic::error::Error;
use crate::diagnostic::note::Note;
use crate::generate::output::Generated;
use crate::plan::Plan;

/// Returns the result with the entries that Pacemaker will add for new guests. Without them, cib-lint would advise
/// removing their devices.
pub(super) fn result_once_joined(
    generated: &Generated,
    context: &ClusterContext<'_>,
) -> Result<SourceFile, Error> {
    let result = generated.document_file.clone();
    let mut notes = generated.plan.notes.iter();
    if !notes.any(|note| matches!(note, Note::NotJoined { .. })) {
        return Ok(result);
    }

    let entries = context.read(|base, corosync| {
        let membership = Membership::new(base.map(|base| &base.cluster), corosync);
        let names = generated.plan.nodes();
        let new = names.iter().filter_map(|name| membership.new_node(name));
        let with_id = new.map(|node| (node.id.unwrap_or_default(), node.name));
        Ok(with_id.collect::<Vec<_>>())
    })?;
    Ok(with_nodes(&result, entries).unwrap_or(result))
}

/// Returns a CIB with further nodes, each given by its id and name.
pub(super) fn with_nodes(
    source: &SourceFile,
    nodes: impl IntoIterator<Item = (u64, String)>,
) -> Option<SourceFile> {
    let parsed = parse(source).ok()?;
    let cluster = Cluster::new(&parsed, None);
    let section = cluster.cib.configuration.as_ref()?.nodes.as_ref()?;
    let mut edits = cluster.edits();
    for (id, name) in nodes {
        // The specification allows only names that need no escaping.
        edits.append(
            section.place,
            format!(r#"<node id="{id}" uname="{name}"/>"#),
        );
    }
    Some(source.with_text(apply_edits(source.text(), &edits.finish())))
}

/// Whether the plan has a device with which Pacemaker can reboot a guest before it joins.
pub(super) fn may_fence_new_node(plan: &Plan) -> bool {
    plan.notes.iter().any(|note| {
        matches!(
            note,
            Note::NotJoined {
                may_be_fenced: true,
                ..
            }
        )
    })
}
