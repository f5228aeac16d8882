//! Resolves fencing levels, under the attribute names of the XML.

use super::constraints::new_object;
use super::{Object, Origin};
use crate::cluster::Cluster;

pub(super) fn resolve<'c>(cluster: &'c Cluster<'c>) -> Vec<Object<'c>> {
    let mut objects = Vec::new();
    for level in cluster.cib.fencing_levels() {
        let mut object = new_object("level", level.id.as_ref(), level.place);
        let values = &mut object.definition;
        values.add_attribute("index", level.index.as_ref(), Origin::Own);
        values.add_attribute("devices", level.devices.as_ref(), Origin::Own);
        values.add_attribute("target", level.target.as_ref(), Origin::Own);
        values.add_attribute("target-pattern", level.target_pattern.as_ref(), Origin::Own);
        values.add_attribute(
            "target-attribute",
            level.target_attribute.as_ref(),
            Origin::Own,
        );
        values.add_attribute("target-value", level.target_value.as_ref(), Origin::Own);
        objects.push(object);
    }
    objects
}
