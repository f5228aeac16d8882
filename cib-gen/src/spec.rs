//! The specification: the guests, their hypervisors and the fencing settings. A [`Spec`] is always valid.

mod builder;
mod default_agent;
mod file;
mod guest;
pub(crate) mod hypervisor;
mod index;
pub(crate) mod migration;
mod name;
mod quorum;
mod sbd;
pub(crate) mod ssh_options;
pub(crate) mod time;

use std::collections::BTreeMap;

pub use builder::{GuestBuilder, SpecBuilder};
use cib_model::Span;
use cib_model::internal::StableSort as _;
use cib_model::value::{Duration, Scalar as _};
use default_agent::AgentChoice;
pub(crate) use file::wrong_file::DOMAINS;
use foldhash::HashSet;
pub use guest::{Guest, Monitor};
pub use hypervisor::Hypervisor;
pub(crate) use hypervisor::address::ADDRESS;
pub use hypervisor::second_level::SecondLevel;
pub use hypervisor::uri::Encryption;
pub(crate) use hypervisor::uri::same_hypervisor;
use index::GuestIndex;
pub(crate) use name::{check_node, split_node_and_domain as split_guest};
pub(crate) use quorum::{NO_QUORUM_POLICY, Policy};
pub use sbd::Sbd;
pub(crate) use sbd::{SBD_AGENT, SBD_NAME};

use crate::agent::Agent;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;

/// The ids of the fencing levels that the copies of a guest follow, by its node name in lower case.
pub(crate) type LevelOriginals = BTreeMap<String, Vec<String>>;

/// A validated specification of the guests to fence. In a two-node cluster, the first guest survives a split, unless
/// the cluster already has another survivor.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Spec {
    pub(crate) hypervisors: Vec<Hypervisor>,
    pub(crate) guests: Vec<Guest>,
    pub(crate) index: GuestIndex,
    /// The fixed delay, if the specification states one.
    pub(crate) delay: Option<String>,
    pub(crate) cluster_delay: ClusterDelay,
    /// Comes from the base before pruning, which can remove the last copy of a guest.
    pub(crate) level_originals: LevelOriginals,
    pub(crate) no_quorum_policy: Option<Policy>,
    /// The `pcmk_delay_max` for every device, as an alternative to protecting one guest.
    pub(crate) delay_max: Option<String>,
    /// The requested `priority-fencing-delay`.
    pub(crate) priority_delay: Option<String>,
    /// The requested fencing timeout (`stonith-timeout`).
    pub(crate) fencing_timeout: Option<String>,
    pub(crate) sbd: Option<Sbd>,
    pub(crate) agent_choice: AgentChoice,
    pub(crate) notes: Vec<Note>,
    /// Whether a merge may complete devices that cib-gen did not create.
    pub(crate) adopt: bool,
    /// Whether a merge removes stale devices that cib-gen created.
    pub(crate) prune: bool,
    /// Whether the command built it from `--uri` or `--discover`, so that the user has no file to edit.
    pub(crate) is_from_flags: bool,
}

/// The way in which the delays of an existing cluster decide a split. It takes the place of the defaults.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ClusterDelay {
    /// There is no delay, or the same fixed one for both nodes.
    None,
    /// This node survives, because its fencing has this delay.
    Protects { node: String, delay: String },
    /// Either node survives, because of a random delay up to this time.
    Random(String),
}

/// The default delay for fencing the guest that should survive a split.
///
/// In a split, both nodes fence at once, so the first guest must finish fencing the other within this time. The nodes
/// notice the split within two seconds of each other, and `external/libvirt` takes 2 to 5 seconds (destroy, up to 1.9
/// seconds for a container; sleep 2; start). With libvirt 9.0 and Pacemaker 2.1.5, 4 seconds were always enough. 10
/// seconds allow for a slow connection and add little to the recovery time. Only one device may have the delay: equal
/// delays cancel out.
pub const DELAY: &str = "10s";

impl Spec {
    /// Creates a specification for the guests of one hypervisor, each written as `node` or `node:domain`.
    ///
    /// ```
    /// use cib_gen::{Encryption, Spec};
    ///
    /// let spec = Spec::new("lxc+ssh://root@192.168.122.1/", ["a", "b:vm-b"], Encryption::Required)?;
    /// assert_eq!(spec.guests()[1].domain, "vm-b");
    ///
    /// let error = Spec::new("lxc:///", ["a"], Encryption::Required).unwrap_err();
    /// assert!(error.to_string().starts_with("the URI `lxc:///` is local"));
    /// # Ok::<(), cib_gen::Error>(())
    /// ```
    ///
    /// # Errors
    ///
    /// Fails if the URI or a guest name is unusable for fencing; see [`Problem`].
    pub fn new<'g>(
        uri: &str,
        guests: impl IntoIterator<Item = &'g str>,
        encryption: Encryption,
    ) -> Result<Self, Error> {
        let mut spec = Self::on(
            Hypervisor::new(uri, Agent::default(), None),
            guests,
            encryption,
        )?;
        spec.agent_choice.follows_platform = true;
        Ok(spec)
    }

    /// Creates a specification like [`Spec::new`], with a custom agent and layout. [`Spec::builder`] has all settings.
    ///
    /// ```
    /// use cib_gen::{Agent, Encryption, Hypervisor, Layout, Spec};
    ///
    /// let uri = "qemu+ssh://root@h/system?keyfile=/root/.ssh/fence";
    /// let hypervisor = Hypervisor::new(uri, Agent::Virsh, Some(Layout::Hypervisor));
    /// let spec = Spec::on(hypervisor, ["a", "b"], Encryption::Required)?;
    /// assert_eq!(spec.hypervisors()[0].agent, Agent::Virsh);
    /// # Ok::<(), cib_gen::Error>(())
    /// ```
    ///
    /// # Errors
    ///
    /// As for [`Spec::new`].
    pub fn on<'g>(
        hypervisor: Hypervisor,
        guests: impl IntoIterator<Item = &'g str>,
        encryption: Encryption,
    ) -> Result<Self, Error> {
        let mut spec = Self::empty();
        let monitor = hypervisor.monitor.clone();
        let hypervisor = spec.add_hypervisor(hypervisor, encryption, None)?;
        for guest in guests {
            spec.add(GuestBuilder::new(guest).build(hypervisor, &monitor))?;
        }
        spec.finish(None)
    }

    /// Allows a merge to update devices that cib-gen did not create. By default, such a device is used if it needs no
    /// change, and is an error otherwise.
    #[must_use]
    pub fn adopting(mut self) -> Self {
        self.adopt = true;
        self
    }

    /// Allows a merge to remove the devices and bans that cib-gen created and the specification no longer needs.
    ///
    /// Without this, the devices of omitted guests stay. A listed guest always gets exactly the specified fencing, so an
    /// omitted second level or SBD is removed, with a warning. [`Spec::to_builder`] keeps both.
    #[must_use]
    pub fn pruning(mut self) -> Self {
        self.prune = true;
        self
    }

    /// Returns the guests, in the order of the specification. One that migrates has an entry for each hypervisor.
    pub fn guests(&self) -> &[Guest] {
        &self.guests
    }

    /// Returns the hypervisors, in the order of the specification.
    pub fn hypervisors(&self) -> &[Hypervisor] {
        &self.hypervisors
    }

    /// Whether the specification has `delay` or `delay-max`, which replace the delays of the cluster.
    pub(crate) fn states_delay(&self) -> bool {
        self.delay.is_some()
            || self.delay_max.is_some()
            || self.guests.iter().any(|guest| guest.delay.is_some())
    }

    /// Returns the longest fencing delay that any device can get.
    pub(crate) fn longest_delay(&self) -> Duration {
        let own = self
            .guests
            .iter()
            .filter_map(|guest| guest.delay.as_deref());
        let all = own
            .chain([self
                .delay_max
                .as_deref()
                .or(self.delay.as_deref())
                .unwrap_or(DELAY)])
            .filter_map(|delay| Duration::read(delay).ok());
        all.max().unwrap_or(Duration::ZERO)
    }

    /// Returns the hypervisor that runs the guest.
    pub(crate) fn hypervisor_of(&self, guest: &Guest) -> &Hypervisor {
        &self.hypervisors[guest.hypervisor]
    }

    /// Returns the entries of a node: none, one, or one for each hypervisor if it migrates.
    pub(crate) fn entries_of<'s>(
        &'s self,
        node: &str,
    ) -> impl Iterator<Item = &'s Guest> + use<'s> {
        let positions = self.index.positions_of(node).iter();
        positions.map(|position| &self.guests[*position])
    }

    /// Groups the guests by hypervisor, as a specification file does.
    pub(crate) fn sort_guests(&mut self) {
        self.guests
            .stable_sort_by_key(|guest| (guest.hypervisor, guest.migrates));
        self.index.rebuild(&self.guests);
    }

    pub(crate) fn has_guest(&self, node: &str) -> bool {
        self.entries_of(node).next().is_some()
    }

    /// Returns the first entry of each node.
    pub(crate) fn distinct_guests(&self) -> impl Iterator<Item = &Guest> {
        let mut seen = HashSet::default();
        self.guests
            .iter()
            .filter(move |guest| seen.insert(guest.node.to_ascii_lowercase()))
    }

    /// Returns each host with the highest number of guests that it may run, in order of first appearance.
    pub(crate) fn guests_by_host(&self) -> Vec<(&str, usize)> {
        let mut hosts: Vec<(&str, usize)> = Vec::new();
        for neighbours in self
            .guests
            .chunk_by(|one, next| one.hypervisor == next.hypervisor)
        {
            let host = self.hypervisor_of(&neighbours[0]).host();
            match hosts
                .iter_mut()
                .find(|(own, _)| own.eq_ignore_ascii_case(host))
            {
                Some((_, guests)) => *guests += neighbours.len(),
                None => hosts.push((host, neighbours.len())),
            }
        }
        hosts
    }

    pub(crate) fn empty() -> Self {
        Self {
            hypervisors: Vec::new(),
            guests: Vec::new(),
            index: GuestIndex::default(),
            delay: None,
            cluster_delay: ClusterDelay::None,
            level_originals: LevelOriginals::new(),
            no_quorum_policy: None,
            delay_max: None,
            priority_delay: None,
            fencing_timeout: None,
            sbd: None,
            agent_choice: AgentChoice::default(),
            notes: Vec::new(),
            adopt: false,
            prune: false,
            is_from_flags: false,
        }
    }

    /// Validates and adds a hypervisor. Returns its index in [`Spec::hypervisors`].
    pub(crate) fn add_hypervisor(
        &mut self,
        hypervisor: Hypervisor,
        encryption: Encryption,
        span: Option<Span>,
    ) -> Result<usize, Error> {
        let checked = hypervisor::uri::check(&hypervisor.uri, hypervisor.agent, encryption);
        let mut notes = checked.map_err(|problem| problem.in_spec(span))?;
        let checked = hypervisor::validate::check_parameters(&hypervisor)
            .and_then(|told| self.check_distinct(&hypervisor).map(|()| told));
        notes.extend(checked.map_err(|problem| problem.in_spec(span))?);
        self.check_second_level(&hypervisor)?;
        // A machine listed with two drivers has one second level, so skip duplicate notes.
        notes.retain(|note| !self.notes.contains(note));
        self.notes.extend(notes);
        Ok(self.push_hypervisor(hypervisor))
    }

    /// Adds a hypervisor without validating it, and returns its index.
    pub(crate) fn push_hypervisor(&mut self, hypervisor: Hypervisor) -> usize {
        self.index.add_connection(&hypervisor.uri);
        self.hypervisors.push(hypervisor);
        self.hypervisors.len() - 1
    }

    /// Whether the specification requests diskless SBD.
    pub(crate) fn has_watchdog(&self) -> bool {
        matches!(self.sbd, Some(Sbd::Watchdog { .. }))
    }

    /// Copies each second level to all hypervisors on the same machine, because it fences the guests of every driver.
    fn share_second_levels(&mut self) {
        for at in 0..self.hypervisors.len() {
            let own = &self.hypervisors[at];
            let same = self
                .hypervisors
                .iter()
                .find(|other| other.second_level.is_some() && own.is_same_machine_as(other));
            let second = same.and_then(|other| other.second_level.clone());
            self.hypervisors[at].second_level = second;
        }
    }

    /// Checks that a machine has only one second level, and does not share it with another machine.
    fn check_second_level(&self, hypervisor: &Hypervisor) -> Result<(), Error> {
        let Some(own) = &hypervisor.second_level else {
            return Ok(());
        };
        let mut others = self
            .hypervisors
            .iter()
            .filter_map(|other| Some((other, other.second_level.as_ref()?)));
        let wrong = others
            .find(|(other, second)| hypervisor.is_same_machine_as(other) != own.is_same_as(second));
        let Some((other, _)) = wrong else {
            return Ok(());
        };
        let problem = Problem::SecondLevels {
            first: other.host().to_owned(),
            second: hypervisor.host().to_owned(),
        };
        Err(problem.in_spec(own.span))
    }

    /// Rejects SBD for containers, and in combination with a second-level device.
    pub(crate) fn check_sbd(&self, place: Option<Span>) -> Result<(), Error> {
        if self.sbd.is_none() {
            return Ok(());
        }
        for guest in &self.guests {
            let hypervisor = self.hypervisor_of(guest);
            let problem = if hypervisor.runs_containers() {
                Problem::SbdInContainer(guest.node.clone())
            } else if hypervisor.second_level.is_some() {
                Problem::SbdBesideSecondLevel(guest.node.clone())
            } else {
                continue;
            };
            return Err(problem.in_spec(place));
        }
        Ok(())
    }

    pub(crate) fn add(&mut self, guest: Guest) -> Result<(), Error> {
        let checked = name::check_guest(&guest.node, &guest.domain);
        checked.map_err(|problem| problem.in_spec(guest.span))?;
        if let Some(problem) = self.conflict_with(&guest) {
            return Err(problem.in_spec(guest.span));
        }
        if guest.delay.is_some() && self.delay_max.is_some() {
            return Err(Problem::DelayAndRandom.in_spec(guest.span));
        }
        self.push_guest(guest);
        Ok(())
    }

    /// Adds a guest without validating it.
    pub(crate) fn push_guest(&mut self, guest: Guest) {
        self.index.insert(self.guests.len(), &guest);
        self.guests.push(guest);
    }

    /// Returns the conflict of a new guest with an earlier one.
    fn conflict_with(&self, guest: &Guest) -> Option<Problem> {
        if let Some(first) = self.entries_of(&guest.node).next()
            && (!first.migrates || !guest.migrates || self.index.is_placed(guest))
        {
            return Some(Problem::GuestTwice(guest.node.clone()));
        }
        if let Some(owner) = self.index.owner_of_domain(guest) {
            return Some(Problem::DomainTwice {
                domain: guest.domain.clone(),
                uri: self.hypervisor_of(guest).uri.clone(),
                first: self.guests[owner].node.clone(),
                second: guest.node.clone(),
            });
        }

        guest.delay.as_ref()?;
        let first = self.guests.iter().find(|other| other.delay.is_some())?;
        (!first.node.eq_ignore_ascii_case(&guest.node)).then(|| Problem::DelayTwice {
            first: first.node.clone(),
            second: guest.node.clone(),
        })
    }

    pub(crate) fn finish(mut self, span: Option<Span>) -> Result<Self, Error> {
        if self.guests.is_empty() {
            return Err(Problem::NoGuests.in_spec(span));
        }
        self.share_second_levels();
        self.check_migration()?;
        self.note_local_transports();
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problem(uri: &str, guests: &[&str]) -> Problem {
        Spec::new(uri, guests.iter().copied(), Encryption::Required)
            .unwrap_err()
            .problem
    }

    #[test]
    fn rejects_duplicate_guest_ignoring_case() {
        assert_eq!(
            problem("lxc+ssh://h/", &["a", "A:x"]),
            Problem::GuestTwice("A".to_owned())
        );
        assert!(matches!(
            problem("lxc+ssh://h/", &["a:x", "b:x"]),
            Problem::DomainTwice { .. }
        ));
    }

    #[test]
    fn rejects_duplicate_domain_across_equivalent_uris() {
        let both = |first: &str, second: &str| {
            let hypervisor = |uri: &str, node: &str| {
                format!("[[hypervisor]]\nuri = \"{uri}\"\nguests = [\"{node}:x\"]\n")
            };
            let text = hypervisor(first, "a") + &hypervisor(second, "b");
            let spec = Spec::from_toml(&text, Encryption::Required);
            spec.map_err(|error| matches!(error.problem, Problem::DomainTwice { .. }))
        };
        for uri in ["lxc+ssh://H", "lxc+tls://h/", "lxc+ssh://u@h/?no_tty=1"] {
            assert!(both("lxc+ssh://h/", uri).unwrap_err(), "{uri}");
        }
        for uri in ["lxc+ssh://h2/", "qemu+ssh://h/system"] {
            assert!(both("lxc+ssh://h/", uri).is_ok(), "{uri}");
        }
        assert!(both("qemu+ssh://h:1/system", "qemu+ssh://h:2/system").is_ok());
    }

    #[test]
    fn rejects_spec_without_guests() {
        assert_eq!(problem("lxc+ssh://h/", &[]), Problem::NoGuests);
        let place = |text: &str| {
            let error = Spec::from_toml(text, Encryption::Required).unwrap_err();
            assert_eq!(error.problem, Problem::NoGuests);
            text[error.place.unwrap().span.range()].to_owned()
        };
        assert_eq!(place(""), "");
        let empty = "[[hypervisor]]\nuri = \"lxc+ssh://h/\"\nguests = []\n";
        assert_eq!(place(empty), "[]");
    }
}
