//! Reduces a guide or a terminal session to the commands that its reader types.

use super::session::{Lead, emphasized, is_call, is_hash_a_prompt};
use super::{Block, BlockKind, Format, examples, literal, markdown};
use crate::readers::draft::SpannedText;
use crate::readers::paste;
use crate::readers::shell::prompt::has_prompt;
use crate::readers::shell::{Scanner, Syntax, assigned_name, line_end};
use crate::text::Span;

#[derive(Default)]
pub(in crate::readers) struct Runbook {
    /// The commands in document order, without their prompts.
    pub(in crate::readers) commands: Vec<SpannedText>,
    /// The texts in backticks within sentences.
    pub(in crate::readers) inline_code: Vec<SpannedText>,
    rollbacks: Vec<Span>,
}

impl Runbook {
    /// Returns `None` for a text without markup and prompts.
    pub(in crate::readers) fn read(text: &SpannedText, format: Format) -> Option<Self> {
        let blocks = match format {
            Format::Markdown => markdown::blocks(text),
            Format::ReStructuredText => literal::restructured_text_blocks(text),
            Format::AsciiDoc => literal::asciidoc_blocks(text),
            Format::Plain
                if has_prompts(text) || is_hash_a_prompt(text.text(), BlockKind::Plain) =>
            {
                vec![Block::new(text.clone(), BlockKind::Plain)]
            }
            _ => return None,
        };

        // A block with `# umount /srv` alone does not show what its `#` is, so all blocks decide together.
        let code = blocks.iter().filter(|block| block.kind != BlockKind::Prose);
        let code = paste::join_lines(code.map(|block| &block.text));
        let uses_hash_prompts = is_hash_a_prompt(code.text(), BlockKind::Code);

        let mut runbook = Self::default();
        for Block { text, kind, .. } in &blocks {
            if *kind == BlockKind::Prose {
                runbook.add_prose(text);
                continue;
            }

            let has_hash_prompts = is_hash_a_prompt(text.text(), *kind)
                || (uses_hash_prompts && text.text().trim_start().starts_with("# "));
            if has_hash_prompts || has_prompts(text) || is_output(text.text()) {
                runbook.add_session(text, has_hash_prompts);
            } else {
                runbook.commands.push(text.clone());
            }
        }

        // A section with the first command is the subject of the runbook, whatever its heading says.
        let first = runbook
            .commands
            .first()
            .map_or(Span::NONE, SpannedText::span);
        runbook.rollbacks = examples::sections(&blocks, format, is_rollback_heading);
        runbook
            .rollbacks
            .retain(|section| !examples::contains(*section, first));
        Some(runbook)
    }

    /// Returns whether a command is in a section that is only followed after an error.
    pub(in crate::readers) fn is_rollback(&self, command: Span) -> bool {
        self.rollbacks
            .iter()
            .any(|section| examples::contains(*section, command))
    }

    /// Adds the commands after prompts, and any other call of crm or pcs. The remaining lines are output.
    fn add_session(&mut self, block: &SpannedText, has_hash_prompts: bool) {
        let text = block.text();
        let mut start = 0;
        while start < text.len() {
            let end = line_end(text, start);
            let line = &text[start..end];
            let lead = Lead::of(line, has_hash_prompts);

            let typed = if lead.is_prompt || is_call(&line[lead.length..]) {
                &line[lead.length..]
            } else if has_hash_prompts
                && let Some(rest) = line.trim_start().strip_prefix("# ")
                && starts_like_command(rest)
            {
                rest
            } else {
                start = end + 1;
                continue;
            };

            // The command includes its continuation lines and here-documents.
            let command = end - typed.len();
            start = Scanner::new(block, Syntax::Mixed)
                .read_line(command)
                .end
                .max(end + 1);
            self.commands
                .push(block.slice(command..start.min(text.len())));
        }
    }

    fn add_prose(&mut self, block: &SpannedText) {
        for line in paste::lines(block) {
            let lead = Lead::of(line.text(), false);
            let typed = line.slice(lead.length..line.text().len());

            if let Some(command) = emphasized(&typed) {
                self.commands.push(command);
            } else if lead.is_prompt || (is_call(typed.text()) && !typed.text().contains('`')) {
                self.commands.push(typed);
            } else {
                let backticks: Vec<_> = line.text().match_indices('`').map(|(at, _)| at).collect();
                for pair in backticks.as_chunks::<2>().0 {
                    self.inline_code.push(line.slice(pair[0] + 1..pair[1]));
                }
            }
        }
    }
}

/// Returns whether a heading says nothing but "rollback". "Take a snapshot for rollback" is an ordinary step.
fn is_rollback_heading(title: &str) -> bool {
    const FILLERS: [&str; 12] = [
        "appendix",
        "how",
        "if",
        "necessary",
        "needed",
        "plan",
        "procedure",
        "required",
        "something",
        "step",
        "steps",
        "to",
    ];

    let words = title
        .split(|c: char| !c.is_alphabetic())
        .filter(|word| !FILLERS.contains(word));
    matches!(
        &*words.collect::<String>(),
        "backout" | "goeswrong" | "rollback" | "troubleshooting"
    )
}

fn has_prompts(block: &SpannedText) -> bool {
    block.text().lines().any(has_prompt)
}

/// Returns whether a code block starts with what a program prints, such as `Online: [ a b ]`.
fn is_output(block: &str) -> bool {
    let first = block
        .lines()
        .map(str::trim)
        .find(|line| !line.is_empty() && !line.starts_with('#'));
    first.is_some_and(|line| !starts_like_command(line))
}

fn starts_like_command(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    // `Stop` starts a sentence, but `SAPHanaSR-showAttr` is a program.
    let is_capitalized =
        word.starts_with(char::is_uppercase) && word.chars().all(char::is_alphabetic);
    assigned_name(word).is_some()
        || !(is_capitalized || word.starts_with(['*', '<', '-']) || word.ends_with(':'))
}
