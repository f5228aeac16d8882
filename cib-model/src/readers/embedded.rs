//! Reads the `corosync.conf` files and CIB fragments in guides, scripts and templates.

use super::crmsh::Section;
use super::draft::{Draft, Element, SpannedText, values};
use crate::readers::draft::values::is_listed;
use crate::text::{SourceFile, Span, SyntaxError};
use crate::value::placeholder::{has_control_tags, is_omission};
use crate::xml::{Content, Document, root};

/// A `corosync.conf` inside another file.
#[derive(Debug)]
pub(crate) struct EmbeddedCorosync {
    /// The spans of the lines that can be parsed.
    pub(crate) lines: Vec<Span>,
    /// Whether the real file can have more or other settings.
    pub(crate) is_excerpt: bool,
}

/// Decides which files are complete.
pub(super) fn corosync_files(
    source: &SourceFile,
    mut files: Vec<Vec<Span>>,
    is_template: bool,
    notes: &mut Draft,
) -> Vec<EmbeddedCorosync> {
    files.sort_unstable();
    files.dedup();
    // The files of a guide are steps or alternatives, so they must not be compared with each other.
    let is_only = files.len() == 1 && !is_template;
    let read = |all: Vec<Span>| {
        let is_literal = |line: &Span| is_literal(source.slice(*line));
        let lines: Vec<_> = all.iter().copied().filter(is_literal).collect();
        let has = |name: &&str| lines.iter().any(|it| source.slice(*it).starts_with(name));
        let whole = all
            .iter()
            .copied()
            .reduce(Span::union)
            .unwrap_or(Span::NONE);
        let has_tags = has_control_tags(source.slice(whole));
        let is_complete = is_only
            && !has_tags
            && lines.len() == all.len()
            && ["totem", "nodelist", "quorum"].iter().all(has);
        notes.output.extend(&lines);
        EmbeddedCorosync {
            lines,
            is_excerpt: !is_complete,
        }
    };
    files.into_iter().map(read).collect()
}

/// Returns whether a line of `corosync.conf` has no omission or annotation, and no placeholder that other checks depend on.
fn is_literal(line: &str) -> bool {
    /// The keys that only name something.
    const NAMES: &str =
        "bindnetaddr cluster_name host logfile mcastaddr mcastport memberaddr name nodeid";
    let (key, value) = line.split_once(':').unwrap_or_default();
    let is_name = is_listed(NAMES, key) || (key.starts_with("ring") && key.ends_with("_addr"));
    let has = |signs: &[&str]| signs.iter().any(|it| line.contains(it));
    line.starts_with('#')
        || (!has(&["{%", "...", "…", "\n"])
            && ((is_name && values::is_unknown(value))
                || (!values::is_unknown(line) && has(&[":", "{", "}"]) && !has(&["<", "&"]))))
}

/// Returns the configuration that a fragment of XML defines, or notes why it is not checked.
pub(super) fn cib_fragment(xml: &SpannedText, notes: &mut Draft) -> Option<Draft> {
    let text = xml.text();
    let span = xml
        .slice(0..text.find([' ', '>', '\n']).unwrap_or(text.len()))
        .span();
    let mut draft = Draft::empty();
    let inner = text
        .split_once("<configuration>")
        .and_then(|(before, rest)| {
            let start = before.len() + "<configuration>".len();
            Some(start..start + rest.find("</configuration>")?)
        });
    let section = root::root_tag(text).and_then(|tag| Section::for_element(tag, text));
    let content = xml.slice(inner.clone().unwrap_or(0..text.len()));
    let wrapped = SourceFile::new("", format!("<a>{}</a>", content.text()));
    let is_shortened = |line: &str| {
        is_omission(line)
            || line.trim().starts_with(['.', '…', '['])
            || line.contains(" ...")
            || has_omission_comment(line)
    };
    let is_literal = !values::is_unknown(&text.replace('<', "")) && !text.lines().any(is_shortened);
    if !is_literal || (section.is_none() && inner.is_none()) || Document::parse(&wrapped).is_err() {
        notes.ignored.push(SyntaxError::new(
            span,
            "this XML is incomplete or has placeholders: it is not checked",
            "check the output of `cibadmin --query`",
        ));
        return None;
    }

    draft.output.push(xml.span());
    draft.configuration.set_span(span);
    match section {
        Some((section, false)) if inner.is_none() => {
            let mut parent = Element::new(section.tag(), span);
            parent.push_xml(content);
            draft.configuration.push(parent);
        }
        _ => draft.configuration.push_xml(content),
    }
    Some(draft)
}

/// Returns whether a line has a comment such as `<!-- parameters omitted -->`.
fn has_omission_comment(line: &str) -> bool {
    let comment = line
        .split_once("<!--")
        .and_then(|it| it.1.split_once("-->"));
    let last_word = comment.and_then(|(text, _)| text.split_whitespace().next_back());
    last_word.is_some_and(is_omission)
}

/// Returns the configuration of a text that consists of several objects without a common root, such as two constraints.
pub(super) fn sibling_objects(source: &SourceFile) -> Option<Draft> {
    const START: &str = "<a>";
    let text = source.text().trim_start_matches('\u{feff}');
    let section_of = |tag| Section::for_element(tag, "").filter(|(_, is_section)| !is_section);
    section_of(root::root_tag(text)?)?;
    let wrapped = SourceFile::new("", format!("{START}{text}</a>"));

    let document = Document::parse(&wrapped).ok()?;
    let mut draft = Draft::empty();
    for content in document.root().content() {
        let Content::Element(object) = content else {
            return None;
        };

        let start = source.text().len() - text.len() + object.span().start() as usize - START.len();
        let xml = SpannedText::verbatim(wrapped.slice(object.span()), start);
        draft.output.push(xml.span());
        draft
            .configuration
            .child_or_new(section_of(object.tag())?.0.tag(), Span::NONE)?
            .push_xml(xml);
    }
    (draft.output.len() > 1).then_some(draft)
}
