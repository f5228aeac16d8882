//! Finds the command after a prompt of crm.

use crate::readers::calls::crm_keywords::LineKind;

/// The kind of input that follows a prompt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum PromptInput {
    /// A configuration command that starts at this byte offset.
    Configuring(usize),
    /// Any other input.
    Other,
}

/// Parses a line prefix such as `crm(live)configure# ` or `configure `. Returns `None` if the line has none.
pub(in crate::readers) fn parse_prompt(line: &str) -> Option<PromptInput> {
    let Some(start) = line.find("crm(").filter(|start| *start <= 3) else {
        // Guides omit the program name, and so does the input of `crm <<EOF`.
        let command = line.strip_prefix("configure ")?.trim_start();
        let is_change = matches!(
            LineKind::classify(command),
            LineKind::Defining | LineKind::Removing
        );
        return (is_change && command.contains(' '))
            .then_some(PromptInput::Configuring(line.len() - command.len()));
    };

    let (prompt, typed) = line[start..].split_once(['#', '>'])?;
    let (_, level) = prompt.rsplit_once(')')?;
    let typed = typed.trim_start();
    let command = typed.strip_prefix("configure ").unwrap_or(typed);
    let is_configuring = level.trim() == "configure" || level.is_empty();
    Some(if is_configuring && !command.is_empty() {
        PromptInput::Configuring(line.len() - command.len())
    } else {
        PromptInput::Other
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_command_after_any_prompt() {
        for line in [
            "crm(live)configure# node a",
            "- crm(live/node1)configure# node a",
            "crm(live)# configure node a",
            "configure node a",
        ] {
            let start = line.len() - "node a".len();
            assert_eq!(
                parse_prompt(line),
                Some(PromptInput::Configuring(start)),
                "{line}"
            );
        }

        for line in ["crm(live)node# standby a", "crm(live)#"] {
            assert_eq!(parse_prompt(line), Some(PromptInput::Other), "{line}");
        }
        for line in ["node a", "configure --prefix=/usr", ""] {
            assert_eq!(parse_prompt(line), None, "{line}");
        }
    }
}
