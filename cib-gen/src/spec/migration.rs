//! Guests that run on any of several hypervisors.
//!
//! One fencing level asks all these hypervisors, so it succeeds only if the guest runs on none.

use super::{Guest, Spec};
use crate::agent::Agent;
use crate::diagnostic::error::{Error, Problem};

/// The parameters of a device for migrating guests.
pub(crate) const PARAMETERS: [(&str, &str); 3] = [
    // A hypervisor may have no definition of a domain that runs elsewhere.
    ("missing_as_off", "1"),
    // Each hypervisor that has a definition would start its own copy.
    ("pcmk_reboot_action", "off"),
    // Releases before 2.1.5 request `on` anyway, and so does unfencing, which must not stop the guest.
    ("pcmk_on_action", "monitor"),
];

impl Spec {
    pub(crate) fn migrates(&self, node: &str) -> bool {
        self.entries_of(node).any(|guest| guest.migrates)
    }

    /// Rejects a migrating guest that could count as fenced while it runs.
    pub(crate) fn check_migration(&self) -> Result<(), Error> {
        for guest in self.guests.iter().filter(|guest| guest.migrates) {
            if let Some((reason, help)) = self.migration_obstacle(guest) {
                let node = guest.node.clone();
                return Err(Problem::Migration { node, reason, help }.in_spec(guest.span));
            }
        }
        Ok(())
    }

    /// Returns the reason why a migrating guest cannot be fenced on one of its hypervisors, and the help.
    fn migration_obstacle(&self, guest: &Guest) -> Option<(String, &'static str)> {
        let hypervisor = self.hypervisor_of(guest);
        let host = hypervisor.host();
        if hypervisor.agent != Agent::Virsh {
            let reason = format!(
                "`{}` cannot confirm that `{host}` does not have its domain",
                hypervisor.agent.name()
            );
            return Some((
                reason,
                "set `agent = \"fence_virsh\"`, or pass `--agent fence_virsh`",
            ));
        }
        if self
            .entries_of(&guest.node)
            .all(|other| self.hypervisor_of(other).is_same_machine_as(hypervisor))
        {
            let help = "list the guest under `migrating` for every hypervisor that may run it, or under `guests` for just one";
            return Some((format!("only `{host}` lists it"), help));
        }
        if let Some(first) = self.entries_of(&guest.node).next()
            && first.domain != guest.domain
        {
            let reason = format!(
                "its domain is both `{}` and `{}`",
                first.domain, guest.domain
            );
            return Some((reason, "use the same domain for every hypervisor"));
        }
        if hypervisor.second_level.is_some() {
            let reason =
                format!("the `second-level` for `{host}` cannot stop it on another hypervisor");
            return Some((
                reason,
                "remove `second-level`; virtual machines can use `[sbd]` instead",
            ));
        }
        // With the wrong driver, every domain is missing, and so counts as off.
        if hypervisor.may_use_wrong_driver() {
            let reason = format!(
                "`virsh` on `{host}` may use a driver other than `{}`",
                hypervisor.local_uri()
            );
            return Some((
                reason,
                "remove `use_sudo` and `ssh_options`, so that cib-gen can select the driver",
            ));
        }

        let (name, _) = PARAMETERS
            .iter()
            .find(|(name, _)| hypervisor.parameter(name).is_some())?;
        Some((
            format!("`{host}` overrides `{name}`"),
            "remove the parameter: cib-gen sets it",
        ))
    }
}
