//! Builds a specification in code.

use cib_model::Span;

use super::{Encryption, Guest, Hypervisor, Monitor, Policy, Sbd, Spec, split_guest};
use crate::diagnostic::error::Error;

/// Builds any [`Spec`] that a TOML file can describe. The methods are named after its keys.
///
/// ```
/// use cib_gen::{Agent, Encryption, GuestBuilder, Hypervisor, SecondLevel, Spec};
///
/// let mut first = Hypervisor::new("qemu+ssh://root@kvm1/system", Agent::Libvirt, None);
/// first.second_level = Some(SecondLevel::with_agent("fence_ipmilan", [("ip", "kvm1-bmc")]));
/// let second = Hypervisor::new("qemu+ssh://root@kvm2/system", Agent::Libvirt, None);
///
/// let spec = Spec::builder()
///     .hypervisor(first, ["web1:vm-web1"])
///     .hypervisor(second, [GuestBuilder::new("web2").delay("10s")])
///     .no_quorum_policy("freeze")
///     .build(Encryption::Required)?;
/// assert_eq!(spec.guests()[0].domain, "vm-web1");
/// # Ok::<(), cib_gen::Error>(())
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct SpecBuilder {
    /// The values so far, which are not validated yet.
    draft: Spec,
    no_quorum_policy: Option<String>,
}

/// A guest for [`SpecBuilder::hypervisor`]. A string such as `web1` or `web1:vm-web1` converts into one.
#[derive(Debug, Clone)]
#[must_use]
pub struct GuestBuilder {
    name: String,
    delay: Option<String>,
    monitor: Option<Monitor>,
    migrates: bool,
}

impl Spec {
    /// Starts a specification with several hypervisors, or with other settings than the defaults.
    pub fn builder() -> SpecBuilder {
        SpecBuilder {
            draft: Self::empty(),
            no_quorum_policy: None,
        }
    }

    /// Returns a builder with all settings of this specification, for example to add a guest to a [recovered](crate::recover()) one.
    ///
    /// ```
    /// use cib_gen::{Encryption, Spec};
    ///
    /// let spec = Spec::new("qemu+ssh://root@kvm1/system", ["web1", "web2"], Encryption::Required)?;
    /// let kvm1 = spec.hypervisors()[0].clone();
    /// let larger = spec.to_builder().add_guests(kvm1, ["web3"]).build(Encryption::Required)?;
    /// assert_eq!((larger.hypervisors().len(), larger.guests().len()), (1, 3));
    /// # Ok::<(), cib_gen::Error>(())
    /// ```
    pub fn to_builder(&self) -> SpecBuilder {
        SpecBuilder {
            draft: self.clone(),
            no_quorum_policy: self
                .no_quorum_policy
                .as_ref()
                .map(|policy| policy.value.to_owned()),
        }
    }
}

impl SpecBuilder {
    /// Adds a hypervisor with its guests.
    pub fn hypervisor(
        mut self,
        hypervisor: Hypervisor,
        guests: impl IntoIterator<Item = impl Into<GuestBuilder>>,
    ) -> Self {
        let index = self.draft.hypervisors.len();
        self.draft.hypervisors.push(hypervisor);
        self.with_guests(index, guests)
    }

    /// Adds guests to a hypervisor from [`Spec::hypervisors`]. Any other hypervisor is added first.
    pub fn add_guests(
        self,
        hypervisor: Hypervisor,
        guests: impl IntoIterator<Item = impl Into<GuestBuilder>>,
    ) -> Self {
        match self
            .draft
            .hypervisors
            .iter()
            .position(|known| *known == hypervisor)
        {
            Some(index) => self.with_guests(index, guests),
            None => self.hypervisor(hypervisor, guests),
        }
    }

    fn with_guests(
        mut self,
        hypervisor: usize,
        guests: impl IntoIterator<Item = impl Into<GuestBuilder>>,
    ) -> Self {
        let monitor = &self.draft.hypervisors[hypervisor].monitor;
        for guest in guests {
            self.draft
                .guests
                .push(guest.into().build(hypervisor, monitor));
        }
        self
    }

    /// Replaces `external/libvirt` with `fence_virsh` if the distribution of the base lacks it, as a file without
    /// `agent` does.
    pub fn agent_by_platform(mut self) -> Self {
        self.draft.agent_choice.follows_platform = true;
        self
    }

    /// Sets the delay before the survivor of a split is fenced, such as `10s`.
    pub fn delay(mut self, time: impl Into<String>) -> Self {
        self.draft.delay = Some(time.into());
        self
    }

    /// Gives all devices a random delay instead.
    pub fn delay_max(mut self, time: impl Into<String>) -> Self {
        self.draft.delay_max = Some(time.into());
        self
    }

    /// Sets the cluster option `priority-fencing-delay`.
    pub fn priority_fencing_delay(mut self, time: impl Into<String>) -> Self {
        self.draft.priority_delay = Some(time.into());
        self
    }

    /// Sets the cluster option `stonith-timeout`.
    pub fn fencing_timeout(mut self, time: impl Into<String>) -> Self {
        self.draft.fencing_timeout = Some(time.into());
        self
    }

    /// Sets the cluster option `no-quorum-policy`.
    pub fn no_quorum_policy(mut self, policy: impl Into<String>) -> Self {
        self.no_quorum_policy = Some(policy.into());
        self
    }

    /// Adds SBD as the second level.
    pub fn sbd(mut self, sbd: Sbd) -> Self {
        self.draft.sbd = Some(sbd);
        self
    }

    /// Validates the specification.
    ///
    /// # Errors
    ///
    /// Fails like [`Spec::from_toml`] for the same values, but without a location.
    pub fn build(mut self, encryption: Encryption) -> Result<Spec, Error> {
        if let Some(name) = &self.no_quorum_policy {
            let policy = Policy::read(name, Span::NONE).map_err(|problem| problem.in_spec(None))?;
            self.draft.no_quorum_policy = Some(policy);
        }

        // The reader of files has the only complete validation. Its locations mean nothing to the caller.
        let mut spec = Spec::from_toml(&self.draft.to_toml(), encryption)
            .map_err(|error| error.problem.in_spec(None))?;
        for guest in &mut spec.guests {
            guest.span = None;
        }

        for second in spec
            .hypervisors
            .iter_mut()
            .flat_map(|hypervisor| &mut hypervisor.second_level)
        {
            second.span = None;
        }

        spec.no_quorum_policy = self.draft.no_quorum_policy;
        spec.agent_choice = self.draft.agent_choice;
        spec.adopt = self.draft.adopt;
        spec.prune = self.draft.prune;
        Ok(spec)
    }
}

impl GuestBuilder {
    /// Creates a guest from `node` or `node:domain`.
    pub fn new(name: impl Into<String>) -> Self {
        Self {
            name: name.into(),
            delay: None,
            monitor: None,
            migrates: false,
        }
    }

    /// Makes this guest survive a split, by delaying its fencing.
    pub fn delay(mut self, time: impl Into<String>) -> Self {
        self.delay = Some(time.into());
        self
    }

    /// Gives the guest's device another monitor than that of the hypervisor.
    pub fn monitor(mut self, monitor: Monitor) -> Self {
        self.monitor = Some(monitor);
        self
    }

    /// States that the guest may also run on other hypervisors. Add it to each of them.
    pub fn migrating(mut self) -> Self {
        self.migrates = true;
        self
    }

    pub(super) fn build(self, hypervisor: usize, usual_monitor: &Monitor) -> Guest {
        let (node, domain) = split_guest(&self.name);
        Guest {
            node: node.to_owned(),
            domain: domain.unwrap_or(node).to_owned(),
            domain_is_default: domain.is_none(),
            hypervisor,
            monitor: self.monitor.unwrap_or_else(|| usual_monitor.clone()),
            delay: self.delay,
            migrates: self.migrates,
            span: None,
        }
    }
}

impl<S: AsRef<str>> From<S> for GuestBuilder {
    fn from(name: S) -> Self {
        Self::new(name.as_ref())
    }
}
