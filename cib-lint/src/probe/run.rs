//! Runs the checks: in parallel across endpoints, and with one login at a time for each.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::time::{Duration, Instant};

use super::check::Check;
use super::command::{Command, Query, Reply};
use super::diagnose::NO_POWER_STATE;
use super::examine::examine;
use super::machine::Machine;
use super::obstacle::Obstacle;
use crate::linter::threads;
use crate::system::process;

/// The number of endpoints that are asked at the same time.
const MAX_PARALLEL: usize = 16;
/// The time after which no further command is started.
const DEADLINE: Duration = Duration::from_secs(120);
/// Parts of the messages for a login that was, or may have been, refused. Another attempt could lock the account.
const REFUSED_LOGINS: [&str; 6] = [
    "connect/login",
    "Permission denied (",
    "Permission denied, ",
    "authentication failed",
    "Unauthorized",
    NO_POWER_STATE,
];

/// Runs the checks, and returns their results in the same order. `advance` is called after each check.
pub fn run(checks: &[Check], advance: &(dyn Fn() + Sync)) -> Vec<Result<Machine, Obstacle>> {
    let deadline = Instant::now() + DEADLINE;
    let mut by_endpoint: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (at, check) in checks.iter().enumerate() {
        by_endpoint
            .entry(check.endpoint())
            .or_default()
            .push((at, check));
    }
    let groups: Vec<_> = by_endpoint.into_values().collect();
    let run_group = |group: &Vec<(usize, &Check)>| {
        let mut endpoint = Endpoint::new(deadline);
        let mut results = Vec::new();
        for &(at, check) in group {
            let mut ask = |query, command: &Command| Some(endpoint.ask(check, query, command));
            results.push((at, examine(check, &mut ask)));
            advance();
        }
        results
    };
    let mut results = threads::map(MAX_PARALLEL, &groups, || run_group).concat();
    results.sort_by_key(|(at, _)| *at);
    results.into_iter().map(|(_, result)| result).collect()
}

/// A program with the parameters of its connection.
type Login = (String, Vec<(String, String)>);

/// The replies from one endpoint so far.
struct Endpoint {
    deadline: Instant,
    replies: Vec<(Command, Reply)>,
    /// The logins that were refused or timed out. They are not repeated for other nodes.
    failed_logins: BTreeMap<Login, Reply>,
}

impl Endpoint {
    fn new(deadline: Instant) -> Self {
        Self {
            deadline,
            replies: Vec::new(),
            failed_logins: BTreeMap::new(),
        }
    }

    fn ask(&mut self, check: &Check, query: Query, command: &Command) -> Reply {
        if let Some((_, reply)) = self.replies.iter().find(|(known, _)| known == command) {
            return reply.clone();
        }
        let login = login(check, command);
        if let Some(reply) = self.failed_logins.get(&login) {
            return reply.clone();
        }
        if Instant::now() >= self.deadline {
            let seconds = DEADLINE.as_secs();
            return Reply::Skipped(format!("the probe has used up its {seconds} seconds"));
        }
        let reply = execute(command, check.limit);
        // A long list can time out although the status of one machine does not.
        let hangs = matches!(reply, Reply::TimedOut(_)) && query != Query::List;
        let is_refused = reply.stdout_if_successful().is_none()
            && REFUSED_LOGINS.iter().any(|words| reply.contains(words));
        if hangs || is_refused {
            self.failed_logins.insert(login, reply.clone());
        }
        self.replies.push((command.clone(), reply.clone()));
        reply
    }
}

fn login(check: &Check, command: &Command) -> Login {
    let mut parameters: Vec<_> = check.connection_parameters().cloned().collect();
    parameters.retain(|(name, _)| name != "delay");
    // With `port_as_ip`, the plug is the address.
    if check.parameter(&["port_as_ip", "port-as-ip"]).is_some() {
        parameters.push(("plug".to_owned(), check.machine.clone()));
    }
    (command.program.clone(), parameters)
}

fn execute(command: &Command, limit: Duration) -> Reply {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let Command {
        program,
        args,
        environment,
        stdin,
    } = command;
    match process::run_with_complete_input(program, args, environment, stdin.as_bytes(), limit) {
        Ok(Some(answer)) => Reply::Ended {
            code: answer.status.code(),
            stdout: text(&answer.stdout),
            stderr: text(&answer.stderr),
        },
        Ok(None) => Reply::TimedOut(limit.as_secs()),
        Err(error) => match error.kind() {
            ErrorKind::NotFound => Reply::NotRun("the program is not installed".to_owned()),
            ErrorKind::InvalidInput => Reply::Skipped(error.to_string()),
            _ => Reply::NotRun(error.to_string()),
        },
    }
}
