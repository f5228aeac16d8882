//! Predicts how a Pacemaker upgrade changes a configuration.

pub(super) mod dropped;
pub(super) mod retired;
pub(crate) mod rolling;

use crate::cib::Parsed;
use crate::facts::{self, Platform, Schema};
use crate::schema::validate;
use crate::value::Version;
use crate::xml::Root;

/// The major schema versions that have a transformation. Minor versions only add syntax.
const MAJORS: [u16; 3] = [2, 3, 4];

/// The upgrade of a cluster to a newer Pacemaker release.
///
/// An upgrade changes the meaning of a configuration in two ways. The new release may no longer read a setting: see
/// [`reaches`](Self::reaches). And a new major schema version has transformations, which the release applies in memory
/// and `cibadmin --upgrade` applies permanently: see [`transforms`](Self::transforms).
///
/// Source: Pacemaker's `xml/README.md` and `lib/common/schemas.c`.
#[derive(Debug, Clone, Copy)]
pub struct Upgrade {
    /// The release that the cluster is upgraded to.
    pub target: Version,
    /// The platform that the cluster is upgraded to, if known.
    pub platform: Option<&'static Platform>,
    /// The document's current schema, or `None` if `validate-with` is missing or unknown.
    pub from: Option<&'static Schema>,
    /// The newest schema that the target release supports.
    pub to: Option<&'static Schema>,
    /// For each of [`MAJORS`], whether its transformation is applied to the document.
    transformed: [bool; MAJORS.len()],
}

impl Upgrade {
    /// Describes the upgrade of this configuration to the `target` release.
    pub fn new(parsed: &Parsed<'_>, target: Version) -> Self {
        let named = parsed.cib.validate_with.as_ref();
        let mut upgrade = Self {
            target,
            platform: None,
            from: named.and_then(|name| facts::schema(name.as_str())),
            to: facts::newest_schema(target),
            transformed: [false; MAJORS.len()],
        };
        upgrade.transformed = MAJORS.map(|major| upgrade.is_transformed(parsed, major));
        upgrade
    }

    /// Sets the platform that ships the target release.
    #[must_use]
    pub fn on(self, platform: Option<&'static Platform>) -> Self {
        Self { platform, ..self }
    }

    /// Returns whether the transformation to a major schema version is applied to the document.
    ///
    /// A document with an unknown schema is never transformed, and one that is already valid under the new schema only
    /// gets a new `validate-with`. A lone section has no schema, and is assumed to use the oldest.
    ///
    /// Source: `update_validation()` in Pacemaker's `lib/common/schemas.c`, and `cibadmin --upgrade` 2.1.5.
    fn is_transformed(&self, parsed: &Parsed<'_>, major: u16) -> bool {
        let first = Version::new(major, 0, 0);
        if self.to.is_none_or(|to| to.version < first) {
            return false;
        }
        if parsed.root != Root::Cib {
            return self.from.is_none_or(|from| from.version < first);
        }
        let schema = facts::schemas().iter().find(|it| it.version == first);
        self.from.is_some_and(|from| from.version < first)
            && schema.is_some_and(|schema| !validate(parsed, schema).is_empty())
    }

    /// Returns whether the target is `release` or later.
    pub fn reaches(self, release: Version) -> bool {
        self.target >= release
    }

    /// Returns whether the upgrade transforms the document to `schema`, which is the first of a major version.
    pub fn transforms(self, schema: Version) -> bool {
        let at = MAJORS.iter().position(|major| *major == schema.major);
        at.is_some_and(|at| self.transformed.get(at) == Some(&true))
    }

    /// Returns whether the document's current schema allows the syntax that `schema` introduced. An unknown schema
    /// allows everything.
    pub fn may_write(self, schema: Version) -> bool {
        self.from.is_none_or(|from| from.version >= schema)
    }
}
