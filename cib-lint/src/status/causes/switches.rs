//! The causes that apply on every node: `target-role`, maintenance, quorum, tickets and the limits of clones.

use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, ResolvedPrimitive};
use cib_model::internal::{Management, ManagementSwitch, is_held_by_other_site, management};
use cib_model::text::quote_value;
use cib_model::value::{Boolean, Role, Scalar as _};

use super::setting_key;
use super::{Explanation, Investigator, Subject};
use crate::status::Cause;
use crate::status::remedy::Remedy;
use crate::status::snapshot::Service;
use crate::status::wording::{names, source};

impl<'v> Investigator<'_, 'v> {
    /// Returns a setting as a source, such as " (`target-role`, line 12)", and its line.
    fn setting_source(&self, setting: Setting<'_>) -> (String, Option<u32>) {
        let line = self.snapshot.line(setting.value.span());
        (source(&quote_value(setting.name), line), line)
    }

    /// Explains a service that an administrator has stopped.
    pub(in crate::status) fn disabled(&self, service: &Service<'v>) -> Option<Explanation<'v>> {
        if let Some(option) = self.snapshot.cluster.switched_on("stop-all-resources") {
            let remedy = self.remedies.switch_off(option, "to start them, run");
            let mut explanation = self.intended("all resources are disabled", option, remedy);
            "the cluster option `stop-all-resources` is set".clone_into(&mut explanation.summary);
            return Some(explanation);
        }
        let setting = self.target_role(service, Role::Stopped)?;
        let remedy = self
            .remedies
            .revert_meta(service, setting, "to start it, run");
        // Without a holder, the value comes from the resource defaults.
        let holder = self.snapshot.holder_of(service, setting);
        let id = holder.map_or(service.id(), ClusterResource::id);
        Some(Explanation {
            summary: format!("{} is disabled", quote_value(id)),
            disabled: Some(id),
            ..self.intended("it is disabled", setting, remedy)
        })
    }

    /// Returns the `target-role` of a service if it is `role`.
    pub(super) fn target_role(&self, service: &Service<'v>, role: Role) -> Option<Setting<'v>> {
        let setting = self
            .snapshot
            .cluster
            .certain_meta(service.resource, "target-role")?;
        (Role::read(setting.value.as_str()) == Ok(role)).then_some(setting)
    }

    pub(super) fn intended(
        &self,
        words: &str,
        setting: Setting<'_>,
        remedy: Remedy,
    ) -> Explanation<'v> {
        let (source, line) = self.setting_source(setting);
        let explanation = Explanation::new(Cause::TargetRole, words, format!("{words}{source}"));
        Explanation {
            is_intended: true,
            // A minified CIB has all settings on one line.
            shared: Some(setting_key(setting)),
            line,
            ..explanation.with_remedy(remedy)
        }
    }

    /// Explains a service that Pacemaker leaves alone. `is_needed` is true if it should be started or promoted.
    pub(in crate::status) fn unmanaged(
        &self,
        service: &Service<'v>,
        is_needed: bool,
    ) -> Option<Explanation<'v>> {
        let cluster = self.snapshot.cluster;
        let id = quote_value(service.id());
        // The cluster or node that is in maintenance mode, unless the service itself is unmanaged.
        let (scope, setting, remedy) = match management(cluster, service.resource) {
            Management::Unmanaged(ManagementSwitch::MaintenanceMode, option) => {
                let scope = Some("the cluster".to_owned());
                (scope, option, self.remedies.end_maintenance_mode(option))
            }
            Management::Unmanaged(_, setting) => {
                (None, setting, self.remedies.manage(service, setting))
            }
            Management::Managed | Management::Unknown => {
                let (node, setting) = self.node_in_maintenance(service)?;
                let remedy = self.remedies.end_node_maintenance(node, setting);
                (Some(quote_value(node)), setting, remedy)
            }
        };
        let (source, line) = self.setting_source(setting);
        let consequence = if is_needed {
            "Pacemaker leaves it as it is"
        } else {
            "Pacemaker would not recover it"
        };
        let cause = |subject: &str| match &scope {
            Some(scope) => format!("{scope} is in maintenance mode"),
            None => format!("{subject} is unmanaged"),
        };
        let summary = cause(&id);
        let message = format!("{}{source}, so {consequence}", cause("it"));
        Some(Explanation {
            shared: Some(setting_key(setting)),
            line,
            ..Explanation::new(Cause::Maintenance, summary, message).with_remedy(remedy)
        })
    }

    /// Returns a node that runs a service or its container, with the attribute that puts the node in maintenance mode.
    fn node_in_maintenance(&self, service: &Service<'v>) -> Option<(&'v str, Setting<'v>)> {
        let cluster = self.snapshot.cluster;
        let mut instances = service.instances.iter().chain(service.containers());
        instances.find_map(|instance| {
            let setting =
                cluster.recorded_attribute(cluster.node(instance.node)?, "maintenance")?;
            let is_on = Boolean::read(setting.value.as_str()) == Ok(true);
            (is_on && !setting.conditional).then_some((instance.node, setting))
        })
    }

    pub(super) fn without_quorum(&self, service: &Service<'v>) -> Option<Explanation<'v>> {
        let requires = self
            .snapshot
            .cluster
            .certain_meta(service.resource, "requires");
        let is_exempt = requires.is_some_and(|it| it.value.as_str() == "nothing");
        (self.snapshot.lacks_quorum() && !is_exempt).then(|| {
            let message = match &self.snapshot.unreachable_nodes()[..] {
                [] => "it needs quorum".to_owned(),
                others => format!("it needs quorum, and may be running on {}", names(others)),
            };
            Explanation::new(Cause::Quorum, "the cluster has no quorum", message)
                .caused_by(Subject::Cluster)
        })
    }

    pub(super) fn without_fence_device(&self) -> Option<Explanation<'v>> {
        self.snapshot.cluster.lacks_fencing().then(|| {
            let summary = "there is no fence device";
            let message =
                "Pacemaker starts nothing: fencing is enabled, but there is no fence device";
            Explanation::new(Cause::NoFenceDevice, summary, message)
                .with_remedy(Remedy::advice("add a fence device for each node"))
                .into_shared(None)
        })
    }

    pub(super) fn missing_ticket(
        &self,
        service: &Service<'v>,
        is_for_promotion: bool,
    ) -> Option<Explanation<'v>> {
        let missing = self.tickets.iter().find(|missing| {
            let mut ancestry = self.snapshot.ancestry(service.resource);
            (is_for_promotion || !missing.is_for_promotion)
                && ancestry.any(|it| it.is(missing.resource))
        })?;
        let ticket = quote_value(missing.ticket);
        let is_passive = self.is_passive_site_for(missing.ticket);
        let (state, remedy) = match (is_passive, missing.is_in_standby) {
            (true, _) => ("is granted to another site", None),
            (false, true) => ("is in standby", Some(self.remedies.grant(missing))),
            (false, false) => ("is not granted", Some(self.remedies.grant(missing))),
        };
        let line = self.snapshot.line(missing.constraint.place.tag);
        let id = missing.constraint.id();
        let source = source(&format!("constraint {}", quote_value(id)), line);
        let summary = format!("the ticket {ticket} {state}");
        let message = format!("it needs the ticket {ticket}, which {state}{source}");
        Some(Explanation {
            shared: Some(summary.clone()),
            line,
            is_intended: is_passive,
            ..Explanation::new(Cause::Ticket, summary, message).with_remedy(remedy)
        })
    }

    /// Returns whether another site has a ticket. Only while booth runs is its record of the ticket current.
    fn is_passive_site_for(&self, ticket: &str) -> bool {
        let snapshot = self.snapshot;
        let runs_booth = |service: &Service<'v>| {
            let agent = service.primitive.and_then(ResolvedPrimitive::agent);
            agent.is_some_and(|agent| agent.as_str() == "booth-site") && snapshot.runs(service)
        };
        is_held_by_other_site(snapshot.cluster, ticket, snapshot.now)
            && snapshot.services.iter().any(runs_booth)
    }

    /// Explains a service whose clone may have no instances.
    pub(super) fn without_instances(&self, service: &Service<'v>) -> Option<Explanation<'v>> {
        self.zero_limit(service, &["clone-max", "clone-node-max"])
    }

    /// Explains the state of a service, or of one that depends on it, by a limit of its clone that is 0.
    pub(super) fn zero_limit(
        &self,
        service: &Service<'v>,
        names: &[&str],
    ) -> Option<Explanation<'v>> {
        let cluster = self.snapshot.cluster;
        let clone = cluster.outermost(service.resource);
        let mut limits = names
            .iter()
            .filter_map(|name| cluster.clone_number(&clone, name));
        let (_, setting) = limits.find(|(limit, _)| clone.is_clone() && *limit == 0)?;
        let name = quote_value(setting.name);
        let id = quote_value(clone.id());
        let line = self.snapshot.line(setting.value.span());
        let summary = format!("{name} of {id} is 0");
        let remedy = Remedy::advice(format!("raise or remove {name}"));
        let explanation = Explanation::new(Cause::Constraint, &summary, &summary);
        Some(explanation.with_remedy(remedy).into_shared(line))
    }
}
