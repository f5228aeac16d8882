//! What a browser may do with a report.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest as _, Sha256};

use super::{SCRIPT, STYLE};
use crate::fencing;

/// The content security policy: these styles, this script, and nothing else. Whatever a configuration smuggles in cannot run, and
/// nothing is loaded or sent.
pub(crate) fn policy() -> String {
    let [style, picture, script] = [STYLE, fencing::STYLE, SCRIPT].map(hash);
    format!(
        "default-src 'none'; style-src {style} {picture}; script-src {script}; base-uri 'none'; form-action 'none'"
    )
}

fn hash(text: &str) -> String {
    format!("'sha256-{}'", STANDARD.encode(Sha256::digest(text)))
}
