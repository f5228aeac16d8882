//! The stable ids by which a program tells refusals apart. A refusal that can also be a warning has the same id.

use super::{Error, Problem};
use crate::diagnostic::note::hazard_id;

impl Error {
    /// Returns the stable ids of the refusal, such as `gen/adopt-required`, as the command prints them. There is exactly
    /// one, except that a harmful change has one for each kind of harm, the worst first.
    ///
    /// ```
    /// use cib_gen::{Encryption, Spec};
    ///
    /// let error = Spec::from_toml("[[hypervisor]", Encryption::Required).unwrap_err();
    /// assert_eq!(error.ids(), ["gen/invalid-specification"]);
    /// ```
    pub fn ids(&self) -> Vec<String> {
        self.problem.ids()
    }
}

impl Problem {
    /// Returns the stable ids of the problem; see [`Error::ids`].
    pub fn ids(&self) -> Vec<String> {
        let id = match self {
            Self::Harmful(hazards) => {
                let mut ids = Vec::new();
                for id in hazards.iter().map(hazard_id) {
                    if !ids.contains(&id) {
                        ids.push(id);
                    }
                }
                return ids;
            }
            Self::LintError { rule, .. } => rule,
            Self::ActionPending { .. } => "gen/action-pending",
            Self::StillOnline(_) => "gen/node-still-online",
            Self::DoubtfulTarget { .. } => "gen/doubtful-target",
            Self::WrongMachine { .. } => "gen/wrong-machine",
            Self::Unfenceable { .. } | Self::NobodyMayRun { .. } => "gen/fencing-broken",
            Self::NoWatchdog => "gen/start-sbd-first",

            Self::Toml(_)
            | Self::NoGuests
            | Self::Uri { .. }
            | Self::Name { .. }
            | Self::GuestTwice(_)
            | Self::DomainTwice { .. }
            | Self::Time { .. }
            | Self::Policy { .. }
            | Self::DelayTwice { .. }
            | Self::DelayAndRandom
            | Self::SecondLevelAgent { .. }
            | Self::Parameter { .. }
            | Self::Connection { .. }
            | Self::ParameterMissing { .. }
            | Self::Plug(_)
            | Self::SecondLevels { .. }
            | Self::NoLogin { .. }
            | Self::HypervisorTwice(_)
            | Self::SameDaemon { .. }
            | Self::NobodyOutside { .. }
            | Self::Sbd(_)
            | Self::Disk(_)
            | Self::SbdInContainer(_)
            | Self::SbdBesideSecondLevel(_)
            | Self::FencingTimeout { .. }
            | Self::MonitorOfGuest { .. }
            | Self::HypervisorIsNode { .. }
            | Self::GuestNode(_)
            | Self::Migration { .. }
            | Self::NoPasswordToKeep { .. }
            | Self::ReversedGuest { .. } => "gen/invalid-specification",
            Self::Xml(_)
            | Self::NotWhole(_)
            | Self::Namespace
            | Self::SectionTwice(_)
            | Self::Masked
            | Self::Unread { .. }
            | Self::Invalid { .. }
            | Self::Text
            | Self::Version { .. } => "gen/invalid-base",
            Self::Corosync(_) => "gen/invalid-corosync-conf",
            Self::Inventory(_) => "gen/invalid-domains",
            Self::OtherFile { .. } | Self::NotCorosync => "gen/wrong-file",

            Self::NoSuchNode { .. } | Self::NotInNodelist { .. } => "gen/unknown-node",
            Self::DomainMissing { .. } => "gen/domain-missing",
            Self::Foreign { adoptable, .. } if !adoptable.is_empty() => "gen/adopt-required",
            Self::Foreign { .. }
            | Self::OtherLayout { .. }
            | Self::StillNamed { .. }
            | Self::LevelForMany { .. }
            | Self::NoLevelLeft { .. }
            | Self::ConditionalOptions(_)
            | Self::Overridden(_)
            | Self::OptionOverridden { .. } => "gen/conflict-with-base",
            Self::DelayOfShared { .. } => "gen/delay-not-supported",
            Self::PolicyTooNew { .. } | Self::NoSuchOption { .. } | Self::NoDefaultAgent { .. } => {
                "gen/not-supported"
            }

            Self::NoDevices | Self::NotSaid { .. } => "gen/not-in-specification",
            Self::NoWords { .. } | Self::Encoding { .. } | Self::AmbiguousCharacter => {
                "gen/format-unsuitable"
            }
        };
        vec![id.to_owned()]
    }
}
