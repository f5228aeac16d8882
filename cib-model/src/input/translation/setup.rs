//! Completes the configuration of a text that sets up its cluster: what it does not define is then missing.

use crate::cib::gap::Gap;
use crate::input::Play;
use crate::input::calls::CallText;
use crate::input::document::Contents;
use crate::input::draft::{Draft, Element, SpannedText, values};
use crate::input::store::{resources_in, tree};
use crate::text::SourceFile;

/// Adds the nodes to the only draft of a text whose commands were all read, and removes the gaps that it cannot have.
pub(super) fn complete(source: &SourceFile, contents: &Contents, draft: &mut Draft) {
    if contents.may_skip_fence_device() {
        draft.gaps.push(Gap::FenceDevices);
    }
    let all = tree::walk(&draft.configuration);
    // Without a resource, this is only the first step.
    if !is_followed(source, contents)
        || !draft.unread.is_empty()
        || !draft.ignored.is_empty()
        || !all.iter().any(|element| tree::is_resource(element))
    {
        return;
    }
    let Some(mut nodes) = nodes_of_setup(contents, Play::of(source), &all) else {
        return;
    };
    let has_call = |words: &str| contents.call_texts.iter().any(|call| call.contains(words));
    // These create devices and set options themselves.
    if has_call("sbd enable") || has_call("cluster init") || has_call("config restore") {
        return;
    }
    if has_call("cluster node ")
        || all.iter().any(|element| {
            element.tag() == "node"
                && !nodes
                    .iter()
                    .any(|node| element.text("uname") == Some(node.text()))
        })
    {
        nodes.clear();
    }
    // A reference to a missing resource means that another text defines it.
    let ids: Vec<_> = all.iter().map(|element| element.effective_id()).collect();
    if all
        .iter()
        .flat_map(|element| resources_in(element))
        .any(|id| !ids.contains(&id))
    {
        return;
    }
    let has_known_ids = !ids.iter().any(|id| values::is_unknown(id));
    let has_open_level = all.iter().any(|element| {
        element.tag() == "fencing-level" && element.text("devices").is_some_and(values::is_unknown)
    });
    let place = nodes
        .first()
        .map(SpannedText::span)
        .or(draft.commands.first().copied())
        .unwrap_or(draft.configuration.span());
    draft.gaps.retain(|gap| match gap {
        Gap::Options => false,
        Gap::Resources => has_open_level,
        Gap::Constraints => !has_known_ids,
        Gap::Nodes => nodes.is_empty(),
        _ => true,
    });
    draft.configuration.set_span(place);
    for section in ["crm_config", "constraints", "fencing-topology"] {
        draft.configuration.child_or_new(section, place);
    }
    for name in nodes {
        if let Some(section) = draft.configuration.child_or_new("nodes", place)
            && !section
                .elements()
                .any(|node| node.text("uname") == Some(name.text()))
        {
            section.push(
                Element::new("node", name.span())
                    .with_default_id(name.text())
                    .with("uname", name),
            );
        }
    }
    draft.output.extend(
        contents
            .call_texts
            .iter()
            .filter_map(CallText::nodes_of_setup)
            .flatten()
            .map(|node| node.span()),
    );
}

fn is_followed(source: &SourceFile, contents: &Contents) -> bool {
    match Play::of(source) {
        Some(play) => play.unfollowed.is_empty() && !play.is_partial,
        None => {
            !runs_other_script(source.text())
                && !["include", "import_", "roles:", "{%"]
                    .iter()
                    .any(|word| !contents.is_guide && source.text().contains(word))
        }
    }
}

/// Returns `None` unless exactly one cluster is set up. The list is empty if its nodes are not known.
fn nodes_of_setup(
    contents: &Contents,
    play: Option<&Play>,
    all: &[&Element],
) -> Option<Vec<SpannedText>> {
    let texts = || {
        all.iter()
            .flat_map(|element| &element.attributes)
            .map(|attribute| attribute.value.text())
    };
    let mut setups: Vec<_> = contents
        .call_texts
        .iter()
        .filter_map(CallText::nodes_of_setup)
        .collect();
    setups.dedup_by_key(|nodes| SpannedText::join(&*nodes).text().to_owned());
    let nodes = match (
        &setups[..],
        play.and_then(|play| play.corosync_hosts.as_ref()),
    ) {
        ([nodes], _) => nodes.clone(),
        // An inventory can have other names for the nodes than corosync.
        ([], Some(hosts))
            if texts()
                .flat_map(|text| text.split([' ', ',', ':', ';']))
                .any(|word| {
                    hosts
                        .iter()
                        .any(|host| host.text() == word && word.starts_with(char::is_alphabetic))
                }) =>
        {
            hosts.clone()
        }
        ([], Some(_)) => Vec::new(),
        _ => return None,
    };
    Some(nodes)
}

/// Returns whether shell text may run a script of its own.
pub(in crate::input) fn runs_other_script(text: &str) -> bool {
    text.lines()
        .map(str::trim_start)
        .filter(|line| !line.starts_with('#'))
        .any(|line| {
            let mut extensions = line.split([' ', '"', '\'', ';']).filter_map(|word| {
                word.rsplit_once('.')
                    .filter(|(name, _)| !name.contains('='))
            });
            ["source ", ". ", "./"]
                .iter()
                .any(|start| line.starts_with(start))
                || extensions.any(|(_, extension)| matches!(extension, "sh" | "bash" | "py"))
        })
}
