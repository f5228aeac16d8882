//! Loads agent metadata beyond the built-in catalogue: from `--agents` directories and from installed agents.

use std::collections::BTreeSet;
use std::error::Error;

use cib_model::SourceFile;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::Agent;
use cib_model::text::quote_value;

use super::args::AgentArgs;
use super::output;
use crate::linter::Config;
use crate::linter::project::Project;
use crate::system::crm_resource::{self, NoMetadata};
use crate::text::sanitize::plain;

/// Loads the agents that override the built-in metadata. An installed agent without metadata only causes a warning on
/// stderr.
pub(super) fn load<'s>(
    args: &AgentArgs,
    sources: impl Iterator<Item = &'s SourceFile>,
) -> Result<Vec<Agent>, Box<dyn Error>> {
    let mut agents = crate::settings::agents::load_folders(&args.folders)?;
    if args.installed_agents {
        let mut names = used_agent_names(sources);
        names.retain(|name| !agents.contains_key(name));
        let names: Vec<_> = names.into_iter().collect();
        for (name, answer) in crm_resource::ask(&names)? {
            match answer {
                Ok(agent) => {
                    agents.insert(name, agent);
                }
                Err(reason) => warn_no_metadata(&name, &reason),
            }
        }
    }
    Ok(agents.into_values().collect())
}

/// Warns that an installed agent gave no metadata, so that the built-in metadata is used.
fn warn_no_metadata(name: &str, reason: &NoMetadata) {
    let name = quote_value(name);
    let reason = reason.to_string();
    let reason = plain(&reason);
    output::print_message(&format_args!(
        "the agent {name} {reason}; using the built-in metadata, if there is any"
    ));
}

/// Returns the names of all agents that the resources in these CIBs use.
fn used_agent_names<'s>(sources: impl Iterator<Item = &'s SourceFile>) -> BTreeSet<String> {
    let config = Config::default();
    let mut names = BTreeSet::new();
    for source in sources {
        Project::load_each(std::slice::from_ref(source), &config, |project| {
            let primitives = project.cluster.primitives().iter();
            names.extend(primitives.map(ResolvedPrimitive::agent_name));
            Some(())
        });
    }
    names
}
