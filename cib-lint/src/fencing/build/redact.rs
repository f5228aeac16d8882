//! Redacts secrets from the fencing report. A user who mixes up two parameters can have a URI with a password as a
//! name.

use cib_model::secrets::Secrets;
use foldhash::HashMap;

use crate::fencing::{Device, Endpoint, FencingReport, IdleDevice, Split};

impl FencingReport {
    pub(in crate::fencing) fn redact(&mut self, secrets: &Secrets<'_>) {
        if secrets.is_empty() {
            return;
        }

        // Every device repeats the same node names, so cache the redacted form of each text (`None` if unchanged).
        let mut known: HashMap<String, Option<String>> = HashMap::default();
        let mut hidden = Vec::new();
        self.for_each_text(&mut |text| {
            match known.get(text) {
                Some(Some(shown)) => return text.clone_from(shown),
                Some(None) => return,
                None => {}
            }
            let written = text.clone();
            secrets.hide_in_value(text);
            let is_hidden = *text != written;
            if is_hidden {
                hidden.push((written.clone(), text.clone()));
            }
            known.insert(written, is_hidden.then(|| text.clone()));
        });
        // Apply the replacements in an order that does not depend on the document.
        hidden.sort_unstable();

        // Weaknesses are sentences, in which only the names come from the document.
        let weaknesses = self.nodes.iter_mut().flat_map(|node| &mut node.weaknesses);
        for weakness in weaknesses {
            for (written, shown) in &hidden {
                weakness.text = weakness.text.replace(written, shown);
            }
        }
    }

    /// Calls `visit` on every string that comes from the document.
    fn for_each_text(&mut self, visit: &mut impl FnMut(&mut String)) {
        self.cluster.iter_mut().for_each(&mut *visit);
        for node in &mut self.nodes {
            visit(&mut node.name);
            let devices = node.ways.iter_mut().flat_map(|way| &mut way.devices);
            devices.flat_map(device_strings).for_each(&mut *visit);
            let endpoints = node
                .weaknesses
                .iter_mut()
                .filter_map(|weakness| weakness.endpoint.as_mut());
            endpoints.filter_map(endpoint_host).for_each(&mut *visit);
        }

        self.idle
            .iter_mut()
            .flat_map(idle_device_strings)
            .for_each(&mut *visit);
        self.split
            .iter_mut()
            .flat_map(split_strings)
            .for_each(visit);
    }
}

fn device_strings(device: &mut Device) -> impl Iterator<Item = &mut String> {
    let names = [&mut device.name]
        .into_iter()
        .chain(&mut device.agent)
        .chain(&mut device.plug)
        .chain(&mut device.action);
    let runners = device.runs_on.iter_mut().chain(&mut device.may_run_on);
    let host = device.endpoint.iter_mut().filter_map(endpoint_host);
    names.chain(runners).chain(host)
}

fn endpoint_host(endpoint: &mut Endpoint) -> Option<&mut String> {
    endpoint.host.as_mut()
}

fn idle_device_strings(device: &mut IdleDevice) -> impl Iterator<Item = &mut String> {
    let names = [&mut device.name, &mut device.agent].into_iter();
    names.chain(device.targets.iter_mut().flatten())
}

fn split_strings(split: &mut Split) -> impl Iterator<Item = &mut String> {
    split.halves.iter_mut().flat_map(|half| &mut half.nodes)
}
