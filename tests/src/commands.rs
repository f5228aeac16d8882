//! Whether a command that somebody is advised to type exists, with its options. Nothing is run but the help of the program.

use std::fs;
use std::path::Path;

use crate::run::{Invocation, RunError, SEARCH_PATH};
use crate::skip::are_tools_asked;

/// Programs that are asked. Whatever else stands in a text is no command, or one of the system.
const PROGRAMS: [&str; 16] = [
    "attrd_updater",
    "cibadmin",
    "cibsecret",
    "corosync",
    "corosync-cfgtool",
    "corosync-quorumtool",
    "crm",
    "crm_attribute",
    "crm_node",
    "crm_resource",
    "crm_simulate",
    "crm_standby",
    "crm_verify",
    "pcs",
    "stonith_admin",
    "virsh",
];

/// The manual of crmsh, which makes its help of it.
const MANUAL_OF_CRM: &str = "/usr/share/crmsh/crm.8.adoc";

/// What is wrong with the commands of a line, each behind a `|`, `&&` or `;`. Programs are asked
/// where tests may ask real tools and they are installed.
pub fn complaints(line: &str) -> Result<Vec<String>, RunError> {
    let mut complaints = Vec::new();
    for command in line.replace("&&", "|").split(['|', ';']) {
        let words = command.split_whitespace();
        let words: Vec<_> = words
            .take_while(|word| !word.starts_with(['>', '<']))
            .collect();
        let Some((program, arguments)) = words.split_first() else {
            continue;
        };
        if PROGRAMS.contains(program) && is_there(program) {
            let unknown = match *program {
                "virsh" => unknown_to_virsh(arguments)?,
                "crm" | "pcs" => unknown_command(program, arguments)?,
                _ => unknown_option(program, arguments)?,
            };
            complaints.extend(unknown.map(|word| format!("`{program}` has no `{word}`")));
        }
    }
    Ok(complaints)
}

fn is_there(program: &str) -> bool {
    let mut folders = SEARCH_PATH.split(':');
    are_tools_asked() && folders.any(|folder| Path::new(folder).join(program).exists())
}

fn unknown_option(program: &str, arguments: &[&str]) -> Result<Option<String>, RunError> {
    let mut help = String::new();
    for ask in ["--help-all", "--help", "-h"] {
        help += &said(program, &[ask])?;
    }
    Ok(missing(arguments, &help))
}

/// Its own options stand before the command, and one of them has a value: `-c URI`.
fn unknown_to_virsh(arguments: &[&str]) -> Result<Option<String>, RunError> {
    let mut rest = arguments;
    while let [option, others @ ..] = rest
        && option.starts_with('-')
    {
        rest = &others[usize::from(*option == "-c").min(others.len())..];
    }
    let Some((command, options)) = rest.split_first() else {
        return Ok(None);
    };
    let help = said("virsh", &["help", command])?;
    if help.contains("SYNOPSIS") {
        Ok(missing(options, &help))
    } else {
        Ok(Some((*command).to_owned()))
    }
}

/// The command of a level, such as `resource clear`.
fn unknown_command(program: &str, arguments: &[&str]) -> Result<Option<String>, RunError> {
    let [level, command, ..] = arguments else {
        return Ok(None);
    };
    let is_known = if program == "crm" {
        let manual = fs::read_to_string(MANUAL_OF_CRM).unwrap_or_default();
        manual.contains(&format!("[[cmdhelp_{level}_{command},"))
    } else {
        let help = said(program, &[level, "--help"])?;
        let mut lines = help.lines().map(str::split_whitespace);
        lines.any(|mut line| line.next() == Some(command))
    };
    Ok((!is_known).then(|| format!("{level} {command}")))
}

/// The first option that a help does not name.
fn missing(arguments: &[&str], help: &str) -> Option<String> {
    let known: Vec<_> = help
        .split(|c: char| c.is_whitespace() || "=,[]|<".contains(c))
        .collect();
    let options = arguments.iter().filter(|word| word.starts_with('-'));
    let mut names = options.filter_map(|option| option.split('=').next());
    names.find(|name| !known.contains(name)).map(str::to_owned)
}

fn said(program: &str, arguments: &[&str]) -> Result<String, RunError> {
    let ran = Invocation::new(program).args(arguments).run()?;
    Ok(ran.stdout + &ran.stderr)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::skip::require;
    use crate::tools::Tool;

    #[test]
    fn what_does_not_exist_is_named() {
        let tools = [Tool::Cibadmin, Tool::Virsh, Tool::Crm, Tool::Pcs];
        if !require("commands that do not exist", &tools) {
            return;
        }
        for (line, wrong) in [
            ("cibadmin --query --scope resources > FILE", None),
            ("cibadmin --query | cibadmin --replaced", Some("--replaced")),
            ("virsh -c URI list --all", None),
            ("virsh -c URI list --every", Some("--every")),
            ("virsh lsit", Some("lsit")),
            ("crm configure show xml", None),
            ("crm resource mend x", Some("resource mend")),
            ("pcs resource clear x", None),
            ("pcs resource mend x", Some("resource mend")),
        ] {
            let said = complaints(line).unwrap();
            let expected = wrong.map(|word| format!("has no `{word}`"));
            let is_right = match (&said[..], expected) {
                ([], None) => true,
                ([one], Some(expected)) => one.ends_with(&expected),
                _ => false,
            };
            assert!(is_right, "{line}: {said:?}");
        }
    }
}
