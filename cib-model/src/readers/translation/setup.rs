//! Completes the configuration of a text that sets up its cluster: the nodes are known, and what the text does not
//! define is missing.

use super::{sbd, unknown_ids};
use crate::cib::gap::Gap;
use crate::readers::calls::Program;
use crate::readers::corosync_setup::{CorosyncSetup, is_setup};
use crate::readers::document::{Contents, PlayOutline};
use crate::readers::draft::{Draft, DraftKind, Element, SpannedText, unapplied, values};
use crate::readers::shell::includes::{code_lines, runs_script, sources_script};
use crate::readers::skipped::Reason;
use crate::readers::store::tree;
use crate::text::hash::HashSet;
use crate::text::{SourceFile, Span};

/// The configurations of a text besides the main one.
pub(super) struct Rest<'r> {
    /// The further definitions, and the statements in other languages. The cluster may get them.
    pub(super) alternatives: Vec<&'r Draft>,
    pub(super) examples: Vec<&'r Draft>,
}

/// Adds the nodes and the settings of corosync to the main draft of a text, and removes the gaps that it cannot have.
pub(super) fn complete(
    source: &SourceFile,
    contents: &Contents,
    draft: &mut Draft,
    rest: &Rest<'_>,
) {
    let mut setup = draft.corosync.take().unwrap_or_default();
    let is_one_cluster = apply_calls(contents, &mut setup);
    let calls = contents.corosync_calls.iter();
    draft.commands.extend(calls.map(|call| call.call.span));
    let nodes: Vec<_> = setup.nodes.iter().map(|node| node.name.clone()).collect();
    let has_setup = contents.setups().next().is_some();
    if is_one_cluster && (setup.totem.is_some() || setup.sets_quorum()) {
        draft.corosync = Some(setup);
    }
    if draft.kind == DraftKind::Dump || !is_one_cluster {
        return;
    }

    let nodes = if has_setup {
        nodes
    } else {
        let Some(hosts) = inventory_nodes(contents.play.as_ref(), &draft.configuration) else {
            return;
        };
        hosts
    };
    let mut doubts = doubts(source, contents, draft, rest);
    if !doubts.contains(&Gap::Resources) {
        doubts.extend(unknown_ids::report(source, contents, draft, rest, &nodes));
    }
    // `pcs cluster node add-remote` and the renaming of a node are not applied.
    if nodes.is_empty()
        || has_other_node(draft, &nodes)
        || has_call(contents, "cluster node add-")
        || has_call(contents, "cluster node rename-")
    {
        doubts.push(Gap::Nodes);
    }
    // This also changes the host lists.
    if has_call(contents, "cluster node rename-cib") {
        doubts.push(Gap::Resources);
    }
    if has_setup && !sbd::is_enabled(source.text()) {
        doubts.push(Gap::Sbd);
    }
    draft.gaps.retain(|gap| !Gap::OF_EXCERPT.contains(gap));
    draft.gaps.extend(doubts);
    add_sections(draft, nodes);
}

fn has_call(contents: &Contents, words: &str) -> bool {
    contents.call_texts.iter().any(|call| call.contains(words))
}

/// Returns whether a command is about a node that neither the set-up nor a resource defines.
fn has_other_node(draft: &Draft, nodes: &[SpannedText]) -> bool {
    let mut defined = unknown_ids::defined_in(draft);
    defined.extend(nodes.iter().map(SpannedText::text));
    let mut names =
        tree::section(&draft.configuration, "nodes").filter_map(|node| node.text("uname"));
    names.any(|name| !defined.contains(name))
}

/// Applies the calls that write `corosync.conf`. Returns false if they set up several clusters.
fn apply_calls(contents: &Contents, setup: &mut CorosyncSetup) -> bool {
    let names = |setup: &CorosyncSetup| -> Vec<String> {
        let nodes = setup.nodes.iter();
        nodes.map(|node| node.name.text().to_owned()).collect()
    };
    let mut first_nodes = None;
    for (call, runs) in contents.corosync_changes() {
        // A guide shows how to add or remove a node, but its other commands are for the original ones.
        let is_example = contents.is_guide && call.subcommands().starts_with(&["cluster", "node"]);
        if is_example {
            continue;
        }
        setup.apply(call, runs);
        if is_setup(call) && *first_nodes.get_or_insert_with(|| names(setup)) != names(setup) {
            return false;
        }
    }
    true
}

/// Returns the hosts to which a play copies `corosync.conf`. The list is empty if the nodes have other names.
fn inventory_nodes(
    play: Option<&PlayOutline>,
    configuration: &Element,
) -> Option<Vec<SpannedText>> {
    let hosts = play?.corosync_hosts.as_ref()?;
    let all = tree::walk(configuration);
    let attributes = all.iter().flat_map(|element| &element.attributes);
    let mut words = attributes.flat_map(|it| it.value.text().split([' ', ',', ':', ';']));
    let is_host = |word: &str| {
        word.starts_with(char::is_alphabetic) && hosts.iter().any(|host| host.text() == word)
    };
    Some(if words.any(is_host) {
        hosts.clone()
    } else {
        Vec::new()
    })
}

/// Returns the gaps that remain although the cluster is empty at first.
fn doubts(source: &SourceFile, contents: &Contents, draft: &Draft, rest: &Rest<'_>) -> Vec<Gap> {
    let all = tree::walk(&draft.configuration);
    // Without a resource, this is only the first step. The three calls create devices and set options themselves.
    if !is_followed(source, contents)
        || !all.iter().any(|element| tree::is_resource(element))
        || ["sbd enable", "cluster init", "config restore"]
            .into_iter()
            .any(|words| has_call(contents, words))
    {
        return unapplied::ANYTHING.to_vec();
    }

    let mut gaps = Vec::new();
    for statement in unapplied_statements(source, contents, draft) {
        gaps.extend(statement.map_or(&unapplied::ANYTHING[..], unapplied::gaps_of));
    }

    let ids = unknown_ids::defined_in(draft);
    for other in &rest.alternatives {
        gaps.extend(gaps_of_alternative(other, &ids));
    }

    if all
        .iter()
        .any(|element| values::is_unknown(element.effective_id()))
    {
        gaps.push(Gap::Constraints);
    }
    let is_open_level = |element: &&Element| {
        element.tag() == "fencing-level" && element.text("devices").is_some_and(values::is_unknown)
    };
    if all.iter().any(is_open_level) {
        gaps.push(Gap::Resources);
    }
    gaps
}

/// Returns the text of each statement that was not applied, or `None` for one that can do anything.
pub(super) fn unapplied_statements<'s>(
    source: &'s SourceFile,
    contents: &Contents,
    draft: &Draft,
) -> Vec<Option<&'s str>> {
    let mut statements = Vec::new();
    for skipped in &contents.skipped {
        let text = source.slice(skipped.command);
        let is_call = text
            .split_whitespace()
            .next()
            .and_then(Program::from_name)
            .is_some();
        match skipped.reason {
            _ if contents.is_example(skipped.command) => {}
            Reason::File if skipped.program == Program::Pcs && contents.shows_file(skipped) => {}
            Reason::File | Reason::Form | Reason::Module | Reason::Variable => {
                statements.push(None);
            }
            _ => statements.push(is_call.then_some(text)),
        }
    }

    let mut spans: Vec<_> = draft.commands.iter().chain(&draft.output).collect();
    spans.sort_unstable();
    let unknown_ids: HashSet<_> = draft.unknown_ids.iter().map(SpannedText::span).collect();

    for error in draft
        .unread
        .iter()
        .chain(&draft.ignored)
        .chain(&contents.errors)
    {
        if unknown_ids.contains(&error.span) {
            continue;
        }
        let before = spans.partition_point(|span| span.start() <= error.span.start());
        let around = spans[..before]
            .last()
            .filter(|span| error.span.start() <= span.end());
        statements.push(around.map(|span| source.slice(**span)));
    }
    statements
}

/// Returns the gaps that the statements of another configuration leave in the one that defines `ids`.
fn gaps_of_alternative(other: &Draft, ids: &HashSet<&str>) -> Vec<Gap> {
    let mut gaps = Vec::new();
    if !other.unread.is_empty() || !other.ignored.is_empty() {
        gaps.extend(unapplied::ANYTHING);
    }

    for element in tree::walk(&other.configuration) {
        for xml in element.raw_xml() {
            gaps.extend(match xml {
                _ if xml.contains("cluster_property_set") => &unapplied::ANYTHING[..],
                _ if xml.contains("stonith") || xml.contains("fencing-level") => {
                    &[Gap::Resources, Gap::Constraints]
                }
                _ => &[Gap::Services, Gap::Constraints],
            });
        }

        let is_new = !ids.contains(element.effective_id());
        let is_device = element.text("class") == Some("stonith");
        gaps.extend(match element.tag() {
            "crm_config" => Some(Gap::Options),
            "constraints" => Some(Gap::Constraints),
            "fencing-level" => Some(Gap::FenceDevices),
            _ if is_device && is_new => Some(Gap::Resources),
            _ if is_device => Some(Gap::FenceDevices),
            _ if is_new && tree::is_resource(element) => Some(Gap::Services),
            _ => None,
        });
    }
    gaps
}

/// Adds the nodes, and the sections that are known to be empty.
fn add_sections(draft: &mut Draft, nodes: Vec<SpannedText>) {
    let first = nodes.first().map(SpannedText::span);
    let span = first
        .or(draft.commands.first().copied())
        .unwrap_or(draft.configuration.span());
    draft.configuration.set_span(span);

    for section in ["crm_config", "constraints", "fencing-topology"] {
        draft.configuration.child_or_new(section, span);
    }

    for name in nodes {
        if let Some(section) = draft.configuration.child_or_new("nodes", span)
            && !section
                .elements()
                .any(|node| node.text("uname") == Some(name.text()))
        {
            let node = Element::new("node", name.span()).with_default_id(name.text());
            section.push(node.with("uname", name));
        }
    }
}

/// Returns whether no other file can add commands to those of the text.
pub(super) fn is_followed(source: &SourceFile, contents: &Contents) -> bool {
    match &contents.play {
        Some(play) => play.is_followed,
        None => first_include(source, contents).is_none(),
    }
}

/// Returns the first line through which another file can add commands, unless the user has accepted it.
pub(super) fn first_include(source: &SourceFile, contents: &Contents) -> Option<Span> {
    let text = source.text();
    let setup = contents.setups().next().map(|call| call.span.range().start);
    let (before, after) = text
        .split_at_checked(setup.unwrap_or(0))
        .unwrap_or(("", text));
    let includes = |line: &&str| {
        let words = ["include", "import_", "roles:", "{%"];
        !contents.is_guide && words.iter().any(|word| line.contains(word))
    };

    // Before the set-up, another script can only define functions that this one calls later.
    let mut lines = code_lines(before)
        .filter(|line| sources_script(line))
        .chain(code_lines(after).filter(|line| runs_script(line)))
        .chain(code_lines(text).filter(includes));
    let accepted = &contents.context.accepted_lines;
    let line = lines.find(|line| !accepted.iter().any(|it| it == line.trim_end()))?;
    let start = line.as_ptr().addr() - text.as_ptr().addr();
    Some(Span::from_range(&(start..start + line.len())))
}
