//! The differences between the schedulers of Pacemaker's releases.

use crate::value::Version;

/// A change in how Pacemaker places resources.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Change {
    /// `influence` and `critical` can keep a dependent from moving its running primary.
    Influence,
    /// A negative `resource-stickiness` has no effect.
    IgnoreNegativeStickiness,
    /// Inherited colocations are sorted into those of a member or instance. Before, a group's came last, and a clone's
    /// were reversed.
    SortInheritedColocations,
    /// A primary sees the dependents of a group only through the group's last member.
    GroupDependentsThroughLastMember,
    /// Clone instances are ordered by number rather than alphabetically, and a negative colocation score sorts last.
    NumericInstanceOrder,
    /// Mandatory colocations are applied before optional ones.
    MandatoryColocationsFirst,
    /// Along a chain of colocations, each optional one reduces the propagated scores further.
    MultiplyFactors,
    /// Members and instances have the colocations of their parent before it is assigned. Instances have all of them,
    /// and the first and last member of a group also have those of the other members.
    StaticInheritance,
    /// A primary makes room for an anti-colocated dependent that has only one node left.
    YieldToDependent,
    /// A negative colocation applies if its roles match, rather than if they differ.
    MatchNegativeRoles,
    /// An instance keeps its node if other instances can take the better ones.
    KeepInstances,
    /// Colocations apply to the roles of a bundle's primitive.
    BundleRoles,
    /// A replica that keeps its attributes on the host has the promotion score of its next host, not of its current one.
    ScoreOfAssignedHost,
    /// A colocation of the promoted role counts once, also for a cloned group or if the primary is stopped.
    CountPromotionColocationOnce,
    /// A later group member passes the locations of its group on to its primaries.
    PropagateGroupLocations,
    /// A colocation of two promoted roles respects `node-attribute`.
    PromotedByAttribute,
}

/// Each change, with the first release that may have it and the first that certainly does. The two differ where a
/// release has only a part of the change. The comments name the commits in Pacemaker's repository.
#[rustfmt::skip]
const CHANGES: [(Change, Version, Version); 16] = [
    (Change::Influence,                        v(2, 1, 0), v(2, 1, 0)), // 7ae21be9c9
    (Change::IgnoreNegativeStickiness,         v(2, 1, 3), v(2, 1, 3)), // bf8f66dbba
    (Change::SortInheritedColocations,         v(2, 1, 5), v(2, 1, 5)), // 018dc240fe
    (Change::GroupDependentsThroughLastMember, v(2, 1, 5), v(2, 1, 5)), // 60343e7cc7
    (Change::NumericInstanceOrder,             v(2, 1, 5), v(2, 1, 5)), // 4a59702123, a0feb2e25d
    (Change::MandatoryColocationsFirst,        v(2, 1, 6), v(2, 1, 6)), // 0eae7d53b4
    (Change::MultiplyFactors,                  v(2, 1, 6), v(2, 1, 6)), // f3feb5b274
    (Change::StaticInheritance,                v(2, 1, 6), v(2, 1, 7)), // 5337009184, a944a2a32b; ca6f2b7a29
    (Change::YieldToDependent,                 v(2, 1, 7), v(2, 1, 7)), // d712190228
    (Change::MatchNegativeRoles,               v(2, 1, 7), v(2, 1, 7)), // 1560e47524
    (Change::KeepInstances,                    v(2, 1, 7), v(2, 1, 7)), // 512556ebd8
    (Change::BundleRoles,                      v(2, 1, 7), v(2, 1, 7)), // d774d070fa, d7649873a3
    (Change::ScoreOfAssignedHost,              v(2, 1, 7), v(2, 1, 7)), // 870e74dbfb
    (Change::CountPromotionColocationOnce,     v(2, 1, 8), v(2, 1, 8)), // 456c46ba74, e1d0562875
    (Change::PropagateGroupLocations,          v(2, 1, 8), v(2, 1, 8)), // cf7cb041f8
    (Change::PromotedByAttribute,              v(3, 0, 2), v(3, 0, 2)), // b5c2ab8736
];

const fn v(major: u16, minor: u16, patch: u16) -> Version {
    Version::new(major, minor, patch)
}

/// The set of changes that a scheduler has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Behavior(u32);

impl Behavior {
    pub(super) fn has(self, change: Change) -> bool {
        self.0 & 1 << change as u32 != 0
    }
}

/// The behavior of one Pacemaker release.
#[derive(Debug, Clone, Copy)]
pub(super) struct Release {
    pub(super) version: Version,
    /// The changes that the release may have.
    pub(super) behavior: Behavior,
    /// The changes that it certainly has, if these are fewer. A result is known only if both behaviors give it.
    pub(super) alternative: Option<Behavior>,
}

impl Release {
    pub(super) fn new(version: Version) -> Self {
        let mut possible = 0;
        let mut certain = 0;
        for (change, first_possible, first_certain) in CHANGES {
            possible |= u32::from(version >= first_possible) << change as u32;
            certain |= u32::from(version >= first_certain) << change as u32;
        }
        Self {
            version,
            behavior: Behavior(possible),
            alternative: (certain != possible).then_some(Behavior(certain)),
        }
    }
}
