//! Read-only commands, which the checklist prints and [`details`](super::details) returns.

use cib_lint::probe::replaces_action;
use cib_model::secrets::has_secret;
pub(crate) use cib_model::text::shell_word as quoted;

use crate::agent::Agent;
use crate::plan::{Device, Target};

/// A command to run: program, arguments and standard input.
///
/// Secrets are passed on stdin, never as arguments, just as Pacemaker passes them to fence agents.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Call {
    /// The program's name.
    pub program: String,
    /// The command-line arguments.
    pub args: Vec<String>,
    /// The pairs to write to stdin, as one `name=value` line each.
    pub stdin: Vec<(String, String)>,
}

impl Call {
    fn new<'a>(program: &str, args: impl IntoIterator<Item = &'a str>) -> Self {
        Self {
            program: program.to_owned(),
            args: args.into_iter().map(str::to_owned).collect(),
            stdin: Vec::new(),
        }
    }

    /// Returns the bytes to write to the program's stdin.
    pub fn input(&self) -> Vec<u8> {
        let lines = self
            .stdin
            .iter()
            .map(|(name, value)| format!("{name}={value}\n"));
        lines.collect::<String>().into_bytes()
    }

    /// Formats the command for a shell. Secrets become shell variables, and preceding `read` commands prompt for them.
    pub fn line(&self) -> String {
        let args = self.args.iter().map(|arg| quoted(arg));
        let program: Vec<_> = [self.program.clone()].into_iter().chain(args).collect();
        let program = program.join(" ");
        if self.stdin.is_empty() {
            return program;
        }

        let variable = |name: &str| name.to_ascii_uppercase();
        let secrets = self
            .stdin
            .iter()
            .filter(|(name, value)| has_secret(name, value));
        let asked = secrets.map(|(name, _)| format!("read -rsp '{name}: ' {}\n", variable(name)));
        let words: Vec<_> = self
            .stdin
            .iter()
            .map(|(name, value)| {
                if has_secret(name, value) {
                    format!("\"{name}=${}\"", variable(name))
                } else {
                    quoted(&format!("{name}={value}"))
                }
            })
            .collect();
        let asked: String = asked.collect();
        format!("{asked}printf '%s\\n' {} | {program}", words.join(" "))
    }
}

/// Builds the `virsh` command that prints a table of all domains.
pub(crate) fn virsh_list_call(uri: &str) -> Call {
    Call::new("virsh", ["-c", uri, "list", "--all"])
}

/// Builds the `virsh` command that prints all domain names, one per line.
pub(crate) fn virsh_list_names_call(uri: &str) -> Call {
    Call::new("virsh", ["-q", "-c", uri, "list", "--all", "--name"])
}

/// Builds `virsh dominfo`, which shows a domain's state and whether it is persistent.
pub(crate) fn virsh_dominfo_call(uri: &str, domain: &str) -> Call {
    Call::new("virsh", ["-q", "-c", uri, "dominfo", domain])
}

/// Builds `virsh domid`. The id changes each time the domain starts.
pub(crate) fn virsh_domid_call(uri: &str, domain: &str) -> Call {
    Call::new("virsh", ["-c", uri, "domid", domain])
}

/// Builds `stonith -S`, which checks the connection of a cluster-glue device, as its monitor does.
pub(crate) fn stonith_status_call(device: &Device) -> Call {
    stonith_call(device, "-S")
}

/// Builds `stonith -l`, which lists the targets of a cluster-glue device.
pub(crate) fn stonith_list_call(device: &Device) -> Call {
    stonith_call(device, "-l")
}

fn stonith_call(device: &Device, action: &str) -> Call {
    let own = agent_parameters(device)
        .filter(|(name, value)| !has_secret(name, value))
        .map(|(name, value)| format!("{name}={value}"));
    let mut args = vec!["-t".to_owned(), device.agent.clone()];
    args.extend(own);
    args.push(action.to_owned());
    Call {
        program: "stonith".to_owned(),
        args,
        stdin: Vec::new(),
    }
}

/// Builds the agent's `status` call, which exits with 0 if the domain runs and 2 if not. `None` for cluster-glue
/// agents, which lack it.
pub(crate) fn domain_status_call(device: &Device, target: &Target) -> Option<Call> {
    agent_call(device, "status", Some(target))
}

/// Builds the agent's `list` call, which prints the domains. `None` for cluster-glue agents.
pub(crate) fn agent_list_action_call(device: &Device) -> Option<Call> {
    agent_call(device, "list", None)
}

/// Builds the `status` call of a second-level device. It prints `Status: ON` and exits with 0 if the host has power.
pub(crate) fn second_level_status_call(device: &Device, plug: Option<&str>) -> Call {
    stdin_call(device.agent.as_str(), "status", plug, device)
}

fn agent_call(device: &Device, action: &str, target: Option<&Target>) -> Option<Call> {
    let program = device.guest_agent().and_then(agent_program)?;
    let domain = target.map(|target| target.domain.as_str());
    Some(stdin_call(program, action, domain, device))
}

/// Builds a call to an agent that reads its parameters from stdin.
fn stdin_call(program: &str, action: &str, machine: Option<&str>, device: &Device) -> Call {
    let pair = |name: &str, value: &str| (name.to_owned(), value.to_owned());
    let mut stdin = vec![pair("action", action)];
    // Use `port`, which every agent supports; older ones lack `plug`.
    stdin.extend(machine.map(|machine| pair("port", machine)));
    stdin.extend(agent_parameters(device).map(|(name, value)| pair(name, value)));
    Call {
        program: program.to_owned(),
        args: Vec::new(),
        stdin,
    }
}

/// Returns the agent's program name, or `None` for `external/libvirt`, which runs through `stonith`.
pub(crate) fn agent_program(agent: Agent) -> Option<&'static str> {
    (agent != Agent::Libvirt).then(|| agent.name())
}

/// Returns the parameters that Pacemaker passes to the agent: all except `pcmk_*`, and none that replaces the action.
fn agent_parameters(device: &Device) -> impl Iterator<Item = (&str, &str)> {
    let parameters = device.parameters.iter();
    let set = parameters.filter_map(|own| Some((own.name.as_str(), own.value.as_deref()?)));
    set.filter(|(name, _)| !name.starts_with("pcmk_") && !replaces_action(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_shell_metacharacters() {
        assert_eq!(quoted("lxc+ssh://root@h/"), "lxc+ssh://root@h/");
        assert_eq!(
            quoted("qemu+ssh://h/system?a=1&b"),
            "'qemu+ssh://h/system?a=1&b'"
        );
        assert_eq!(quoted("it's"), r"'it'\''s'");
        assert_eq!(quoted(""), "''");
        assert_eq!(quoted("~"), "'~'");
    }

    #[test]
    fn shell_line_prompts_for_secrets() {
        let call = Call {
            program: "fence_virsh".to_owned(),
            args: Vec::new(),
            stdin: [("action", "list"), ("password", "hunter2")]
                .map(|(name, value)| (name.to_owned(), value.to_owned()))
                .into(),
        };
        let line = "read -rsp 'password: ' PASSWORD\n\
                    printf '%s\\n' action=list \"password=$PASSWORD\" | fence_virsh";
        assert_eq!(call.line(), line);
        assert_eq!(call.input(), b"action=list\npassword=hunter2\n");
    }
}
