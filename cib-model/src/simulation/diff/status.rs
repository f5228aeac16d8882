//! Applies the changes that a script makes to transient attributes and tickets.

use crate::cib::{Cib, Status};

/// Updates a CIB with the status of a step.
///
/// A transient attribute is written as a permanent one, so that this works without a status section too.
pub(super) fn update<'a>(cib: &mut Cib<'a>, changes: &Status<'a>) {
    for changed in &changes.node_states {
        let sets = changed.transient_attributes.iter();
        for set in sets.flat_map(|it| &it.instance_attributes) {
            let Some(new) = set.pairs.first() else {
                continue;
            };

            let states = cib
                .status
                .iter_mut()
                .flat_map(|it| &mut it.node_states)
                .filter(|it| it.uname == changed.uname);

            for known in states
                .flat_map(|it| &mut it.transient_attributes)
                .flat_map(|it| &mut it.instance_attributes)
            {
                known.pairs.retain(|it| it.name != new.name);
            }

            let nodes = cib
                .configuration
                .iter_mut()
                .flat_map(|it| &mut it.nodes)
                .flat_map(|it| &mut it.nodes);

            for node in nodes.filter(|it| it.uname == changed.uname && new.value.is_some()) {
                for known in &mut node.instance_attributes {
                    known.pairs.retain(|it| it.name != new.name);
                }
                node.instance_attributes.push(set.clone());
            }
        }
    }

    for new in changes.tickets.iter().flat_map(|it| &it.states) {
        let states = &mut cib
            .status
            .get_or_insert_default()
            .tickets
            .get_or_insert_default()
            .states;
        match states.iter_mut().find(|it| it.id == new.id) {
            Some(known) => {
                known.granted = new.granted.clone().or(known.granted.take());
                known.standby = new.standby.clone().or(known.standby.take());
            }
            None => states.push(new.clone()),
        }
    }
}
