//! Reads what agents have recorded about their replication.

use super::Cluster;
use crate::cib::Setting;
use crate::facts::replication::states;

/// Returns the attribute that shows that the replica of a primitive on a node is out of date.
pub fn broken_replication<'c>(cluster: &Cluster<'c>, id: &str, node: &str) -> Option<Setting<'c>> {
    let (primitive, node) = (
        cluster.resolved(cluster.resource(id)?)?,
        cluster.node(node)?,
    );
    let text = |setting: Option<Setting<'c>>| setting.map_or("", |setting| setting.value.as_str());
    for state in states(primitive.agent()?.as_str()) {
        if state
            .unless
            .is_some_and(|name| cluster.parameter(primitive, name).is_some())
        {
            continue;
        }
        let sid = text(cluster.parameter(primitive, "SID")).to_ascii_lowercase();
        let site = text(cluster.recorded_attribute(node, &format!("hana_{sid}_site")));
        let name = state
            .attribute
            .replace("{id}", id)
            .replace("{sid}", &sid)
            .replace("{site}", site);
        let setting = cluster
            .recorded_attribute(node, &name)
            .or_else(|| cluster.private_option(&name));
        if state.broken.contains(&text(setting)) {
            return setting;
        }
    }
    None
}
