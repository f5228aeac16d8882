//! Updates an existing device in place, and adds its missing settings.

use cib_model::cib::{Attr, AttributeSet, Primitive};
use cib_model::cluster::FenceDevice;
use cib_model::value::{Duration, Scalar, Score};

use super::edits::Merge;
use crate::generate::elements::{self, META, PARAMS, STARTED};
use crate::plan::devices::ban;
use crate::plan::devices::on_fail::{ON_FAIL, RESTART, own_operation};
use crate::plan::{DELAY, Device, Parameter, current_delay, primitive_monitor};

impl<'c> Merge<'_, 'c> {
    /// Updates the planned parameters and the monitor of an existing device. The user's other settings are kept.
    pub(super) fn update_device(&mut self, device: &Device) {
        let Some(own) = self.base.cluster.fence_device(&device.id) else {
            return;
        };

        for parameter in &device.parameters {
            if !self.has_parameter(own, device, parameter) {
                self.set_parameter(own, device, parameter);
            }
        }

        let primitive = own.resource.primitive;
        if device.needs_target_role {
            let sets = &primitive.meta_attributes;
            self.add_to_nvset(
                primitive,
                sets,
                ("meta_attributes", META),
                &device.id,
                STARTED,
            );
        }
        self.update_monitor(primitive, device);
        self.complete_operations(primitive, device);
    }

    /// Describes the settings in which an existing device differs from the plan.
    pub(super) fn missing_settings(&self, device: &Device) -> Vec<String> {
        let cluster = &self.base.cluster;
        let Some(own) = cluster.fence_device(&device.id) else {
            return Vec::new();
        };

        let parameters = device
            .parameters
            .iter()
            .filter(|it| !self.has_parameter(own, device, it));
        let mut lacking: Vec<_> = parameters.map(|it| format!("`{}`", it.name)).collect();
        let monitor = primitive_monitor(own.resource.primitive);
        if !monitor.is_some_and(|operation| {
            same_duration(operation.interval.as_ref(), &device.monitor.interval)
                && same_duration(operation.timeout.as_ref(), &device.monitor.timeout)
        }) {
            lacking.push("the monitor".to_owned());
        }
        let bans = device
            .bans
            .iter()
            .filter(|node| !ban::is_banned(cluster, device, node));
        lacking.extend(bans.map(|node| format!("a ban from `{node}`")));
        let opt_ins = device.opt_ins.iter();
        lacking.extend(opt_ins.map(|node| format!("a location constraint for `{node}`")));
        lacking.extend(device.needs_target_role.then(|| format!("`{}`", STARTED.0)));
        if !device.needs_on_fail.is_empty() {
            lacking.push(format!("`{ON_FAIL}`"));
        }
        lacking
    }

    /// Whether the existing device already has a value equivalent to the planned parameter.
    fn has_parameter(&self, own: &FenceDevice<'c>, device: &Device, parameter: &Parameter) -> bool {
        let cluster = &self.base.cluster;
        let setting = own.parameter(&parameter.name);
        let is_same_text =
            setting.map(|setting| setting.value.as_str()) == parameter.value.as_deref();
        if parameter.name == DELAY && !is_same_text {
            return device.targets.iter().all(|target| {
                let wanted = parameter.base_delay_for_node(&target.node, cluster.version);
                match current_delay(cluster, own, &target.node) {
                    None => setting.is_none() && wanted == Duration::ZERO,
                    current => current == Some(wanted),
                }
            });
        }
        match setting {
            Some(setting) => parameter.is_equivalent_to(setting.value.as_str(), cluster.version),
            None => parameter.value.is_none(),
        }
    }

    fn set_parameter(&mut self, own: &FenceDevice<'c>, device: &Device, parameter: &Parameter) {
        let primitive = own.resource.primitive;
        let setting = own.parameter(&parameter.name);
        let setting =
            setting.filter(|setting| primitive.place.whole.contains(setting.pair.place.whole));
        match (setting, &parameter.value) {
            (Some(setting), Some(value)) => self.edits.set(setting.value, value),
            (Some(setting), None) => self.edits.remove(setting.pair.place),
            (None, Some(value)) => self.add_parameter(primitive, device, &parameter.name, value),
            // Any delay is defined outside the primitive and may be shared, so override it here.
            (None, None) if parameter.name == DELAY => {
                self.add_parameter(primitive, device, DELAY, "0s");
            }
            // The value is in a template. Verification refuses the result if it selects another machine.
            (None, None) => {}
        }
    }

    fn add_parameter(
        &mut self,
        primitive: &'c Primitive<'c>,
        device: &Device,
        name: &str,
        value: &str,
    ) {
        let sets = &primitive.instance_attributes;
        let kind = ("instance_attributes", PARAMS);
        self.add_to_nvset(primitive, sets, kind, &device.id, (name, value));
    }

    /// Adds a pair to the first of the sets that has no rule or reference, or else to a new set with this tag and id
    /// suffix.
    fn add_to_nvset(
        &mut self,
        primitive: &Primitive<'_>,
        sets: &[AttributeSet<'_>],
        (tag, suffix): (&str, &str),
        owner: &str,
        (name, value): (&str, &str),
    ) {
        let plain = sets
            .iter()
            .find(|set| set.rules.is_empty() && set.id_ref.is_none());
        if let Some(set) = plain {
            return self.add_pair(set, owner, name, value);
        }
        let set = elements::build_nvset(owner, suffix, &[(name, value)], &mut self.ids);
        self.add(primitive.place, set.to_xml(tag));
    }

    /// Adds the missing operations, and `on-fail` to the others.
    fn complete_operations(&mut self, primitive: &'c Primitive<'c>, device: &Device) {
        let mut missing = Vec::new();
        for action in elements::planned_actions(device) {
            match own_operation(primitive, action) {
                Some(own) if device.needs_on_fail.contains(action) => {
                    self.edits.add_attribute(own.place, ON_FAIL, RESTART);
                }
                Some(_) => {}
                None => missing
                    .push(elements::build_operation(device, action, &mut self.ids).to_xml("op")),
            }
        }

        if let Some(list) = primitive
            .operations
            .iter()
            .find(|list| list.id_ref.is_none())
        {
            for operation in missing {
                self.add(list.place, operation);
            }
        } else if !missing.is_empty() {
            let lines: Vec<_> = missing
                .iter()
                .map(|xml| xml.trim_end().to_owned())
                .collect();
            self.add(
                primitive.place,
                super::sections::wrap_in_element("operations", &lines),
            );
        }
    }

    fn update_monitor(&mut self, primitive: &'c Primitive<'c>, device: &Device) {
        let Some(own) = primitive_monitor(primitive) else {
            return;
        };

        let monitor = &device.monitor;
        if !same_duration(own.interval.as_ref(), &monitor.interval) {
            let interval = own.interval.as_ref();
            self.edits
                .set_or_add(own.place, interval, "interval", &monitor.interval);
        }
        if !same_duration(own.timeout.as_ref(), &monitor.timeout) {
            let timeout = own.timeout.as_ref();
            self.edits
                .set_or_add(own.place, timeout, "timeout", &monitor.timeout);
        }
    }

    /// Removes cib-gen's own bans that a device no longer needs: a guest has moved away, or the device had one target and
    /// now has several. Such a ban could leave a target without fencing.
    pub(super) fn remove_obsolete_bans(&mut self, device: &Device) {
        for location in self.base.cluster.cib.locations() {
            if ban::is_generated_ban_of(location, &device.id)
                && !device
                    .bans
                    .iter()
                    .any(|node| ban::is_generated_ban(location, device, node))
            {
                self.edits.remove(location.place);
            }
        }
    }

    /// Ensures that the device is banned from a node that it fences.
    pub(super) fn ensure_ban(&mut self, device: &Device, node: &str) {
        let cluster = &self.base.cluster;
        if ban::is_banned(cluster, device, node) {
            return;
        }
        if let Some(own) = ban::constraint_to_reuse(cluster, device, node) {
            if let Some(other) = own
                .node
                .as_ref()
                .filter(|name| !name.as_str().eq_ignore_ascii_case(node))
            {
                return self.edits.set(other, node);
            }
            let ban = Score::MINUS_INFINITY.to_string();
            return self
                .edits
                .set_or_add(own.place, own.score.as_ref(), "score", &ban);
        }
        let ban = elements::build_ban(device, node, &mut self.ids);
        self.sections.constraints.push(ban.to_xml("rsc_location"));
    }
}

fn same_duration<T: Scalar<Value = Duration>>(attr: Option<&Attr<'_, T>>, wanted: &str) -> bool {
    let own = attr.and_then(|attr| attr.get().ok());
    own.is_some() && own == Duration::read(wanted).ok()
}
