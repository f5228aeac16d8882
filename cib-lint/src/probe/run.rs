//! Runs the checks: in parallel across endpoints, and with one login at a time for each.

use std::io::ErrorKind;
use std::time::{Duration, Instant};

use cib_model::internal::{SortedGroups, StableSort as _};
use foldhash::HashMap;

use super::check::Check;
use super::command::{Command, Query, Reply};
use super::diagnose::NO_POWER_STATE;
use super::examine::examine;
use super::machine::{Machine, Power};
use super::obstacle::{Obstacle, ObstacleKind};
use crate::linter::threads;
use crate::system::{fencer, identity, process};

/// The number of endpoints that are asked at the same time.
const MAX_PARALLEL: usize = 16;
/// The default limit for all commands together.
const OVERALL_LIMIT: Duration = Duration::from_secs(120);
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
    run_within(checks, None, advance)
}

/// Like [`run`], with another limit for all commands together.
pub(crate) fn run_within(
    checks: &[Check],
    limit: Option<Duration>,
    advance: &(dyn Fn() + Sync),
) -> Vec<Result<Machine, Obstacle>> {
    let runner = Runner {
        start: Instant::now(),
        overall_limit: limit.unwrap_or(OVERALL_LIMIT),
        environment: fencer::environment(),
    };

    let mut by_endpoint = SortedGroups::default();
    for (at, check) in checks.iter().enumerate() {
        by_endpoint.push(check.endpoint(), (at, check));
    }

    let groups: Vec<_> = by_endpoint.into_values().collect();
    let run_group = |group: &Vec<(usize, &Check)>| {
        let mut endpoint = Endpoint::new(&runner);
        let mut results = Vec::new();
        for &(at, check) in group {
            let mut check = check.clone();
            check.add_secrets(&runner.environment);
            check.missing_key = check.key_file().filter(|path| fencer::lacks_file(path));

            let mut ask = |query, command: &Command| Some(endpoint.ask(&check, query, command));
            results.push((at, doubt_without_root(examine(&check, &mut ask))));
            advance();
        }
        results
    };
    let mut results = threads::map(MAX_PARALLEL, &groups, || run_group).concat();
    results.stable_sort_by_key(|(at, _)| *at);
    results.into_iter().map(|(_, result)| result).collect()
}

/// Keeps a bad result only for root: another user lacks the keys and the disks that the fencer has.
fn doubt_without_root(result: Result<Machine, Obstacle>) -> Result<Machine, Obstacle> {
    let is_bad = match &result {
        Ok(machine) => matches!(machine.power, Power::Off | Power::Missing),
        Err(obstacle) => obstacle.kind != ObstacleKind::NotChecked,
    };
    if !is_bad || identity::is_root() {
        return result;
    }

    let message =
        "the device reports no running machine to this user, but the cluster fences as root";
    Err(Obstacle::not_checked(message).with_help("run the probe with `sudo`"))
}

/// A program with the parameters of its connection.
type Login = (String, Vec<(String, String)>);

/// The replies from one endpoint so far.
struct Endpoint<'r> {
    runner: &'r Runner,
    replies: Vec<(Command, Reply)>,
    /// The logins that were refused or timed out. They are not repeated for other nodes.
    failed_logins: HashMap<Login, Reply>,
}

impl<'r> Endpoint<'r> {
    fn new(runner: &'r Runner) -> Self {
        Self {
            runner,
            replies: Vec::new(),
            failed_logins: HashMap::default(),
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
        let reply = self.runner.execute(command, check.limit);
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

/// The conditions under which all commands run.
struct Runner {
    start: Instant,
    overall_limit: Duration,
    environment: Vec<(String, String)>,
}

impl Runner {
    fn execute(&self, command: &Command, limit: Duration) -> Reply {
        let seconds = self.overall_limit.as_secs();
        let out_of_time =
            || Reply::Skipped(format!("the probe has reached its limit of {seconds}s"));
        let remaining = self.overall_limit.saturating_sub(self.start.elapsed());
        if remaining.is_zero() {
            return out_of_time();
        }

        let environment = [&self.environment[..], &command.environment].concat();
        let ended = process::run_with_complete_input(
            &command.program,
            &command.args,
            &environment,
            command.stdin.as_bytes(),
            limit.min(remaining),
        );

        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        match ended {
            Ok(Some(answer)) => Reply::Ended {
                code: answer.status.code(),
                stdout: text(&answer.stdout),
                stderr: text(&answer.stderr),
            },
            // The cluster would have waited longer.
            Ok(None) if remaining < limit => out_of_time(),
            Ok(None) => Reply::TimedOut(limit.as_secs()),
            Err(error) => match error.kind() {
                ErrorKind::NotFound => Reply::NotRun("the program is not installed".to_owned()),
                ErrorKind::InvalidInput => Reply::Skipped(error.to_string()),
                _ => Reply::NotRun(error.to_string()),
            },
        }
    }
}
