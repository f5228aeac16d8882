//! Collects the metadata of the agents installed on this machine.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::{self, ScopedJoinHandle};
use std::time::Duration;

use cib_lint::system::process;

use crate::{ImportError, PACKAGE_INDEX};

/// The directory of OCF agents, which is the same in all distributions.
const OCF_DIR: &str = "/usr/lib/ocf/resource.d";
/// The directory that contains fence agents, among other programs.
const FENCE_AGENT_DIR: &str = "/usr/sbin";
/// The directory of the cluster-glue STONITH plugins.
const GLUE_PLUGIN_DIR: &str = "/usr/lib/stonith/plugins";

/// The timeout after which a command is considered hung. An agent normally answers within a second or two.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(600);

/// Programs named like fence agents that are not agents: a daemon, a manual confirmation tool, and the wrapper for
/// cluster-glue plugins.
const NON_AGENTS: [&str; 3] = ["fence_virtd", "fence_ack_manual", "fence_legacy"];

/// Saves the metadata of all agents installed from Debian packages in `folder`, along with the package of each. Returns
/// the number of agents.
pub fn collect(folder: &Path) -> Result<usize, ImportError> {
    let installed = installed()?;
    let packages = owning_packages(&installed)?;
    let next = AtomicUsize::new(0);
    // Python agents start slowly, so query them in parallel.
    let asked: Result<Vec<_>, ImportError> = thread::scope(|scope| {
        let ask = || {
            let mut answers = Vec::new();
            while let Some(agent) = installed.get(next.fetch_add(1, Ordering::Relaxed)) {
                if let Some(package) = packages.get(&agent.file) {
                    answers.extend(metadata(agent)?.map(|printed| (agent, package, printed)));
                }
            }
            Ok(answers)
        };
        let count = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..count).map(|_| scope.spawn(ask)).collect();
        let answers = workers.into_iter().map(join);
        answers.collect()
    });
    let mut list = BTreeMap::new();
    for (agent, package, printed) in asked?.into_iter().flatten() {
        let path = format!("{}.xml", agent.name.replace(':', "/"));
        let whole = folder.join(&path);
        let parent = whole.parent().unwrap_or(folder).to_owned();
        fs::create_dir_all(&parent).map_err(|error| ImportError::File(parent, error))?;
        fs::write(&whole, printed).map_err(|error| ImportError::File(whole, error))?;
        list.insert(path, package);
    }
    let lines = list
        .iter()
        .map(|(path, package)| format!("{path}\t{package}\n"));
    let lines: String = lines.collect();
    let path = folder.join(PACKAGE_INDEX);
    fs::write(&path, lines).map_err(|error| ImportError::File(path, error))?;
    Ok(list.len())
}

fn join<T>(worker: ScopedJoinHandle<'_, T>) -> T {
    worker
        .join()
        .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

/// A file in an agent directory: either an installed agent or a helper file.
pub struct Installed {
    /// The full agent name: `class:provider:type` or `class:type`.
    pub name: String,
    file: PathBuf,
}

/// Returns the metadata XML of an agent, or `None` if the file prints none, as with the helper scripts in agent
/// directories.
pub fn metadata(agent: &Installed) -> Result<Option<String>, ImportError> {
    let (succeeded, printed) = run("crm_resource", ["--show-metadata", &agent.name])?;
    let is_metadata = succeeded && printed.contains("<resource-agent");
    Ok(is_metadata.then_some(printed))
}

/// Lists all OCF and fence agents that `crm_resource` finds.
pub fn installed() -> Result<Vec<Installed>, ImportError> {
    let mut agents = Vec::new();
    for provider in crm_resource_lines(&["--list-ocf-providers"])? {
        for kind in crm_resource_lines(&["--list-agents", &format!("ocf:{provider}")])? {
            let file = Path::new(OCF_DIR).join(&provider).join(&kind);
            agents.push(Installed {
                name: format!("ocf:{provider}:{kind}"),
                file,
            });
        }
    }
    for kind in crm_resource_lines(&["--list-agents", "stonith"])? {
        let file = if kind.starts_with("fence_") {
            Path::new(FENCE_AGENT_DIR).join(&kind)
        } else if kind.starts_with("external/") {
            Path::new(GLUE_PLUGIN_DIR).join(&kind)
        } else {
            Path::new(GLUE_PLUGIN_DIR).join(format!("stonith2/{kind}.so"))
        };
        if !NON_AGENTS.contains(&kind.as_str()) {
            agents.push(Installed {
                name: format!("stonith:{kind}"),
                file,
            });
        }
    }
    Ok(agents)
}

fn crm_resource_lines(arguments: &[&str]) -> Result<Vec<String>, ImportError> {
    let (_, printed) = run("crm_resource", arguments)?;
    Ok(printed.lines().map(|line| line.trim().to_owned()).collect())
}

/// Runs a program, and returns whether it succeeded and its standard output.
fn run<A: AsRef<OsStr>>(
    name: &str,
    arguments: impl IntoIterator<Item = A>,
) -> Result<(bool, String), ImportError> {
    let answer = process::run_as_daemon(name, arguments, b"", COMMAND_TIMEOUT);
    let answer = answer.map_err(|error| ImportError::Run(name.to_owned(), error))?;
    let answer = answer.ok_or_else(|| ImportError::Endless(name.to_owned()))?;
    let printed = String::from_utf8_lossy(&answer.stdout).into_owned();
    Ok((answer.status.success(), printed))
}

/// Maps each agent file to its binary package, source package and source version, separated by tabs. Files that belong
/// to no package are omitted.
fn owning_packages(agents: &[Installed]) -> Result<HashMap<PathBuf, String>, ImportError> {
    let mut search = vec![OsStr::new("--search")];
    search.extend(agents.iter().map(|agent| agent.file.as_os_str()));
    // Ignore the exit status: `dpkg-query` fails if any file has no package, but still lists the others.
    let (_, found) = run("dpkg-query", search)?;
    let owners: HashMap<_, _> = found
        .lines()
        .filter_map(|line| line.split_once(": "))
        .map(|(package, file)| (PathBuf::from(file), package))
        .collect();
    let names: BTreeSet<_> = owners.values().copied().collect();
    let fields = "${binary:Package}\t${Package}\t${source:Package}\t${source:Version}\n";
    let mut show = vec!["--show", "--showformat", fields];
    show.extend(names);
    let (_, shown) = run("dpkg-query", show)?;
    let packages: HashMap<_, _> = shown
        .lines()
        .filter_map(|line| line.split_once('\t'))
        .collect();
    let package = |(file, owner): (PathBuf, &str)| {
        // Both queries use the same package name: dpkg omits the architecture for single-architecture packages.
        let package = packages.get(owner);
        Some((file, (*package?).to_owned()))
    };
    Ok(owners.into_iter().filter_map(package).collect())
}
