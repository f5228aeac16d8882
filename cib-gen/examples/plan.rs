//! Merges a specification into a configuration, and prints the changes, the warnings and the result.
//!
//! In this repository: `cargo run -p cib-gen --example plan`. In a package of your own, copy this file to `src/main.rs`, and
//! add these lines to its `Cargo.toml`, with the path of a checkout of this repository:
//!
//! ```toml
//! [dependencies]
//! cib-gen = { path = "CHECKOUT/cib-gen", default-features = false }
//! cib-model = { path = "CHECKOUT/cib-model" }
//! ```

use std::io::{self, Write as _};

use cib_gen::{ClusterContext, Encryption, ReviewOptions, Spec, generate_reviewed};
use cib_model::SourceFile;

const SPEC: &str = r#"
[[hypervisor]]
uri = "lxc+ssh://root@192.168.122.1/"
guests = ["mon-conteneur", { node = "web2", domain = "vm-web2" }]
"#;

/// What `cibadmin --empty` prints.
const BASE: &str = r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let spec = Spec::from_toml(SPEC, Encryption::Required)?;
    let base = SourceFile::new("cib.xml", BASE);
    let reviewed = generate_reviewed(&spec, &ClusterContext::of(&base), ReviewOptions::default())?;
    let mut log = io::stderr().lock();
    writeln!(log, "changes: {}", reviewed.changes().join("; "))?;
    for warning in reviewed.warnings() {
        writeln!(log, "warning: {warning}")?;
    }
    io::stdout().write_all(&reviewed.emit()?)?;
    Ok(())
}
