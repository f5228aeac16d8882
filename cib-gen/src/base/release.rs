//! The default Pacemaker release and schema for new documents.

use cib_model::internal::ReleaseOrigin;
use cib_model::{Version, facts};

/// The newest schema that cib-gen uses for a new document.
///
/// Pacemaker 2.1.5 and later support it, which covers the current distributions.
const SCHEMA: &str = "pacemaker-3.9";

/// Returns the default target release: the first that supports [`SCHEMA`].
pub(crate) fn default_release() -> Version {
    let schema = facts::schemas()
        .iter()
        .find(|schema| schema.validate_with == SCHEMA);
    schema.map_or_else(facts::newest_release, |schema| schema.release)
}

/// Returns the release for a new configuration, which has no base to name one.
pub(crate) fn standalone_release(named: Option<Version>) -> Version {
    let (release, origin) = match named {
        Some(release) => (release, ReleaseOrigin::Option),
        None => (default_release(), ReleaseOrigin::Default),
    };
    log_release(release, origin);
    release
}

pub(super) fn log_release(release: Version, origin: ReleaseOrigin) {
    log::debug!(
        "generating for Pacemaker {release} (origin: {})",
        origin.name()
    );
}

/// Returns the newest schema that the release supports, up to [`SCHEMA`].
pub(crate) fn newest_schema_for_release(version: Version) -> &'static str {
    let most = default_release();
    let mut known = facts::schemas()
        .iter()
        .filter(|schema| schema.release <= version && schema.release <= most);
    // Some releases introduced two schemas; the table lists the older one first.
    known
        .next_back()
        .map_or(SCHEMA, |schema| schema.validate_with)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn picks_newest_schema_of_release() {
        let schema = |text: &str| newest_schema_for_release(text.parse().unwrap());
        assert_eq!(schema("2.1.5"), "pacemaker-3.9");
        assert_eq!(schema("3.0.2"), "pacemaker-3.9");
        assert_eq!(schema("2.1.4"), "pacemaker-3.8");
        assert_eq!(schema("2.1.0"), "pacemaker-3.7");
        assert_eq!(schema("1.1.18"), "pacemaker-2.10");
    }
}
