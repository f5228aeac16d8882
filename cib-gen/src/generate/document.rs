//! Renders a plan as a new, standalone CIB.

use cib_model::Cib;
use cib_model::cib::{
    Attr, Configuration, Constraints, CrmConfig, FencingTopology, Nodes, Resource, Resources,
    Status,
};
use cib_model::cluster::BOOTSTRAP_OPTIONS;

use crate::base::ids::Ids;
use crate::base::release::newest_schema_for_release;
use crate::generate::elements;
use crate::plan::Plan;

/// Renders a complete CIB that contains only the plan.
///
/// Its version is 0.1.0, like that of `cibadmin --empty`, so a configured cluster rejects it, unless `--scope`
/// disables the version check. It omits `crm_feature_set`, which an older Pacemaker would reject, and the nodes: the
/// cluster fills in both. The status is empty.
pub(crate) fn render_standalone_cib(plan: &Plan) -> String {
    let mut ids = Ids::default();
    let mut options = Vec::new();
    for id in plan.element_ids() {
        ids.take(id);
    }

    if !plan.options.is_empty() {
        let id = ids.take(BOOTSTRAP_OPTIONS);
        options.push(elements::property_set(&id, &plan.options, &mut ids));
    }
    let primitives = plan
        .devices
        .iter()
        .map(|device| elements::build_primitive(device, &mut ids));
    let items = primitives.map(Resource::Primitive).collect();
    let locations = plan
        .devices
        .iter()
        .flat_map(|device| device.bans.iter().map(move |node| (device, node)))
        .map(|(device, node)| elements::build_ban(device, node, &mut ids))
        .collect();
    let levels: Vec<_> = plan.levels.iter().map(elements::build_level).collect();
    let topology = (!levels.is_empty()).then(|| FencingTopology {
        levels,
        ..FencingTopology::default()
    });
    let configuration = Configuration {
        crm_config: Some(CrmConfig {
            property_sets: options,
            ..CrmConfig::default()
        }),
        nodes: Some(Nodes::default()),
        resources: Some(Resources {
            items,
            ..Resources::default()
        }),
        constraints: Some(Constraints {
            locations,
            ..Constraints::default()
        }),
        fencing_topology: topology,
        ..Configuration::default()
    };
    let cib = Cib {
        validate_with: Some(Attr::new(newest_schema_for_release(plan.version))),
        admin_epoch: Some(Attr::new("0")),
        epoch: Some(Attr::new("1")),
        num_updates: Some(Attr::new("0")),
        configuration: Some(configuration),
        status: Some(Status::default()),
        ..Cib::default()
    };
    cib.to_xml("cib")
}
