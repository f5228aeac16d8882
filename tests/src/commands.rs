//! Checks that recommended commands and their options exist. Only the programs' help is run.

use std::fs;
use std::path::Path;

use crate::run::{Invocation, RunError, SEARCH_PATH};
use crate::skip::real_tools_enabled;

/// The programs to check. Any other word in a text is either not a command or a standard system command.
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

/// The crmsh manual, from which crmsh generates its help.
const CRM_MANUAL: &str = "/usr/share/crmsh/crm.8.adoc";

/// Returns an error message for each unknown command or option in a shell line, split at `|`, `&&` and `;`. Checks only
/// installed programs, and only if real tools are enabled.
pub fn unknown_commands_and_options(line: &str) -> Result<Vec<String>, RunError> {
    let mut complaints = Vec::new();
    for command in line.replace("&&", "|").split(['|', ';']) {
        let words = command.split_whitespace();
        let words: Vec<_> = words
            .take_while(|word| !word.starts_with(['>', '<']))
            .collect();
        let Some((program, arguments)) = words.split_first() else {
            continue;
        };
        if PROGRAMS.contains(program) && is_available(program) {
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

fn is_available(program: &str) -> bool {
    let mut folders = SEARCH_PATH.split(':');
    real_tools_enabled() && folders.any(|folder| Path::new(folder).join(program).exists())
}

fn unknown_option(program: &str, arguments: &[&str]) -> Result<Option<String>, RunError> {
    let mut help = String::new();
    for ask in ["--help-all", "--help", "-h"] {
        help += &combined_output(program, &[ask])?;
    }
    Ok(first_undocumented_option(arguments, &help))
}

/// Returns the first command or option that virsh does not know. Global options precede the command, and only `-c URI`
/// takes a value.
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
    let help = combined_output("virsh", &["help", command])?;
    if help.contains("SYNOPSIS") {
        Ok(first_undocumented_option(options, &help))
    } else {
        Ok(Some((*command).to_owned()))
    }
}

/// Returns the crm or pcs subcommand, such as `resource clear`, if it does not exist.
fn unknown_command(program: &str, arguments: &[&str]) -> Result<Option<String>, RunError> {
    let [level, command, ..] = arguments else {
        return Ok(None);
    };
    let is_known = if program == "crm" {
        let manual = fs::read_to_string(CRM_MANUAL).unwrap_or_default();
        manual.contains(&format!("[[cmdhelp_{level}_{command},"))
    } else {
        let help = combined_output(program, &[level, "--help"])?;
        let mut lines = help.lines().map(str::split_whitespace);
        lines.any(|mut line| line.next() == Some(command))
    };
    Ok((!is_known).then(|| format!("{level} {command}")))
}

/// Returns the first option that the help text does not mention.
fn first_undocumented_option(arguments: &[&str], help: &str) -> Option<String> {
    let known: Vec<_> = help
        .split(|c: char| c.is_whitespace() || "=,[]|<".contains(c))
        .collect();
    let options = arguments.iter().filter(|word| word.starts_with('-'));
    let mut names = options.filter_map(|option| option.split('=').next());
    names.find(|name| !known.contains(name)).map(str::to_owned)
}

fn combined_output(program: &str, arguments: &[&str]) -> Result<String, RunError> {
    let ran = Invocation::new(program).args(arguments).run()?;
    Ok(ran.stdout + &ran.stderr)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::skip::require;
    use crate::tools::Tool;

    #[test]
    #[ignore = "offline: needs cibadmin, crm, pcs and virsh"]
    fn reports_unknown_commands_and_options() {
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
            let reported = unknown_commands_and_options(line).unwrap();
            let expected = wrong.map(|word| format!("has no `{word}`"));
            let is_right = match (&reported[..], expected) {
                ([], None) => true,
                ([one], Some(expected)) => one.ends_with(&expected),
                _ => false,
            };
            assert!(is_right, "{line}: {reported:?}");
        }
    }
}
