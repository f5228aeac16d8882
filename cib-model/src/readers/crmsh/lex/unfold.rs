//! Splits a crm configuration that a web page or chat has collapsed into one line.

use crate::readers::draft::SpannedText;
use crate::readers::shell::words;

/// The commands at which a collapsed line is split. The names of other commands also occur inside commands.
const COMMAND_STARTS: [&str; 14] = [
    "clone",
    "collocation",
    "colocation",
    "fencing_topology",
    "group",
    "location",
    "ms",
    "node",
    "op_defaults",
    "order",
    "primitive",
    "property",
    "rsc_defaults",
    "rsc_template",
];

/// Splits a collapsed line into commands, and removes their backslashes. Returns `None` for a normal line.
pub(in crate::readers) fn split_collapsed_line(line: &SpannedText) -> Option<Vec<SpannedText>> {
    let text = line.text();
    // Fast path: a collapsed line has at least two backslashes in the middle.
    text.matches("\\ ").nth(1)?;
    let mut commands: Vec<SpannedText> = Vec::new();

    let mut quote = None;
    let mut is_name = false;
    let mut at = 0;
    for word in text.split_inclusive(' ') {
        let range = at..at + word.len();
        at = range.end;
        let is_start = quote.is_none() && !is_name && starts_command(word.trim_end());
        quote = words::open_quote(word, quote);
        // The word after a command is an id, even if it looks like another command.
        is_name = is_start;
        if is_start {
            commands.push(SpannedText::default());
        }
        if word.trim_end() != "\\" {
            push_unescaped(commands.last_mut()?, &line.slice(range));
        }
    }
    (commands.len() > 1).then_some(commands)
}

/// Returns whether a word starts a command. Accepts `\_` for `_`, because some web pages escape underscores.
fn starts_command(word: &str) -> bool {
    COMMAND_STARTS.contains(&word.replace("\\_", "_").as_str())
}

fn push_unescaped(command: &mut SpannedText, word: &SpannedText) {
    let mut at = 0;
    for (escaped, _) in word.text().match_indices("\\_") {
        command.push(&word.slice(at..escaped));
        at = escaped + 1;
    }
    command.push(&word.slice(at..word.text().len()));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn split(text: &str) -> Option<Vec<String>> {
        let commands = split_collapsed_line(&SpannedText::verbatim(text, 0))?;
        Some(commands.iter().map(|it| it.text().to_owned()).collect())
    }

    #[test]
    fn splits_line_before_each_command() {
        let text = r#"node a \ attributes standby="off" primitive order D \ op monitor rsc\_defaults a\_b=1"#;
        let expected = [
            "node a attributes standby=\"off\" ",
            "primitive order D op monitor ",
            "rsc_defaults a_b=1",
        ];
        assert_eq!(split(text).unwrap(), expected);
    }

    #[test]
    fn leaves_normal_lines_alone() {
        for text in [
            "",
            "primitive a D \\",
            "primitive a D params x=a\\ b y=c\\ d",
            "group g node primitive",
            "see \\ primitive a \\ group b",
        ] {
            assert_eq!(split(text), None, "{text}");
        }
    }
}
