//! The vocabulary of Pacemaker: options, meta-attributes, operations, node attributes and status codes.

pub(super) mod meta;
pub(super) mod nodes;
pub(super) mod operations;
pub(super) mod options;
pub(super) mod read_by;
pub(super) mod retired;
pub(super) mod rules;
pub(super) mod status;

/// The newest release that `.ci/full releases` has run with. It may be newer than any that changed a table.
pub const NEWEST_TESTED_RELEASE: crate::value::Version = crate::value::Version::new(3, 0, 3);
