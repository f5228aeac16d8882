//! What pcs prints of a configuration.
//!
//! `pcs config` is made for eyes: it loses things, and nearly every release prints something in another way. So a text is cut
//! into sections ([`headings`]) and lines with what is below them ([`outline`]), and each reader knows all forms of what it
//! reads. What pcs does not show is a gap.

mod builder;
mod commands;
mod config;
mod detect;
mod json;
mod lex;
mod nvsets;
mod pairs;
mod state;

use builder::Sheet;
pub(crate) use detect::is_output_line;
pub(crate) use json::is_one as is_json;
use lex::headings::Section;
use lex::lines::Line;
use lex::outline::Entry;
use state::Made;

use crate::cib::gap::Gap;
use crate::input::detect::other_formats::OtherFormat;
use crate::input::draft::{Element, Phrase, Repair, Repairs};
use crate::input::translation::{Translation, has_line};
use crate::text::{Language, SourceFile, Span};

/// Whether a text is the output of `pcs config`, or a part of it. `said` are its lines without messages.
pub(crate) fn is_output<'t>(text: &str, said: impl Iterator<Item = &'t str>) -> bool {
    json::is_one(text) || detect::is_all(said)
}

/// Translates the output of `pcs config`, commands of pcs, or a text with both.
pub(crate) fn translate(source: &SourceFile) -> Translation {
    if json::is_one(source.text()) {
        return json::translate(source);
    }
    let mut repairs = Repairs::default();
    let made = commands::read(source, &mut repairs);
    let has_output = OtherFormat::of(source) == Some(OtherFormat::Pcs)
        || has_line(source.text(), is_output_line);
    let sheet = if has_output {
        // The text is split into lines again, which notes the same repairs.
        repairs = Repairs::default();
        let mut sheet = read_output(source, &made, &mut repairs);
        if !made.sheet.commands.is_empty() {
            made.merge_into(&mut sheet);
        }
        sheet
    } else {
        let mut sheet = made.finish();
        for gap in Gap::OF_EXCERPT {
            sheet.lacks(gap);
        }
        sheet
    };
    let mut draft = sheet.finish();
    draft.damage = repairs.flaw("pcs config > cluster.txt");
    Translation::new(source, Language::Pcs, draft)
}

/// Reads the output of pcs from the lines that are not part of a command.
fn read_output(source: &SourceFile, made: &Made, repairs: &mut Repairs) -> Sheet {
    let mut lines = lex::lines::read(source, repairs);
    lines.retain(|line| !made.sheet.has_command_in(line.text.place()));
    let place = lines.first().map(|line| line.text.place());
    let is_flat = lines.len() > 3 && lines.iter().all(|line| line.indent == 0);
    let is_cut = lines
        .iter()
        .any(|line| detect::is_omission(line.text.text()));
    let first = lines.first().map(|line| line.text.clone());
    let sections = sections(lines).into_iter();
    let sections: Vec<_> = sections
        .map(|(heading, lines)| (heading, lex::outline::of(lines)))
        .collect();
    let shared = sections
        .iter()
        .flat_map(|(_, entries)| config::operations::shared(entries));
    let start = place.unwrap_or(Span::new(0, 0));
    let mut sheet = Sheet::new(start, shared.collect());
    if let Some(first) = first.filter(|_| is_flat) {
        sheet.cannot_read(&first, "lines with their indentation");
    }
    let mut headings = Vec::new();
    for (heading, entries) in sections {
        match heading {
            Some(heading) => {
                let section = Section::of(heading.text()).unwrap_or(Section::Other);
                read(section, &heading, &entries, &mut sheet);
                sheet.output.push(heading.place());
                for entry in &entries {
                    sheet.note_read(entry);
                }
                headings.push(heading.text().to_owned());
            }
            None => without_heading(&entries, &mut sheet, repairs),
        }
    }
    let has = |start: &str| headings.iter().any(|heading| heading.starts_with(start));
    // All that is between the first and the last of them is there, or does not exist.
    if has("Cluster Name:") && has("Cluster Properties:") && !is_flat && !is_cut {
        for section in ["resources", "constraints", "fencing-topology"] {
            sheet.section(section, start);
        }
    } else {
        sheet.lacks(Gap::Resources);
        sheet.lacks(Gap::Constraints);
    }
    if is_cut {
        sheet.lacks(Gap::Options);
    }
    sheet
}

/// Lines with the heading that they stand below. What is not indented below one does not belong to it.
fn sections(lines: Vec<Line>) -> Vec<(Option<Phrase>, Vec<Line>)> {
    let mut sections = vec![(None, Vec::new())];
    let mut indent = None;
    for line in lines {
        let text = line.text.text();
        if detect::is_omission(text) || detect::is_other(text) && !detect::is_prompt(text) {
            continue;
        }
        if Section::of(text).is_some() {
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

fn read(section: Section, heading: &Phrase, entries: &[Entry], sheet: &mut Sheet) {
    let place = heading.place();
    match section {
        Section::Other => {}
        Section::Nodes => sheet.nodes.add(entries),
        Section::OfNodes(of) => config::nodes::read(of, entries, sheet),
        Section::Resources => {
            sheet.section("resources", place);
            for entry in entries {
                resource(entry, sheet);
            }
        }
        Section::Levels => {
            sheet.section("fencing-topology", place);
            for entry in entries {
                config::levels::read(entry, sheet);
            }
        }
        Section::Locations => {
            sheet.section("constraints", place);
            for entry in entries {
                config::locations::read(entry, sheet);
            }
        }
        Section::Relations(relation) => {
            sheet.section("constraints", place);
            for entry in entries {
                config::relations::read(entry, relation, sheet);
            }
        }
        Section::Alerts => {
            for entry in entries {
                config::alerts::read(entry, sheet);
            }
        }
        Section::ResourceDefaults => config::defaults::of("rsc_defaults", heading, entries, sheet),
        Section::OperationDefaults => config::defaults::of("op_defaults", heading, entries, sheet),
        Section::Options => {
            let id = lex::split::behind(heading, "Cluster Properties:".len());
            config::defaults::options(heading, &id, entries, sheet);
        }
        Section::Tags => {
            for entry in entries {
                tag(entry, sheet);
            }
        }
    }
}

fn resource(entry: &Entry, sheet: &mut Sheet) {
    if !config::resources::is_one(entry) {
        return sheet.cannot_read_entry(entry, "`Resource: ID (class=CLASS type=TYPE)`");
    }
    if let Some(resource) = config::resources::read(entry, sheet) {
        sheet.put("resources", resource);
    }
}

fn tag(entry: &Entry, sheet: &mut Sheet) {
    if entry.text.text().starts_with("No tags") {
        return;
    }
    let mut tag = Element::new("tag", entry.text.place()).with("id", entry.text.clone());
    for member in &entry.below {
        let id = member.text.clone();
        tag.push(Element::new("obj_ref", id.place()).with("id", id));
    }
    sheet.put("tags", tag);
}

/// Resources and levels alone have no heading: `pcs resource config`, `pcs stonith level`. All else is other text.
fn without_heading(entries: &[Entry], sheet: &mut Sheet, repairs: &mut Repairs) {
    for entry in entries {
        let text = entry.text.text();
        if config::resources::is_one(entry) {
            resource(entry, sheet);
            sheet.note_read(entry);
        } else if text.starts_with("Target") && !entry.below.is_empty() {
            config::levels::read(entry, sheet);
            sheet.note_read(entry);
        } else if !detect::is_other(text) {
            for line in entry.walk() {
                repairs.note(Repair::Skipped, line.text.place());
            }
        }
    }
}

#[cfg(test)]
mod tests;
