//! The Pacemaker release that the tests talk to: the installed one, or one that `tests/releases/run.sh` provides.

use std::env;
use std::path::PathBuf;
use std::sync::LazyLock;

use cib_model::{Version, facts};

use crate::run::{Invocation, SEARCH_PATH};
use crate::skip;

/// The environment variable that names a folder with another release: its tools in `bin`, and its schemas in `schemas`.
pub const LOCATION: &str = "CIB_RELEASE";

/// The release of Debian 12, which tests assume if they run no real tool.
pub const DEBIAN_12: Version = Version::new(2, 1, 5);

/// Returns the release of the `crm_simulate` in use.
///
/// # Panics
///
/// If `crm_simulate` runs, but prints no version.
pub fn pacemaker_release() -> Version {
    static RELEASE: LazyLock<Version> = LazyLock::new(query_release);
    *RELEASE
}

/// Returns [`pacemaker_release`] as an argument for `--pacemaker`, such as `3.0.0`.
pub fn pacemaker_version() -> &'static str {
    static VERSION: LazyLock<String> = LazyLock::new(|| pacemaker_release().to_string());
    &VERSION
}

fn query_release() -> Version {
    let query = Invocation::new("crm_simulate").arg("--version");
    let Some(Ok(ran)) = skip::real_tools_enabled().then(|| query.run()) else {
        return DEBIAN_12;
    };
    // Pacemaker 2.0 prints it on stderr.
    let mut words = ran
        .stdout
        .split_whitespace()
        .chain(ran.stderr.split_whitespace());
    let version = words.nth(1);
    let release = version.and_then(|version| version.parse().ok());
    release.unwrap_or_else(|| panic!("crm_simulate prints no version: {ran:?}"))
}

/// Returns the `PATH` in which the tools of the release come first.
pub fn search_path() -> String {
    match env::var(LOCATION) {
        Ok(folder) => format!("{folder}/bin:{SEARCH_PATH}"),
        Err(_) => SEARCH_PATH.to_owned(),
    }
}

/// Returns the folder with the schemas of the release.
pub fn schema_folder() -> PathBuf {
    match env::var(LOCATION) {
        Ok(folder) => format!("{folder}/schemas").into(),
        Err(_) => "/usr/share/pacemaker".into(),
    }
}

/// Rewrites the schema, the feature set and the role names of a CIB for Pacemaker 2.1.5 if Pacemaker 2.0 is in use.
pub fn downgrade(cib: &str) -> String {
    let release = pacemaker_release();
    let schema = facts::newest_schema(release).filter(|_| release < Version::new(2, 1, 0));
    let Some(schema) = schema else {
        return cib.to_owned();
    };
    // Pacemaker accepts older feature sets, so that of the oldest tested release suits all.
    cib.replace("pacemaker-3.9", schema.validate_with)
        .replace(r#"crm_feature_set="3.16.1""#, r#"crm_feature_set="3.6.1""#)
        .replace(r#"role="Promoted""#, r#"role="Master""#)
        .replace(r#"role="Unpromoted""#, r#"role="Slave""#)
}
