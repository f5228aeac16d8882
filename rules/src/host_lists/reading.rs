//! Reads a malformed host list as its author meant it, so that cib-gen can rewrite it.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;

use super::syntax::{Entry, Mistake};
use super::{are_plausible, diagnose, is_reversed, syntax_of};

/// What a malformed host list or host map means.
#[derive(Debug)]
pub struct IntendedList {
    /// The name of the parameter.
    pub parameter: &'static str,
    /// The nodes, each with its domain if the list has one. `None` if there is more than one reading.
    pub entries: Option<Vec<(String, Option<String>)>>,
}

impl IntendedList {
    /// Returns `None` if Pacemaker and the agent find the entries of the device as they are written.
    pub fn of(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> Option<Self> {
        let read = |parameter| {
            let setting = device.parameter(parameter)?;
            let syntax = syntax_of(device, parameter).filter(|_| !setting.is_hidden())?;
            let text = setting.value.as_str();
            diagnose(cluster, device, syntax, text)
                .filter(|(mistake, _)| *mistake != Mistake::UpperCase)?;

            let mut entries = syntax.intended_entries(text);
            for (host, plug) in entries.iter_mut().flatten() {
                if let Some(plug) = plug
                    && is_reversed(cluster, host, plug)
                {
                    std::mem::swap(host, plug);
                }
            }
            let entries = entries.filter(|entries| are_plausible(cluster, entries));
            // The agent reads `node1::vm1` as it was meant.
            let works = |(host, plug): &Entry| {
                device
                    .target(host)
                    .is_some_and(|target| target.plug == plug.as_deref())
            };
            let is_harmless = entries
                .as_ref()
                .is_some_and(|entries| entries.iter().all(works));
            (!is_harmless).then_some(Self { parameter, entries })
        };
        ["hostlist", "pcmk_host_map", "pcmk_host_list"]
            .into_iter()
            .find_map(read)
    }
}
