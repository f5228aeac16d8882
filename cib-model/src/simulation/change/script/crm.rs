//! Writes definitions for `crm configure load update`, which applies them atomically if it can read all of them.
//!
//! A definition replaces the object with the same id, so it must be complete. Options are merged, and nothing is ever
//! removed. (Tested with crmsh 4.4.1.)

use super::PLAIN_LOCATION;
use crate::simulation::change::definition::crm::definition;
use crate::simulation::change::definition::words::Tool::Crm;
use crate::simulation::change::definition::words::{Result, is_crm_id};
use crate::simulation::change::definition::{clause, wrap};
use crate::simulation::change::{Element, ElementPair};

/// The start of each script.
pub const CRM_HEADER: &str = "# For `crm configure load update FILE`; `-` is stdin\n";

/// Returns the objects that are new or changed between two `configuration` elements, as crm definitions.
pub fn crm_script(configuration: ElementPair<'_>) -> Result<String> {
    let [mut resources, mut locations, mut topology, mut options] = [const { String::new() }; 4];
    for (section, pair) in configuration.changed_objects() {
        match (section, pair.tag(), pair.after) {
            // The children of an existing primitive keep their ids, which may be referenced.
            ("resources", "primitive", Some(after)) => {
                resources += &definition(after, pair.before.is_some())?;
            }
            ("constraints", "rsc_location", Some(after)) => {
                after.allow_only(&PLAIN_LOCATION, &[])?;
                locations += &definition(after, false)?;
            }
            // crmsh treats all levels as one object.
            ("fencing-topology", ..) if !topology.is_empty() => {}
            ("fencing-topology", ..) => {
                let mut sections = configuration.after.into_iter().flat_map(Element::children);
                let levels =
                    sections.find(|it| it.tag() == section && it.children().next().is_some());
                topology = definition(levels.ok_or_else(|| pair.inexpressible())?, false)?;
            }
            ("crm_config", "cluster_property_set", Some(set)) => {
                options += &changed_options(pair, set)?;
            }
            _ => return Err(pair.inexpressible()),
        }
    }
    Ok([CRM_HEADER, &resources, &locations, &topology, &options].concat())
}

fn changed_options(pair: ElementPair<'_>, set: Element<'_>) -> Result<String> {
    set.allow_only(&[], &["nvpair"])?;
    let id = set.id().filter(|id| is_crm_id(id));
    let id = id.ok_or_else(|| set.inexpressible("the id"))?;
    let options = pair
        .changed_children()
        .map(|option| Crm.nvpair(set, option.after.ok_or_else(|| option.inexpressible())?))
        .collect::<Result<_>>()?;
    Ok(wrap(&vec![clause(&format!("property {id}:"), options)]))
}
