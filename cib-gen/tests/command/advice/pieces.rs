//! Validates the code snippets in advice: URIs, commands, flags, settings and XML elements.

use cib_gen::{Encryption, Problem, Spec};
use cib_model::{SourceFile, facts, parse, schema};
use cib_tests::commands;
use cib_tests::run::Invocation;

use crate::advice::errors::hypervisor;
use crate::bases::{ON, cib, device, nodes};

const CIB_GEN: &str = env!("CARGO_BIN_EXE_cib-gen");

/// Returns the problem with a snippet, or `None` if it is valid or just a name.
pub(crate) fn validation_error(piece: &str) -> Option<String> {
    let words: Vec<_> = piece.split_whitespace().collect();
    let first = *words.first()?;
    if piece.starts_with('<') {
        return element(piece);
    }
    if words.len() == 1 && piece.contains("://") {
        return uri(piece);
    }
    if first.starts_with("--") || first == "cib-gen" {
        return check_flags(&words);
    }
    if let Some((key, _)) = piece.split_once(" = ") {
        return key_and_value(key, piece);
    }
    commands::unknown_commands_and_options(piece).unwrap().pop()
}

/// Validates a suggested URI, after filling in its placeholders.
pub(crate) fn uri(uri: &str) -> Option<String> {
    let filled = uri.replace("HOST", "h1").replace("PORT", "16514");
    let error = Spec::new(&filled, ["a"], Encryption::Optional).err()?;
    matches!(error.problem, Problem::Uri { .. }).then(|| error.to_string())
}

/// Validates the flags of a `cib-gen` command. Flags may also belong to `cibadmin`, which some warnings mention.
fn check_flags(words: &[&str]) -> Option<String> {
    let command = words
        .get(1)
        .filter(|word| words[0] == "cib-gen" && word.starts_with(char::is_lowercase));
    let help = Invocation::new(CIB_GEN)
        .args(command)
        .arg("--help")
        .run()
        .unwrap();
    let known: Vec<_> = help.stdout.split_whitespace().collect();
    let mut flags = words.iter().filter(|word| word.starts_with("--"));
    let unknown = flags.find(|flag| !known.contains(flag))?;
    let complaints =
        commands::unknown_commands_and_options(&format!("cibadmin {unknown}")).unwrap();
    complaints.into_iter().next()
}

/// Checks that a `key = value` line is valid in at least one part of a specification.
fn key_and_value(key: &str, line: &str) -> Option<String> {
    // This key belongs to `libvirt.conf` on the hypervisor.
    if key == "uri_default" {
        return None;
    }
    let uri = "qemu+ssh://root@h1/system?keyfile=/root/.ssh/id";
    let plain = hypervisor(uri, "");
    let guest = format!("{{ node = \"a\", {line} }}");
    let places = [
        format!("{line}\n{plain}"),
        hypervisor(uri, line),
        format!("[sbd]\n{line}\n{plain}"),
        plain.replace("\"a\"", &guest),
    ];
    let read = |text: &String| Spec::from_toml(text, Encryption::Required);
    let mut errors = places.iter().map(|text| read(text).err());
    errors
        .all(|error| error.is_some())
        .then(|| format!("`{line}` is refused everywhere"))
}

/// Checks that an XML element is valid in the constraints section.
fn element(text: &str) -> Option<String> {
    let text = text.replace("NODE", "a");
    let own = device("fence-a", &[("hostlist", "a")], "");
    let base = SourceFile::new("base", cib([ON, &nodes(&["a"]), &own, &text]));
    let parsed = parse(&base).map_err(|error| error.message);
    let valid =
        parsed.map(|parsed| schema::is_valid(&parsed, facts::schema("pacemaker-3.9").unwrap()));
    (valid != Ok(true)).then(|| format!("{valid:?}"))
}
