//! Lists the rules that `src/catalogue.rs` declares, ordered by id, and their traits. A macro would hide their files from
//! rustfmt.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=src/catalogue.rs");
    println!("cargo::rerun-if-changed=src/catalogue");
    let catalogue = fs::read_to_string("src/catalogue.rs")?;
    let (mut area, mut modules) = ("", Vec::new());
    for line in catalogue.lines() {
        if let Some(name) = line.strip_prefix("mod ") {
            area = name.trim_end_matches([' ', '{']);
        } else if let Some(name) = line.trim().strip_prefix("pub(super) mod ") {
            modules.push((area, name.trim_end_matches(';')));
        }
    }
    modules.sort_by_cached_key(|(_, name)| name.replace('_', "-"));
    let (mut rules, mut traits) = (Vec::new(), Vec::new());
    for (area, name) in modules {
        rules.push(format!("&{area}::{name}::RULE"));
        let source = fs::read_to_string(format!("src/catalogue/{area}/{name}.rs"))?;
        traits.push(if source.contains("const TRAITS: Traits") {
            format!("Some({area}::{name}::TRAITS)")
        } else {
            "None".to_owned()
        });
    }
    let folder = env::var("OUT_DIR")?;
    for (file, items) in [("all.rs", rules), ("traits.rs", traits)] {
        let array = format!("[{}]", items.join(",\n"));
        fs::write(Path::new(&folder).join(file), array)?;
    }
    Ok(())
}
