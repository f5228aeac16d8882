//! The content security policy of the HTML report.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest as _, Sha256};

use super::{SCRIPT, STYLE};
use crate::picture;

/// Returns a policy that allows only the embedded styles and script. Code injected through a configuration cannot run,
/// and nothing is loaded or sent.
pub(crate) fn policy() -> String {
    let [style, picture, script] = [STYLE, picture::STYLE, SCRIPT].map(hash);
    format!(
        "default-src 'none'; style-src {style} {picture}; script-src {script}; base-uri 'none'; form-action 'none'"
    )
}

fn hash(text: &str) -> String {
    format!("'sha256-{}'", STANDARD.encode(Sha256::digest(text)))
}
