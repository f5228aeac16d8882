//! The report without secrets: whoever mixes up two parameters has a URI with a password among the names.

use std::collections::HashMap;

use cib_model::secrets::Secrets;

use crate::fencing::{Device, Endpoint, FencingReport, IdleDevice, Split};

impl FencingReport {
    pub(in crate::fencing) fn hide(&mut self, secrets: &Secrets<'_>) {
        if secrets.is_empty() {
            return;
        }
        // Every device names the same nodes: each text with what is shown in its place, if that is another.
        let mut known: HashMap<String, Option<String>> = HashMap::new();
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
        // In the same order whatever the document is.
        hidden.sort_unstable();
        // These are sentences, in which only the names are from the document.
        let weaknesses = self.nodes.iter_mut().flat_map(|node| &mut node.weaknesses);
        for weakness in weaknesses {
            for (written, shown) in &hidden {
                weakness.text = weakness.text.replace(written, shown);
            }
        }
    }

    /// Shows all that is from the document.
    fn for_each_text(&mut self, see: &mut impl FnMut(&mut String)) {
        self.cluster.iter_mut().for_each(&mut *see);
        for node in &mut self.nodes {
            see(&mut node.name);
            let devices = node.ways.iter_mut().flat_map(|way| &mut way.devices);
            devices.flat_map(of_device).for_each(&mut *see);
            let endpoints = node.weaknesses.iter_mut();
            let endpoints = endpoints.filter_map(|weakness| weakness.endpoint.as_mut());
            endpoints.filter_map(of_endpoint).for_each(&mut *see);
        }
        self.idle.iter_mut().flat_map(of_idle).for_each(&mut *see);
        self.split.iter_mut().flat_map(of_split).for_each(see);
    }
}

fn of_device(device: &mut Device) -> impl Iterator<Item = &mut String> {
    let names = [&mut device.name].into_iter().chain(&mut device.agent);
    let names = names.chain(&mut device.plug).chain(&mut device.action);
    let runners = device.runs_on.iter_mut().chain(&mut device.may_run_on);
    let host = device.endpoint.iter_mut().filter_map(of_endpoint);
    names.chain(runners).chain(host)
}

fn of_endpoint(endpoint: &mut Endpoint) -> Option<&mut String> {
    endpoint.host.as_mut()
}

fn of_idle(device: &mut IdleDevice) -> impl Iterator<Item = &mut String> {
    let names = [&mut device.name, &mut device.agent].into_iter();
    names.chain(device.targets.iter_mut().flatten())
}

fn of_split(split: &mut Split) -> impl Iterator<Item = &mut String> {
    split.halves.iter_mut().flat_map(|half| &mut half.nodes)
}
