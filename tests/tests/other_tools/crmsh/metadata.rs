//! Loads the installed agents from their own metadata, not from the catalogue.

use std::thread;

use agents_importer::collect::{Installed, installed, metadata};
use cib_model::SourceFile;
use cib_model::facts::Agent;
use cib_tests::sample_size::one_in;

/// An agent whose metadata crmsh cannot read, because it declares an encoding.
const UNREADABLE: &str = "ocf:heartbeat:AoEtarget";

/// Returns a sample of the installed agents.
pub(crate) fn sample_installed_agents() -> Vec<Agent> {
    let mut installed = installed().unwrap();
    installed.retain(|agent| agent.name != UNREADABLE);
    let chosen = one_in(4, &installed, |agent| agent.name.clone());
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
