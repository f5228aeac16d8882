//! Lists the domains of hypervisors by running `virsh`.

use std::time::Duration;
use std::{io, panic, thread};

use cib_lint::system::process;
use cib_model::internal::StableSort as _;
use cib_model::libvirt::is_uuid;

use crate::inventory::{FoundDomain, HypervisorDomains};
use crate::probe::command;
use crate::spec::Hypervisor;

/// The time limit for one hypervisor, which normally answers within two seconds, even over SSH. `virsh` has no timeout
/// and would hang for minutes if packets are dropped.
const TIMEOUT: Duration = Duration::from_secs(20);

/// The line that separates persistent from transient domains in the output of `virsh`.
const SEPARATOR: &str = "---";

/// An error in listing the domains of a hypervisor.
#[derive(Debug, thiserror::Error)]
pub(super) enum DiscoveryError {
    #[error("cannot run `virsh`, which `--discover` requires: {0}")]
    NotRun(io::Error),
    #[error("no answer from `{uri}` within {} seconds", TIMEOUT.as_secs())]
    TimedOut { uri: String },
    #[error("cannot list the domains of `{uri}`: {said}")]
    Refused { uri: String, said: String },
}

impl DiscoveryError {
    pub(super) fn help(&self) -> String {
        match self {
            Self::NotRun(_) => {
                "install `virsh` (package libvirt-clients or libvirt-client), or save the domains with `virsh dumpxml` and use `--domains`".to_owned()
            }
            Self::TimedOut { uri } | Self::Refused { uri, .. } => format!(
                "make `{}` work without a password prompt, on each node: fence devices connect in the same way",
                command::virsh_list_call(uri).line()
            ),
        }
    }
}

/// Queries all hypervisors in parallel and returns their domains, sorted by name.
pub(super) fn list_domains(
    hypervisors: Vec<Hypervisor>,
) -> Result<Vec<HypervisorDomains>, Vec<DiscoveryError>> {
    let answers: Vec<_> = thread::scope(|scope| {
        let threads: Vec<_> = hypervisors
            .iter()
            .map(|it| scope.spawn(|| query_hypervisor(&it.uri)))
            .collect();
        let joined = threads.into_iter().map(thread::ScopedJoinHandle::join);
        joined
            .map(|answer| answer.unwrap_or_else(|panicked| panic::resume_unwind(panicked)))
            .collect()
    });

    let mut found = Vec::new();
    let mut unanswered = Vec::new();
    for (hypervisor, answer) in hypervisors.into_iter().zip(answers) {
        match answer {
            Ok(domains) => found.push(HypervisorDomains {
                hypervisor,
                domains,
            }),
            Err(why) => unanswered.push(why),
        }
    }

    if unanswered.is_empty() {
        Ok(found)
    } else {
        Err(unanswered)
    }
}

fn query_hypervisor(uri: &str) -> Result<Vec<FoundDomain>, DiscoveryError> {
    // Use a single connection, so that the two lists are consistent.
    let question = format!(
        "list --all --persistent --name --uuid; echo {SEPARATOR}; list --all --transient --name --uuid"
    );
    let args = ["--quiet", "--connect", uri, &question];
    let answer = process::run("virsh", args, TIMEOUT).map_err(DiscoveryError::NotRun)?;
    let answer = answer.ok_or_else(|| DiscoveryError::TimedOut {
        uri: uri.to_owned(),
    })?;
    let refused = |said: String| DiscoveryError::Refused {
        uri: uri.to_owned(),
        said,
    };
    if !answer.status.success() {
        return Err(refused(join_error_lines(&answer.stderr)));
    }

    let printed = String::from_utf8_lossy(&answer.stdout);
    let domains = parse_domain_lists(&printed);
    let first = || printed.lines().next().unwrap_or_default();
    domains.ok_or_else(|| refused(format!("virsh printed `{}` instead of a list", first())))
}

/// Parses both lists; each line has a UUID and a name. `None` if a line has something else.
fn parse_domain_lists(printed: &str) -> Option<Vec<FoundDomain>> {
    let mut domains = Vec::new();
    let mut is_transient = false;
    for line in printed.lines() {
        // With --quiet, virsh 9.0 prints no newline after an echo.
        let after = line.strip_prefix(SEPARATOR);
        is_transient |= after.is_some();
        let line = after.unwrap_or(line).trim();
        if !line.is_empty() {
            let (uuid, name) = line.split_once(' ')?;
            domains.push(FoundDomain {
                name: name.trim().to_owned(),
                uuid: Some(uuid.to_owned()).filter(|uuid| is_uuid(uuid)),
                is_transient,
                place: None,
            });
            domains.last()?.uuid.as_ref()?;
        }
    }

    domains.stable_sort_by(|one, other| one.name.cmp(&other.name));
    is_transient.then_some(domains)
}

/// Joins the error messages of `virsh` into one line.
fn join_error_lines(stderr: &[u8]) -> String {
    let said = String::from_utf8_lossy(stderr);
    let lines: Vec<_> = said
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(|line| line.strip_prefix("error: ").unwrap_or(line))
        .collect();
    if lines.is_empty() {
        "virsh gives no reason".to_owned()
    } else {
        lines.join("; ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ONE: &str = "4dea22b3-1d52-d8f3-2516-782e98ab3fa0";

    #[test]
    fn parses_both_lists_sorted_by_name() {
        let printed = format!("{ONE} web  \n{ONE} two words\n\n---\n{ONE} a\n\n");
        let domains = parse_domain_lists(&printed).unwrap();
        let domains: Vec<_> = domains
            .iter()
            .map(|it| (&*it.name, it.is_transient))
            .collect();
        assert_eq!(domains, [("a", true), ("two words", false), ("web", false)]);
        let joined = format!("{ONE} web\n---{ONE} a\n");
        assert_eq!(
            parse_domain_lists(&joined),
            parse_domain_lists(&joined.replace("---", "---\n"))
        );
        assert_eq!(parse_domain_lists("\n---\n\n"), Some(Vec::new()));

        for other in [
            "",
            "\n",
            "Welcome\n---\n",
            &format!("{ONE}\n---\n"),
            "x y\n---\n",
        ] {
            assert_eq!(parse_domain_lists(other), None, "{other:?}");
        }
    }

    #[test]
    fn joins_virsh_errors_into_one_line() {
        let said = "error: failed to connect to the hypervisor\nerror: no route\n\n";
        assert_eq!(
            join_error_lines(said.as_bytes()),
            "failed to connect to the hypervisor; no route"
        );
        assert_eq!(join_error_lines(b" \n"), "virsh gives no reason");
    }
}
