//! Detects the language of the lines that are not shell commands.

use super::{BlockKind, Contents, Part, corosync};
use crate::readers::calls::{Program, is_sentence};
use crate::readers::crmsh::{self, CrmText, Trust};
use crate::readers::draft::SpannedText;
use crate::readers::{paste, pcs};
use crate::xml::root;

/// Plain text with this many sentences is a guide.
const GUIDE_SENTENCES: usize = 3;

/// Adds the configuration in a run of lines to `contents`.
pub(super) fn read(mut lines: Vec<SpannedText>, kind: BlockKind, contents: &mut Contents) {
    if lines.iter().all(|line| line.text().trim().is_empty()) {
        return;
    }

    let sections = corosync::take_sections(&mut lines);
    contents
        .corosync
        .extend(Some(sections).filter(|it| !it.is_empty()));
    let texts = || lines.iter().map(|line| line.text().trim());
    let mut content = texts().filter(|it| !it.is_empty() && !it.starts_with('#'));
    let first = content.next().unwrap_or_default();
    let second = content.next().unwrap_or_default();
    if kind == BlockKind::Plain && !contents.is_guide {
        let mut sentences = texts().filter(|line| {
            line.starts_with(char::is_alphabetic)
                && !line.contains('=')
                && line.matches(' ').count() > 3
                && is_sentence(line)
        });
        contents.is_guide = sentences.nth(GUIDE_SENTENCES - 1).is_some();
    }
    // A group or clone alone could be anything, but not after other crm commands.
    let continues_crm =
        || kind != BlockKind::Prose && crmsh::is_container(first) && has_crm(contents);
    if texts().any(crmsh::is_definition) || continues_crm() {
        let trust = match kind {
            BlockKind::Prose => Trust::Prose,
            _ if crmsh::starts_with_keyword(first) => Trust::File,
            _ => Trust::Mixed,
        };
        let may_be_wrapped =
            kind == BlockKind::Plain || (kind == BlockKind::Code && paste::fits_terminal(&lines));
        contents.parts.push(Part::Crm(CrmText {
            lines,
            trust,
            may_be_wrapped,
            may_be_truncated: kind == BlockKind::Plain,
            is_typed: false,
        }));
    } else if kind != BlockKind::Prose && is_xml(first) {
        contents.xml.push(paste::join_lines(&lines).trimmed());
    } else if texts().any(pcs::is_output_line)
        || (kind != BlockKind::Prose
            && ((first == "Resources:" && !contents.is_structured) || pcs::is_level(first, second)))
    {
        contents.parts.push(Part::PcsOutput(lines));
    }
}

fn has_crm(contents: &Contents) -> bool {
    contents.parts.last().is_some_and(|part| match part {
        Part::Call(call) => call.program == Program::Crm,
        Part::Crm(_) => true,
        Part::PcsOutput(_) => false,
    })
}

/// Returns whether a line starts a CIB or one of its elements.
fn is_xml(line: &str) -> bool {
    root::root_tag(&format!("{line} ")).is_some_and(|tag| {
        matches!(
            tag,
            "cib"
                | "configuration"
                | "resources"
                | "constraints"
                | "crm_config"
                | "fencing-topology"
        ) || (line.contains(" id=")
            && (tag.starts_with("rsc_")
                || ["primitive", "group", "clone", "master"].contains(&tag)))
    })
}
