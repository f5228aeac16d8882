//! Finds the crm command after a prompt or after `crm configure`.

use super::keywords::LineKind;

/// The kind of input that follows a prompt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input) enum PromptInput {
    /// A configuration command that starts at this byte offset.
    Configuring(usize),
    /// Any other input.
    Other,
}

/// Parses a line prefix such as `crm(live)configure# ` or `root@node1:~# crm configure `. Returns `None` if the line
/// has no prompt and does not call `crm`.
pub(in crate::input) fn parse_prompt(line: &str) -> Option<PromptInput> {
    if let Some(start) = line.find("crm(").filter(|start| *start <= 3) {
        let (prompt, typed) = line[start..].split_once(['#', '>'])?;
        let (_, level) = prompt.rsplit_once(')')?;
        let is_here = level.is_empty() || level == "configure";
        let typed = line.len() - typed.trim_start().len();
        return Some(if is_here {
            command_at(line, typed)
        } else {
            PromptInput::Other
        });
    }
    let start = shell_prompt_end(line);
    let mut at = start;
    let mut is_program = false;
    for word in line[start..].split_inclusive(char::is_whitespace) {
        at += word.len();
        match word.trim_end() {
            "" | "sudo" => {}
            "crm" => is_program = true,
            "configure" if is_program => return Some(command_at(line, at)),
            // Guides omit the program name, and so does the input of `crm <<EOF`.
            "configure" if is_definition(&line[at..]) => {
                return Some(command_at(line, at));
            }
            option if is_program && option.starts_with('-') => {}
            _ if is_program => return Some(PromptInput::Other),
            _ => break,
        }
    }
    let has_prompt = start > 0;
    (is_program || has_prompt).then_some(PromptInput::Other)
}

fn is_definition(command: &str) -> bool {
    LineKind::classify(command) == LineKind::Defining && command.split_whitespace().nth(1).is_some()
}

/// Returns whether a line is a shell command that runs `crm configure` with arguments.
pub(in crate::input) fn is_shell_call(line: &str) -> bool {
    let is_at_prompt_of_crm = line.find("crm(").is_some_and(|start| start <= 3);
    !is_at_prompt_of_crm
        && !line.starts_with("configure")
        && matches!(parse_prompt(line), Some(PromptInput::Configuring(_)))
}

/// Locates the command at offset `at`, skipping a leading `configure`. A here-document (`<<EOF`) is not a command.
fn command_at(line: &str, at: usize) -> PromptInput {
    let typed = line.get(at..).unwrap_or_default();
    let typed = match typed.split_once(char::is_whitespace) {
        Some(("configure", command)) => command,
        _ => typed,
    };
    if typed.is_empty() || typed.starts_with('<') {
        PromptInput::Other
    } else {
        PromptInput::Configuring(line.len() - typed.len())
    }
}

/// Returns the offset after a shell prompt such as `[root@node1 ~]# `, `root@node1:~# ` or `$ `, or 0 without a prompt.
fn shell_prompt_end(line: &str) -> usize {
    // The line is only a prompt.
    if line.ends_with(['#', '$']) && line.contains('@') && !line.contains(['"', '=']) {
        return line.len();
    }
    let signs = ["# ", "$ "].into_iter();
    let prompts = signs.filter_map(|sign| {
        let (prompt, typed) = line.split_once(sign)?;
        let is_prompt = prompt.is_empty() && sign == "$ "
            // `]# ` can also be part of a value.
            || prompt.ends_with(']') && !prompt.contains(['"', '\'', '='])
            || prompt.contains('@') && !prompt.contains([' ', '"', '=']);
        is_prompt.then_some(line.len() - typed.len())
    });
    prompts.min().unwrap_or_default()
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
            "root@node1:~# crm configure node a",
            "[root@node1 ~]# crm -F configure node a",
            "sudo crm configure node a",
            "$ crm configure node a",
            "$ configure node a",
        ] {
            let Some(PromptInput::Configuring(start)) = parse_prompt(line) else {
                panic!("{line}");
            };
            assert_eq!(&line[start..], "node a");
        }
        for line in [
            "crm(live)node# standby a",
            "crm configure <<EOF",
            "crm resource start a",
            "crm(live)#",
            "root@node1:~# ls",
            "$ configure --prefix=/usr",
            "$ ./configure",
            "root@node1:~#",
        ] {
            assert_eq!(parse_prompt(line), Some(PromptInput::Other), "{line}");
        }
        for line in ["node a", "params x=\"a@b # c\"", "primitive a b", ""] {
            assert_eq!(parse_prompt(line), None, "{line}");
        }
    }
}
