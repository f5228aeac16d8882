//! Collects the text edits of a merge.

use cib_model::cib::{AttributeSet, Edits, ElementSpans, Setting, Status};
use cib_model::cluster::BOOTSTRAP_OPTIONS;
use cib_model::text::Edit;

use super::sections;
use crate::base::Base;
use crate::base::ids::Ids;
use crate::generate::elements;
use crate::plan::{ClusterOption, Device, contains, option_setting};

/// The sets of cluster options in which a merge may change a value. Otherwise it overrides the value in
/// `cib-bootstrap-options`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OptionSets {
    Any,
    /// pcs writes only to the first set.
    First,
}

/// The state of a merge in progress: its edits, reserved ids and new elements.
pub(super) struct Merge<'b, 'c> {
    pub(super) base: &'b Base<'c>,
    pub(super) edits: Edits<'c>,
    pub(super) ids: Ids,
    pub(super) sections: sections::Additions,
}

impl<'b, 'c> Merge<'b, 'c> {
    pub(super) fn new(base: &'b Base<'c>) -> Self {
        Self {
            base,
            edits: Edits::new(base.source, base.cluster.cib),
            ids: base.ids.clone(),
            sections: sections::Additions::default(),
        }
    }

    pub(super) fn merge_device(&mut self, device: &Device) {
        if device.exists {
            self.update_device(device);
            self.remove_obsolete_bans(device);
        } else {
            let primitive = elements::build_primitive(device, &mut self.ids);
            self.sections.resources.push(primitive.to_xml("primitive"));
        }
        for node in &device.bans {
            self.ensure_ban(device, node);
        }
        for node in &device.opt_ins {
            let location = elements::build_opt_in(device, node, &mut self.ids);
            self.sections
                .constraints
                .push(location.to_xml("rsc_location"));
        }
    }

    pub(super) fn merge_options(&mut self, options: &[ClusterOption], sets: OptionSets) {
        let cluster = &self.base.cluster;
        let first = cluster.cib.property_sets().next();
        let is_writable = |setting: &Setting<'_>| {
            sets == OptionSets::Any
                || [first, cluster.bootstrap_options()]
                    .into_iter()
                    .flatten()
                    .any(|set| contains(set, setting.pair))
        };
        let mut missing = Vec::new();
        for option in options {
            match option_setting(cluster, option.name) {
                Some(setting) if is_writable(&setting) && self.decides_alone(&setting) => {
                    self.edits.set(setting.value, &option.value);
                }
                _ => missing.push(option.clone()),
            }
        }

        if let Some(set) = cluster.bootstrap_options() {
            for option in missing {
                self.add_pair(set, BOOTSTRAP_OPTIONS, option.name, &option.value);
            }
        } else if !missing.is_empty() {
            let set = elements::property_set(BOOTSTRAP_OPTIONS, &missing, &mut self.ids);
            self.sections
                .crm_config
                .push(set.to_xml("cluster_property_set"));
        }
    }

    /// Whether an option can be changed where it is set. If a set with a rule has it too, only `cib-bootstrap-options` is sure to win.
    fn decides_alone(&self, setting: &Setting<'_>) -> bool {
        let cluster = &self.base.cluster;
        if cluster
            .bootstrap_options()
            .is_some_and(|set| contains(set, setting.pair))
        {
            return true;
        }
        let sets = || cluster.cib.property_sets();
        let has_option =
            |set: &AttributeSet<'_>| set.pairs.iter().any(|pair| pair.is_named(setting.name));
        // Through a reference, the change could reach other sets too.
        let has_reference = sets()
            .flat_map(|set| &set.pairs)
            .any(|pair| pair.id_ref.is_some());
        !setting.conditional
            && !has_reference
            && sets().any(|set| contains(set, setting.pair))
            && sets().all(|set| set.rules.is_empty() || !has_option(set))
    }

    /// Appends an `nvpair` to an nvset.
    pub(super) fn add_pair(
        &mut self,
        set: &AttributeSet<'_>,
        owner: &str,
        name: &str,
        value: &str,
    ) {
        let pair = elements::build_nvpair(owner, name, value, &mut self.ids);
        self.add(set.place, pair.to_xml("nvpair"));
    }

    pub(super) fn add(&mut self, parent: ElementSpans, element: String) {
        self.edits.append(parent, element);
    }

    /// Sets `num_updates`, and adds a missing status section.
    pub(super) fn raise_version(&mut self, updates: u32) {
        let cib = self.base.cluster.cib;
        let attr = cib.num_updates.as_ref();
        self.edits
            .set_or_add(cib.place, attr, "num_updates", &updates.to_string());
        if cib.status.is_none() {
            self.edits
                .append(cib.place, Status::default().to_xml("status"));
        }
    }

    pub(super) fn finish(self) -> Vec<Edit> {
        self.edits.finish()
    }
}
