//! Finds the command behind programs such as `sudo` and `ssh`.

use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::{assigned_name, base_name, is_cib_variable};

/// The wrappers that run a command exactly once, with their options that take a value, and their number of operands.
const WRAPPERS: [(&str, &str, usize); 17] = [
    ("$", "", 0),
    ("bash", "-o", 0),
    ("command", "", 0),
    ("doas", "-u", 0),
    ("env", "-u", 0),
    ("eval", "", 0),
    ("exec", "", 0),
    ("flock", "-w", 1),
    ("nice", "-n", 0),
    ("nohup", "", 0),
    ("sh", "-o", 0),
    ("ssh", "-b -c -F -i -J -l -o -p", 1),
    ("sshpass", "-f -p", 0),
    ("sudo", "-g -u", 0),
    ("time", "", 0),
    ("timeout", "-k -s", 1),
    ("trap", "", 0),
];

/// The wrappers at the start of a command.
#[derive(Debug, Default)]
pub(crate) struct Wrappers {
    /// The number of their words, including assignments.
    pub(crate) length: usize,
    /// The node after `ssh`.
    pub(crate) host: Option<SpannedText>,
    /// The rest of the command, if a shell parses it again. Empty if that shell reads its standard input.
    pub(crate) script: Option<SpannedText>,
    /// Whether the command gets another environment than the script has.
    pub(crate) resets_environment: bool,
    /// Whether the command is a file for a shell, as in `sh deploy`.
    pub(crate) runs_file: bool,
}

impl Wrappers {
    pub(crate) fn of(words: &[SpannedText]) -> Self {
        let mut found = Self::default();
        while let Some(word) = words.get(found.length) {
            // `CIB_file` and its like send the calls to another CIB, so they are no harmless prefix.
            if assigned_name(word.text()).is_some_and(|name| !is_cib_variable(name)) {
                found.length += 1;
                continue;
            }
            let Some(&(name, with_value, operands)) =
                WRAPPERS.iter().find(|(name, ..)| *name == base_name(word))
            else {
                break;
            };

            let first_operand = skip_options(words, found.length + 1, with_value);
            let options = &words[found.length + 1..first_operand];
            let has_flag = |flag| {
                options
                    .iter()
                    .any(|it| !it.text().starts_with("--") && it.text().contains(flag))
            };
            // `command -v` and `sudo -v` run nothing.
            if matches!(name, "command" | "sudo") && options.iter().any(|it| it.text() == "-v") {
                break;
            }

            found.resets_environment |= matches!(name, "doas" | "env" | "ssh" | "sudo");
            found.runs_file |= matches!(name, "bash" | "sh") && !has_flag('c');
            if name == "ssh" {
                found.host = words.get(first_operand).map(|login| {
                    login
                        .split_once('@')
                        .map_or_else(|| login.clone(), |(_, host)| host)
                });
            }
            found.length = skip_options(words, first_operand + operands, with_value);
            let rest = &words[found.length..];
            let has_syntax = |word: &SpannedText| {
                word.text()
                    .contains(|c: char| c.is_whitespace() || ";&|<>`(".contains(c))
            };
            found.script = match name {
                "sh" | "bash" | "ssh" | "sudo" if rest.is_empty() => Some(SpannedText::default()),
                "ssh" if matches!(rest, [only] if is_input_shell(only.text())) => {
                    Some(SpannedText::default())
                }
                "sh" | "bash" if has_flag('c') => rest.first().cloned(),
                "trap" => rest.first().cloned(),
                "ssh" | "eval" if rest.iter().any(has_syntax) => Some(SpannedText::join(rest)),
                _ => continue,
            };
            break;
        }
        found
    }
}

/// Returns whether a program runs its last arguments as a command.
pub(crate) fn is_wrapper(program: &str) -> bool {
    /// These choose the machine or the user in their own ways, or can run the command several times.
    const OTHERS: &str = "su runuser pdsh clush docker podman lxc kubectl vagrant xargs";
    WRAPPERS.iter().any(|(name, ..)| *name == program) || is_listed(OTHERS, program)
}

/// Returns whether a command is a shell that reads its standard input, such as `sudo bash -s`.
fn is_input_shell(command: &str) -> bool {
    matches!(command.trim_start_matches("sudo "), "bash -s" | "sh -s")
}

fn skip_options(words: &[SpannedText], mut at: usize, with_value: &str) -> usize {
    while let Some(option) = words
        .get(at)
        .filter(|word| word.text().len() > 1 && word.text().starts_with('-'))
    {
        at += 1 + usize::from(is_listed(with_value, option.text()));
    }
    at.min(words.len())
}
