//! Loads the installed agents from their own metadata, not from the catalogue.

use std::thread;

use agents_importer::collect::{Installed, installed, metadata};
use cib_model::SourceFile;
use cib_model::facts::Agent;

/// An agent whose metadata crmsh cannot read, because it declares an encoding.
const UNREADABLE: &str = "ocf:heartbeat:AoEtarget";

/// Returns about `count` agents, sampled evenly across classes and providers.
pub(crate) fn sample_installed_agents(count: usize) -> Vec<Agent> {
    let mut installed = installed().unwrap();
    installed.retain(|agent| agent.name != UNREADABLE);
    let step = (installed.len() / count).max(1);
    let chosen: Vec<_> = installed.iter().step_by(step).collect();
    let halves = chosen.chunks(chosen.len().div_ceil(2));
    thread::scope(|scope| {
        let workers: Vec<_> = halves
            .map(|half| {
                scope.spawn(|| {
                    half.iter()
                        .filter_map(|agent| load_agent_metadata(agent))
                        .collect()
                })
            })
            .collect();
        let workers = workers.into_iter();
        let agents = workers.map(|worker| worker.join().unwrap());
        agents.collect::<Vec<Vec<_>>>().concat()
    })
}

fn load_agent_metadata(agent: &Installed) -> Option<Agent> {
    let printed = SourceFile::new(agent.name.as_str(), metadata(agent).unwrap()?);
    Some(Agent::from_metadata(&agent.name, &printed).unwrap())
}
