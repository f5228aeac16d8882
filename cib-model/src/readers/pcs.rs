//! Translates pcs output and pcs commands into a CIB.
//!
//! `pcs config` is meant for human readers: it omits information, and its format changes in nearly every release. The
//! text is therefore split into sections ([`lex::headings`]) and a tree of indented lines ([`lex::outline`]), and each
//! parser accepts all known formats. Anything that pcs omits is recorded as a [`Gap`].

mod builder;
mod commands;
mod config;
mod detect;
mod json;
mod lex;
mod merged;
mod nvsets;
mod pairs;

use builder::DraftBuilder;
pub(super) use commands::batch::{apply_all, is_rule};
pub(super) use commands::primitives::agents_of_type;
pub(super) use commands::validation::check_arguments;
pub(super) use commands::{apply_to, parse_move};
pub(crate) use detect::{is_level, is_output_line};
pub(crate) use json::is_json;
pub(super) use json::translate as translate_json;
use lex::headings::Section;
use lex::lines::Line;
use lex::outline::Entry;

use crate::cib::gap::Gap;
use crate::facts;
use crate::readers::calls::Call;
use crate::readers::crmsh::has_only_settings;
use crate::readers::draft::{Alteration, Draft, DraftKind, Element, Repair, Repairs, SpannedText};
use crate::readers::parts::{Outline, Part};
use crate::text::Span;
use crate::text::hash::HashSet;
use crate::value::placeholder::is_omission;

const FIRST_HEADING: &str = "Cluster Name:";

/// Returns whether a text is all or part of the output of `pcs config`. `lines` are its lines without log messages.
pub(crate) fn is_output<'t>(text: &str, lines: impl Iterator<Item = &'t str>) -> bool {
    is_json(text) || detect::is_config_output(lines)
}

/// Reads the pcs parts of a file: commands, output, or both. Each draft after the first has further definitions of
/// resources that already exist, another cluster, or excerpts beside a whole output.
pub(super) fn read(parts: &[&Part], file: &Outline<'_>, repairs: &mut Repairs) -> Vec<Draft> {
    let mut calls = Vec::new();
    let mut outputs = Vec::new();
    for part in parts {
        match part {
            Part::Call(call) => calls.push(call),
            Part::PcsOutput(lines) => outputs.push(&lines[..]),
            Part::Crm(_) => {}
        }
    }

    let mut states = commands::replay(&calls, file).into_iter();
    let mut drafts = Vec::new();
    if !outputs.is_empty() {
        let mut all = combine(&outputs, states.next(), file, repairs);
        if file.is_structured && parts.len() > 1 {
            drafts = read_dumps(&outputs, &calls, file);
            all.gaps.extend(Gap::OF_EXCERPT);
            all.kind = DraftKind::Possible;
        }
        drafts.push(all);
    }

    for state in states {
        let mut draft = state.finish();
        draft.gaps.extend(Gap::OF_EXCERPT);
        drafts.push(draft);
    }
    drafts
}

/// Returns the last whole output of each cluster in a guide, starting with the last cluster, which gets the commands.
fn read_dumps(outputs: &[&[SpannedText]], calls: &[&Call], file: &Outline<'_>) -> Vec<Draft> {
    let mut dumps = Vec::new();
    let mut names = HashSet::default();
    for output in outputs.iter().rev() {
        let mut lines = output.iter().map(|line| line.text().trim());
        let Some(name) = lines.find(|line| line.starts_with(FIRST_HEADING)) else {
            continue;
        };
        if names.contains(name) {
            continue;
        }

        let calls = if dumps.is_empty() { calls } else { &[] };
        let state = commands::replay(calls, file).into_iter().next();
        let draft = combine(&[output], state, file, &mut Repairs::default());
        if draft.kind == DraftKind::Dump {
            names.insert(name);
            dumps.push(draft);
        }
    }
    dumps
}

/// Combines outputs, of which the later ones take precedence, with the result of commands.
fn combine(
    outputs: &[&[SpannedText]],
    commands: Option<DraftBuilder>,
    file: &Outline<'_>,
    repairs: &mut Repairs,
) -> Draft {
    let lines = outputs
        .iter()
        .map(|lines| lex::lines::read_lines(lines, repairs));
    let mut builder = read_output(lines.collect(), file, repairs);
    if file.is_structured {
        // The authors of guides shorten and reformat output, which is not a mistake in the configuration.
        builder.ignored.append(&mut builder.unread);
    }
    if outputs.len() > 1 {
        builder.remove_repeated();
    }
    if let Some(commands) = commands {
        merged::merge(commands, &mut builder);
    }
    builder.finish()
}

/// Reads the outputs of one or more pcs queries.
fn read_output(outputs: Vec<Vec<Line>>, file: &Outline<'_>, repairs: &mut Repairs) -> DraftBuilder {
    let lines: Vec<_> = outputs.iter().flatten().collect();
    let span = lines.first().map(|line| line.text.span());
    let is_flat = lines.len() > 3 && lines.iter().all(|line| line.indent == 0);
    let is_cut = lines.iter().any(|line| is_omission(line.text.text()));
    let first = lines.first().map(|line| line.text.clone());
    let shortened = shortened_resources(&lines);
    let sections: Vec<_> = outputs
        .into_iter()
        .flat_map(split_sections)
        .map(|(heading, lines)| (heading, lex::outline::build_tree(indent_parts(lines))))
        .collect();
    let start = span.unwrap_or(Span::new(0, 0));
    let mut builder = DraftBuilder::new(start);
    builder.shortened = shortened;
    let starts_whole = first
        .as_ref()
        .is_some_and(|line| line.text().starts_with(FIRST_HEADING));
    builder.is_unedited = starts_whole && !file.is_structured;
    if let Some(first) = first.filter(|_| is_flat) {
        builder.report_unreadable(&first, "lines with their indentation");
    }

    let mut headings = Vec::new();
    for (heading, entries) in sections {
        match heading {
            Some(heading) => {
                let section = Section::from_heading(heading.text()).unwrap_or(Section::Other);
                read_section(section, &heading, &entries, &mut builder);
                builder.output.push(heading.span());
                for entry in &entries {
                    builder.note_read(entry);
                }
                headings.push(heading.text().to_owned());
            }
            None => read_without_heading(&entries, file, &mut builder, repairs),
        }
    }

    let has = |start: &str| headings.iter().any(|heading| heading.starts_with(start));
    // With both the first and the last heading, the output is complete, so a missing section is known to be empty.
    if has(FIRST_HEADING) && has("Cluster Properties:") && !is_flat && !is_cut {
        builder.kind = DraftKind::Dump;
        for section in ["resources", "constraints", "fencing-topology"] {
            builder.store.section(section, start);
        }
    } else {
        builder.add_gap(Gap::Resources);
        builder.add_gap(Gap::Constraints);
    }
    if is_cut {
        builder.add_gap(Gap::Options);
    }
    builder
}

/// Returns the spans of the `Resource:` lines that have an omission mark among their parts.
fn shortened_resources(lines: &[&Line]) -> Vec<Span> {
    let mut found = Vec::new();
    let mut resource = None::<&Line>;
    for line in lines {
        resource = resource.filter(|resource| line.indent > resource.indent);
        if line.text.text().starts_with("Resource: ") {
            resource = Some(line);
        } else if is_omission(line.text.text()) {
            found.extend(resource.map(|resource| resource.text.span()));
        }
    }
    found
}

/// Indents the parts of a resource that a web page has moved to the margin of its `Resource:` line.
fn indent_parts(mut lines: Vec<Line>) -> Vec<Line> {
    let mut margin = None;
    for line in &mut lines {
        let text = line.text.text();
        if is_resource_part(text) && line.indent == 0 && margin == Some(0) {
            line.indent = 1;
        } else {
            margin = text.starts_with("Resource: ").then_some(line.indent);
        }
    }
    lines
}

/// Groups lines by section heading. A line belongs to a heading only if it is indented below it.
fn split_sections(lines: Vec<Line>) -> Vec<(Option<SpannedText>, Vec<Line>)> {
    let mut sections = vec![(None, Vec::new())];
    let mut indent = None;
    for line in lines {
        let text = line.text.text();
        // The list items of `pcs status` can follow a heading that `pcs config` also has.
        if is_omission(text)
            || detect::is_ignorable(text)
            || text.starts_with("* ")
            || text.starts_with("+ ")
        {
            continue;
        }
        if Section::from_heading(text).is_some() {
            indent = Some(line.indent);
            sections.push((Some(line.text), Vec::new()));
            continue;
        }

        if indent.is_some_and(|indent| line.indent <= indent) {
            indent = None;
            sections.push((None, Vec::new()));
        }
        if let Some((_, lines)) = sections.last_mut() {
            lines.push(line);
        }
    }
    sections
}

fn read_section(
    section: Section,
    heading: &SpannedText,
    entries: &[Entry],
    builder: &mut DraftBuilder,
) {
    let span = heading.span();
    match section {
        Section::Other => {}
        Section::CorosyncNodes => config::quorum::read_nodes(entries, &mut builder.corosync),
        Section::Quorum => config::quorum::read(entries, &mut builder.corosync),
        Section::Nodes => builder.nodes.add(entries),
        Section::NodeSets(of) => config::nodes::read(of, entries, builder),
        Section::Resources => {
            builder.store.section("resources", span);
            for entry in entries {
                read_resource(entry, builder);
            }
        }
        Section::Levels => {
            builder.store.section("fencing-topology", span);
            for entry in entries {
                config::levels::read(entry, builder);
            }
        }
        Section::Locations => {
            builder.store.section("constraints", span);
            for entry in entries {
                config::locations::read(entry, builder);
            }
        }
        Section::Relations(relation) => {
            builder.store.section("constraints", span);
            for entry in entries {
                config::relations::read(entry, relation, builder);
            }
        }
        Section::Alerts => {
            for entry in entries {
                config::alerts::read(entry, builder);
            }
        }
        Section::ResourceDefaults => {
            config::defaults::read_defaults("rsc_defaults", heading, entries, builder);
        }
        Section::OperationDefaults => {
            config::defaults::read_defaults("op_defaults", heading, entries, builder);
        }
        Section::Options => {
            let id = lex::split::trimmed_from(heading, "Cluster Properties:".len());
            config::defaults::read_cluster_options(heading, &id, entries, builder);
        }
        Section::Tags => {
            for entry in entries {
                read_tag(entry, builder);
            }
        }
    }
}

fn read_resource(entry: &Entry, builder: &mut DraftBuilder) {
    if !config::resources::is_resource(entry) {
        return builder.report_unreadable_entry(entry, "`Resource: ID (class=CLASS type=TYPE)`");
    }
    if let Some(resource) = config::resources::read(entry, builder) {
        builder.store.add_to_section("resources", resource);
    }
}

fn read_tag(entry: &Entry, builder: &mut DraftBuilder) {
    if entry.text.text().starts_with("No tags") {
        return;
    }
    let mut tag = Element::new("tag", entry.text.span()).with("id", entry.text.clone());
    for member in &entry.children {
        let id = member.text.clone();
        tag.push(Element::new("obj_ref", id.span()).with("id", id));
    }
    builder.store.add_to_section("tags", tag);
}

/// Reads entries without a heading, as `pcs resource config` and `pcs stonith level` print them. Skips all other text.
fn read_without_heading(
    entries: &[Entry],
    file: &Outline<'_>,
    builder: &mut DraftBuilder,
    repairs: &mut Repairs,
) {
    for entry in entries {
        let text = entry.text.text();
        if config::resources::is_resource(entry) {
            read_resource(entry, builder);
            builder.note_read(entry);
        } else if entry
            .children
            .first()
            .is_some_and(|it| is_level(text, it.text.text()))
        {
            config::levels::read(entry, builder);
            builder.note_read(entry);
        } else if !detect::is_ignorable(text) {
            // Output can be indented below the sentence that introduces it.
            repairs.note(Repair::Skipped, entry.text.span());
            if !file.is_structured && is_setting(text) {
                repairs.note_alteration(Some((entry.text.span(), Alteration::SkippedLine)));
            }
            read_without_heading(&entry.children, file, builder, repairs);
        }
    }
}

/// Returns whether a line is a part of a resource, or an option: `stonith-enabled=false`, `stonith-enabled: false`.
fn is_setting(line: &str) -> bool {
    let name = line.split_once(": ").map(|(name, _)| name);
    is_resource_part(line)
        || has_only_settings(line)
        || name.is_some_and(|name| facts::cluster_option(name).is_some())
}

fn is_resource_part(line: &str) -> bool {
    ["Attributes:", "Meta Attrs:", "Operations:"]
        .iter()
        .any(|label| line.starts_with(label))
}

#[cfg(test)]
mod tests;
