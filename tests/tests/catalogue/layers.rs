//! The top-level modules of each crate are layers: a module imports only from those before it.

use std::fs;
use std::path::{Path, PathBuf};

/// The folder of each crate or layered module, and its modules from the bottom layer to the top.
const LAYERS: [(&str, &str); 7] = [
    (
        "cib-model/src",
        "text value xml facts cib schema libvirt connection corosync host readers input secrets cluster analysis resolved simulation internal",
    ),
    (
        "cib-model/src/readers",
        "draft yaml store shell paste calls corosync_setup skipped parts crmsh embedded pcs ansible other_formats document script translation comments",
    ),
    (
        "cib-model/src/simulation",
        "drill diff priorities without_conditions change plan",
    ),
    (
        "cib-model/src/simulation/drill",
        "budget index scores assumptions outcome release model on_fail definitions state scheduler transition steps simulator execution_order what_if explain judgement harm simulate plan reconfigure",
    ),
    (
        "rules/src",
        "references severity traits fix finding node_names host_lists overrides context rule assumptions prelude shared catalogue internal",
    ),
    (
        "cib-lint/src",
        "text names picture report linter system probe fencing export conditions drill settings needs status compare change hazards fix run explain show input render cli",
    ),
    (
        "cib-gen/src",
        "agent diagnostic spec inventory base plan generate emit review recover probe checklist internal cli",
    ),
];

const EXCEPTIONS: [&str; 2] = [
    // `FileKind`, `Companions` and `HostFiles` call the readers, and the readers return or ask them.
    "cib-model/src/readers/script/reading.rs imports input",
    "cib-model/src/readers/translation/generated.rs imports input",
];

pub(crate) fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let files = paths.flat_map(|path| {
        if path.is_dir() {
            rust_files(&path)
        } else {
            vec![path]
        }
    });
    files
        .filter(|path| path.extension().is_some_and(|it| it == "rs"))
        .collect()
}

/// Returns the first segment of each path that starts with `prefix`, outside comments and unit tests. `depth` is the
/// number of `super::` that lead to the root. `crate::{a, b}` gives both names.
fn imports(source: &str, prefix: &str, depth: usize) -> Vec<String> {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let lines = code
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"));
    let lines = lines.map(|line| line.replace(&"super::".repeat(depth), prefix));
    let first_segment = |path: &str| {
        path.trim_start()
            .chars()
            .take_while(|c| c.is_alphanumeric() || *c == '_')
            .collect()
    };

    let mut names = Vec::new();
    for path in lines.collect::<String>().split(prefix).skip(1) {
        match path
            .strip_prefix('{')
            .and_then(|list| list.split_once("};"))
        {
            Some((list, _)) => names.extend(list.split_terminator(',').map(first_segment)),
            None => names.push(first_segment(path)),
        }
    }
    names
}

#[test]
fn modules_import_only_from_lower_layers() {
    let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    let mut upward = Vec::new();
    for (folder, layers) in LAYERS {
        let layer = |name: &str| layers.split(' ').position(|layer| layer == name);
        let root = workspace.join(folder);
        let prefix = folder.split_once("/src").unwrap().1.replace('/', "::");
        let prefix = format!("crate{prefix}::");
        for file in rust_files(&root) {
            let module = file.strip_prefix(&root).unwrap().with_extension("");
            let top = module.iter().next().unwrap().to_str().unwrap();
            if ["lib", "main"].contains(&top) || module.ends_with("tests") {
                continue;
            }
            let name = file.strip_prefix(workspace).unwrap().display();
            assert!(layer(top).is_some(), "add the module of {name} to LAYERS");
            for import in imports(
                &fs::read_to_string(&file).unwrap(),
                &prefix,
                module.iter().count(),
            ) {
                if layer(&import).is_none() || layer(&import) > layer(top) {
                    upward.push(format!("{name} imports {import}"));
                }
            }
        }
    }
    upward.sort();
    upward.dedup();
    assert_eq!(upward, EXCEPTIONS);
}

#[test]
fn detects_all_forms_of_root_import() {
    let source = "use crate::text::Span;\nuse crate::{Cib, Span};\nuse super::super::xml;\nuse super::near;\n// crate::drill";
    assert_eq!(
        imports(source, "crate::", 2),
        ["text", "Cib", "Span", "xml"]
    );
}
