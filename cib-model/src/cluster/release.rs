//! Finds the release of Pacemaker that a document is interpreted for.

use crate::cib::{Cib, Parsed};
use crate::facts;
use crate::value::{Scalar as _, Version};

/// The source from which a release is taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReleaseOrigin {
    /// The user has named the release.
    Option,
    /// The user has named a distribution.
    Platform,
    /// The cluster option `dc-version`.
    DcVersion,
    /// The attribute `crm_feature_set`.
    FeatureSet,
    /// A script has commands that only an old pcs accepts.
    Commands,
    /// Nothing names a release.
    Default,
}

impl ReleaseOrigin {
    /// Returns the name in reports and logs.
    pub fn name(self) -> &'static str {
        match self {
            Self::Option => "option",
            Self::Platform => "platform",
            Self::DcVersion => "dc-version",
            Self::FeatureSet => "crm_feature_set",
            Self::Commands => "commands",
            Self::Default => "default",
        }
    }
}

/// Returns the [`known_release`], or else the one that the commands of a script need.
pub fn release_of(parsed: &Parsed<'_>, named: Option<Version>) -> Option<(Version, ReleaseOrigin)> {
    known_release(&parsed.cib, named)
        .or_else(|| Some((parsed.implied_release?, ReleaseOrigin::Commands)))
}

/// Returns the release that the user has named, or else the one that wrote the document.
pub fn known_release(cib: &Cib<'_>, named: Option<Version>) -> Option<(Version, ReleaseOrigin)> {
    if let Some(release) = named {
        return Some((release, ReleaseOrigin::Option));
    }

    let of_controller = cib
        .property_sets()
        .flat_map(|set| &set.pairs)
        .filter(|pair| pair.is_named("dc-version"))
        .find_map(|pair| Version::read(pair.value.as_ref()?.as_str()).ok());
    if let Some(release) = of_controller {
        return Some((release, ReleaseOrigin::DcVersion));
    }

    let feature_set = cib.crm_feature_set.as_ref()?.get().ok()?;
    Some((
        facts::release_of_feature_set(feature_set)?,
        ReleaseOrigin::FeatureSet,
    ))
}
