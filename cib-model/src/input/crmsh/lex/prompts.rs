//! Commands behind a prompt, or behind the name of the program.

use super::keywords::Start;

/// What is typed on a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input) enum Prompted {
    /// A command that configures something starts at this byte.
    Configuring(usize),
    /// Something else.
    Other,
}

/// Looks for `crm(live)configure# `, `root@node1:~# crm configure ` and the like at the start of a line. None for one that
/// has no prompt and does not name the program.
pub(in crate::input) fn command(line: &str) -> Option<Prompted> {
    if let Some(start) = line.find("crm(").filter(|start| *start <= 3) {
        let (prompt, typed) = line[start..].split_once(['#', '>'])?;
        let (_, level) = prompt.rsplit_once(')')?;
        let is_here = level.is_empty() || level == "configure";
        let typed = line.len() - typed.trim_start().len();
        return Some(if is_here {
            behind_level(line, typed)
        } else {
            Prompted::Other
        });
    }
    let start = behind_shell_prompt(line);
    let mut at = start;
    let mut is_program = false;
    for word in line[start..].split_inclusive(char::is_whitespace) {
        at += word.len();
        match word.trim_end() {
            "" | "sudo" => {}
            "crm" => is_program = true,
            "configure" if is_program => return Some(behind_level(line, at)),
            // Guides leave the name of the program out, and so does the input of `crm <<EOF`.
            "configure" if is_definition(&line[at..]) => {
                return Some(behind_level(line, at));
            }
            option if is_program && option.starts_with('-') => {}
            _ if is_program => return Some(Prompted::Other),
            _ => break,
        }
    }
    let has_prompt = start > 0;
    (is_program || has_prompt).then_some(Prompted::Other)
}

fn is_definition(command: &str) -> bool {
    Start::of(command) == Start::Defining && command.split_whitespace().nth(1).is_some()
}

/// Whether a line is a call of crm in a shell that configures something.
pub(in crate::input) fn is_for_shell(line: &str) -> bool {
    let is_at_prompt_of_crm = line.find("crm(").is_some_and(|start| start <= 3);
    !is_at_prompt_of_crm
        && !line.starts_with("configure")
        && matches!(command(line), Some(Prompted::Configuring(_)))
}

/// A level may be named right before the command: `configure primitive ...`. What follows `<<EOF` has lines of its own.
fn behind_level(line: &str, at: usize) -> Prompted {
    let typed = line.get(at..).unwrap_or_default();
    let typed = match typed.split_once(char::is_whitespace) {
        Some(("configure", command)) => command,
        _ => typed,
    };
    if typed.is_empty() || typed.starts_with('<') {
        Prompted::Other
    } else {
        Prompted::Configuring(line.len() - typed.len())
    }
}

/// `[root@node1 ~]# `, `root@node1:~# ` or `$ `: where the command behind it begins, or 0.
fn behind_shell_prompt(line: &str) -> usize {
    // Nothing was typed there.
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
    fn a_command_is_found_behind_any_prompt() {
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
            let Some(Prompted::Configuring(start)) = command(line) else {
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
            assert_eq!(command(line), Some(Prompted::Other), "{line}");
        }
        for line in ["node a", "params x=\"a@b # c\"", "primitive a b", ""] {
            assert_eq!(command(line), None, "{line}");
        }
    }
}
