//! Merges the planned fencing levels.

use cib_model::cib::Attr;

use super::edits::Merge;
use crate::generate::elements;
use crate::plan::Level;

impl Merge<'_, '_> {
    /// Adds a level, or updates the index and the devices of one that cib-gen created. Its target never changes.
    pub(super) fn merge_level(&mut self, level: &Level) {
        if !level.exists {
            let element = elements::build_level(level).to_xml("fencing-level");
            return self.sections.fencing_topology.push(element);
        }
        let mut known = self.base.cluster.cib.fencing_levels();
        let own = known.find(|own| own.id.as_ref().map(Attr::as_str) == Some(level.id.as_str()));
        let Some(own) = own else { return };
        // A running fencer would keep the old index too, but the new copy that causes this makes it read all levels
        // again (`update_fencing_topology` in `daemons/fenced/fenced_cib.c`).
        if own.valid_index() != Some(level.index) {
            let index = level.index.to_string();
            self.edits
                .set_or_add(own.place, own.index.as_ref(), "index", &index);
        }
        let devices = own.device_names().map(|(name, _)| name);
        if !devices.eq(level.devices.iter().map(String::as_str)) {
            let devices = level.devices.join(",");
            self.edits
                .set_or_add(own.place, own.devices.as_ref(), "devices", &devices);
        }
    }
}
