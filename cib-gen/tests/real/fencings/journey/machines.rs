//! Compares the machines that a CIB stops with those that the nodes really run in. It uses no code of the product.

use std::collections::HashMap;

use super::tutorial::Tutorial;

impl Tutorial {
    /// Returns each `node:domain` of a CIB whose domain is not the one of that node.
    pub(super) fn wrong_machines(&self, cib: &str) -> Vec<String> {
        let mut wrong = Vec::new();
        for device in cib
            .split("<primitive")
            .filter(|text| text.contains("class=\"stonith\""))
        {
            let parameters = parameters(device);
            for (node, own) in &self.nodes {
                match stopped_domain(&parameters, node) {
                    Some(domain) if domain != *own => wrong.push(format!("{node}:{domain}")),
                    _ => {}
                }
            }
        }
        wrong
    }
}

fn parameters(device: &str) -> HashMap<&str, &str> {
    let pairs = device.split("<nvpair").skip(1);
    pairs
        .map(|pair| (attribute(pair, "name"), attribute(pair, "value")))
        .collect()
}

fn attribute<'t>(tag: &'t str, name: &str) -> &'t str {
    let (_, rest) = tag.split_once(&format!(" {name}=\"")).unwrap();
    rest.split('"').next().unwrap()
}

/// Returns the domain that a device stops for a node, if it has that target.
fn stopped_domain<'t>(parameters: &HashMap<&str, &'t str>, node: &str) -> Option<&'t str> {
    let look_up = |parameter| {
        let mut entries = parameters.get(parameter)?.split([' ', ',', ';']);
        let entry = entries.find(|entry| entry.split(':').next() == Some(node))?;
        entry.rsplit(':').next()
    };
    // `external/libvirt` reads only its own list.
    if parameters.contains_key("hostlist") {
        return look_up("hostlist");
    }
    let listed = look_up("pcmk_host_map").or_else(|| look_up("pcmk_host_list"))?;
    Some(parameters.get("port").copied().unwrap_or(listed))
}
