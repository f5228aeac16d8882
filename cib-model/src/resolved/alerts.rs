//! Resolves alerts and their recipients.

use super::constraints::new_object;
use super::{Object, Origin};
use crate::cluster::Cluster;
use crate::cluster::rules::evaluate::Subject;

pub(super) fn resolve<'c>(cluster: &'c Cluster<'c>) -> Vec<Object<'c>> {
    let mut objects = Vec::new();
    for alert in cluster.cib.alerts() {
        let mut object = new_object("alert", alert.id.as_ref(), alert.place);
        object
            .definition
            .add_attribute("path", alert.path.as_ref(), Origin::Own);

        for (values, sets) in [
            (&mut object.params, &alert.instance_attributes),
            (&mut object.meta, &alert.meta_attributes),
        ] {
            values.add_sets(
                cluster,
                sets.iter().collect(),
                Origin::Own,
                Subject::Resource(None),
            );
        }

        for recipient in &alert.recipients {
            let mut part = new_object("recipient", recipient.id.as_ref(), recipient.place);
            part.definition
                .add_attribute("recipient", recipient.value.as_ref(), Origin::Own);
            object.parts.push(part);
        }
        objects.push(object);
    }
    objects
}
