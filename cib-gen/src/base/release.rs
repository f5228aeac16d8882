//! The release that new documents are written for, and the schema that they name.

use cib_model::{Version, facts};

/// The newest schema that a new document names on its own account.
///
/// Every release from 2.1.5 on reads it, so also those of the distributions that are in use.
const SCHEMA: &str = "pacemaker-3.9";

/// The release that is written for when nobody says, and no base does: the first that has [`SCHEMA`].
pub(crate) fn release_of_new_documents() -> Version {
    let schema = facts::schemas()
        .iter()
        .find(|schema| schema.validate_with == SCHEMA);
    schema.map_or_else(facts::newest_release, |schema| schema.release)
}

/// The newest schema that the release knows, but none newer than [`SCHEMA`].
pub(crate) fn schema_for(version: Version) -> &'static str {
    let most = release_of_new_documents();
    let known = facts::schemas().iter();
    let mut known = known.filter(|schema| schema.release <= version && schema.release <= most);
    // Several releases brought two schemas at once; the table has the oldest first.
    known
        .next_back()
        .map_or(SCHEMA, |schema| schema.validate_with)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_gets_the_newest_schema_that_it_knows() {
        let schema = |text: &str| schema_for(text.parse().unwrap());
        assert_eq!(schema("2.1.5"), "pacemaker-3.9");
        assert_eq!(schema("3.0.2"), "pacemaker-3.9");
        assert_eq!(schema("2.1.4"), "pacemaker-3.8");
        assert_eq!(schema("2.1.0"), "pacemaker-3.7");
        assert_eq!(schema("1.1.18"), "pacemaker-2.10");
    }
}
