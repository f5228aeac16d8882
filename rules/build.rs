//! Lists the rules that `src/catalogue.rs` declares, ordered by id. A macro would hide their files from rustfmt.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=src/catalogue.rs");
    let catalogue = fs::read_to_string("src/catalogue.rs")?;
    let (mut area, mut rules) = ("", Vec::new());
    for line in catalogue.lines() {
        if let Some(name) = line.strip_prefix("mod ") {
            area = name.trim_end_matches([' ', '{']);
        } else if let Some(name) = line.trim().strip_prefix("pub(super) mod ") {
            let name = name.trim_end_matches(';');
            rules.push((name.replace('_', "-"), format!("&{area}::{name}::RULE,\n")));
        }
    }
    rules.sort();
    let items: String = rules.into_iter().map(|(_, item)| item).collect();
    fs::write(
        Path::new(&env::var("OUT_DIR")?).join("all.rs"),
        format!("[{items}]"),
    )?;
    Ok(())
}
