//! Lists the rules that `src/catalogue.rs` declares, ordered by id, and their traits. A macro would hide their files from
//! rustfmt.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=src/catalogue.rs");
    println!("cargo::rerun-if-changed=src/catalogue");

    let catalogue = fs::read_to_string("src/catalogue.rs")?;
    let mut modules = rule_modules(&catalogue);
    modules.sort_by_cached_key(|path| path.last().map(|name| name.replace('_', "-")));

    let mut rules = Vec::new();
    let mut traits = Vec::new();
    for path in modules {
        let module = path.join("::");
        let source = fs::read_to_string(format!("src/catalogue/{}.rs", path.join("/")))?;
        rules.push(format!("&{module}::RULE"));
        traits.push(if source.contains("const TRAITS: Traits") {
            format!("Some({module}::TRAITS)")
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

/// Returns the path of each rule, such as `["fencing", "missing", "no_fence_device"]`.
fn rule_modules(catalogue: &str) -> Vec<Vec<&str>> {
    let mut folders = Vec::new();
    let mut modules = Vec::new();
    for line in catalogue.lines() {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            [.., "mod", folder, "{"] => folders.push(folder),
            ["pub(super)" | "pub(crate)", "mod", rule] => {
                modules.push([&folders[..], &[rule.trim_end_matches(';')]].concat());
            }
            ["}"] => {
                folders.pop();
            }
            _ => {}
        }
    }
    modules
}
