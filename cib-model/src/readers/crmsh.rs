//! Translates crmsh syntax into a CIB: both the output of `crm configure show` and hand-written commands.
//!
//! [`lex`] splits the text into lines and commands, [`parse`] turns each command into a CIB element, and
//! [`builder`] puts the elements into their sections. [`edit`] applies the commands that change them. The behavior was tested with crmsh 1.2.6 to 5.1.

mod builder;
pub(super) mod clone_defaults;
mod detect;
pub(super) mod edit;
mod lex;
mod parse;
mod reader;
mod references;
mod section;

pub(crate) use detect::{is_container, is_crm_text, is_definition, starts_with_keyword};
use lex::cursor::Cursor;
pub(super) use lex::skipped::has_only_settings;
use parse::acls::AclSyntax;
use parse::definitions::{Context, Definition, parse as parse_definition};
use parse::resources::operations::parse_monitor;
pub(super) use reader::read;
pub(super) use section::Section;

use crate::readers::draft::SpannedText;
pub(super) use crate::readers::parts::{CrmText, Trust};

impl CrmText {
    /// Returns whether crm has printed the text. Only the cluster sets `dc-version`.
    fn is_output(&self) -> bool {
        self.lines
            .iter()
            .any(|line| line.text().contains("dc-version"))
    }

    /// Returns whether the text is the whole output of crm, which starts with the nodes.
    fn is_dump(&self) -> bool {
        let is_node = |line: &SpannedText| line.text().trim_start().starts_with("node ");
        self.is_output() && self.lines.iter().any(is_node)
    }
}

/// Returns whether a line is a sentence rather than a command.
fn is_prose(text: &str) -> bool {
    let ends_so =
        text.ends_with(['.', ',', '?', '!']) || (text.ends_with(':') && text.contains(' '));
    ends_so && !has_crm_syntax(text)
}

/// Returns whether a line contains `name=value`, an agent name, or a score before its last word.
fn has_crm_syntax(text: &str) -> bool {
    text.contains('=') || has_agent_or_score(text)
}

fn has_agent_or_score(text: &str) -> bool {
    let mut words = text.split_whitespace().skip(2);
    words.any(|word| {
        let is_agent = ["ocf:", "stonith:", "systemd:", "lsb:"]
            .iter()
            .any(|it| word.starts_with(it));
        is_agent
            || (word.strip_suffix(':').is_some_and(is_score)
                && (!text.ends_with(word) || word.ends_with("inf:")))
    })
}

/// Returns whether a word is a score or the kind of an order constraint.
fn is_score(word: &str) -> bool {
    const SCORES: [&str; 5] = ["inf", "infinity", "mandatory", "optional", "serialize"];
    let word = word.trim_start_matches(['-', '+']);
    word.parse::<u32>().is_ok() || SCORES.iter().any(|it| it.eq_ignore_ascii_case(word))
}
