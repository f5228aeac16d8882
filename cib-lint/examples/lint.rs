//! Checks the files that it gets as arguments, or a small configuration of its own.
//!
//! In this repository: `cargo run -p cib-lint --example lint -- cib.xml`. In a package of your own, copy this file to
//! `src/main.rs`, and add these lines to its `Cargo.toml`, with the path of a checkout of this repository:
//!
//! ```toml
//! [dependencies]
//! cib-lint = { path = "CHECKOUT/cib-lint", default-features = false }
//! ```

use std::error::Error;
use std::io::{self, Write as _};

use cib_lint::{Config, Gate, Linter, SourceFile, render};

const EXAMPLE: &str = r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="options-fencing" name="stonith-enabled" value="false"/>
  </cluster_property_set>
</crm_config>
"#;

fn main() -> Result<(), Box<dyn Error>> {
    let mut sources = Vec::new();
    for path in std::env::args().skip(1) {
        let bytes = std::fs::read(&path)?;
        sources.push(SourceFile::from_bytes(path, bytes)?);
    }
    if sources.is_empty() {
        sources.push(SourceFile::new("example.xml", EXAMPLE));
    }
    // The files of one cluster are checked together.
    let review = Linter::new(Config::standard()).review(&sources);
    let mut out = io::stdout().lock();
    render::concise_review(&review, &mut out)?;
    let outcome = review.outcome(Gate::default());
    writeln!(
        out,
        "{outcome}: {} errors",
        review.effective_counts().errors
    )?;
    Ok(())
}
