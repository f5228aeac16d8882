//! A configuration whose line ends a web page or a chat has taken away.

use super::words;
use crate::input::draft::Phrase;

/// The commands at which such a line is cut. Other commands have names that stand within commands, too.
const STARTS: [&str; 14] = [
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

/// The commands that stand on one line, each without its backslashes. None for a line that is right.
pub(in crate::input) fn commands(line: &Phrase) -> Option<Vec<Phrase>> {
    let text = line.text();
    // Most lines end here.
    text.matches("\\ ").nth(1)?;
    let mut commands: Vec<Phrase> = Vec::new();
    let mut quote = None;
    let mut is_name = false;
    let mut at = 0;
    for word in text.split_inclusive(' ') {
        let range = at..at + word.len();
        at = range.end;
        let is_start = quote.is_none() && !is_name && is_start(word.trim_end());
        quote = words::open_quote(word, quote);
        // The name of an object may be that of a command.
        is_name = is_start;
        if is_start {
            commands.push(Phrase::default());
        }
        if word.trim_end() != "\\" {
            push_plain(commands.last_mut()?, &line.part(range));
        }
    }
    (commands.len() > 1).then_some(commands)
}

/// Some pages escape underscores.
fn is_start(word: &str) -> bool {
    STARTS.contains(&word.replace("\\_", "_").as_str())
}

fn push_plain(command: &mut Phrase, word: &Phrase) {
    let mut at = 0;
    for (escaped, _) in word.text().match_indices("\\_") {
        command.push(&word.part(at..escaped));
        at = escaped + 1;
    }
    command.push(&word.part(at..word.text().len()));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(text: &str) -> Option<Vec<String>> {
        let commands = commands(&Phrase::same(text, 0))?;
        Some(commands.iter().map(|it| it.text().to_owned()).collect())
    }

    #[test]
    fn a_line_is_cut_before_each_command() {
        let text = r#"node a \ attributes standby="off" primitive order D \ op monitor rsc\_defaults a\_b=1"#;
        let expected = [
            "node a attributes standby=\"off\" ",
            "primitive order D op monitor ",
            "rsc_defaults a_b=1",
        ];
        assert_eq!(cut(text).unwrap(), expected);
    }

    #[test]
    fn a_line_that_is_right_is_none() {
        for text in [
            "",
            "primitive a D \\",
            "primitive a D params x=a\\ b y=c\\ d",
            "group g node primitive",
            "see \\ primitive a \\ group b",
        ] {
            assert_eq!(cut(text), None, "{text}");
        }
    }
}
