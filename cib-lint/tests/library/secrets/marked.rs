//! A marker secret that is easy to search for, and parameter names for it. The tests of cib-gen also include this file.

use cib_model::facts;

/// The secret that must not appear in any output, whole or in part.
pub(crate) const SECRET: &str = "Sw0rdF1shM4ck3rel";
/// Substrings of [`SECRET`] that occur nowhere else.
const PARTS: [&str; 4] = ["Sw0r", "dF1s", "hM4c", "k3re"];

/// Returns the entries of the named list in `facts/secrets.toml`.
fn words(list: &str) -> Vec<String> {
    let table = include_str!("../../../../cib-model/facts/secrets.toml");
    let start = format!("{list} = [");
    let line = table.lines().find(|line| line.starts_with(&start));
    let words = line.unwrap_or_default().split('"').skip(1).step_by(2);
    words.map(str::to_owned).collect()
}

/// Returns parameter names for secrets: those in the table, names that contain them, and misspellings.
pub(crate) fn names() -> Vec<String> {
    let parts = [words("contains"), words("words"), words("ends")].concat();
    assert!(parts.len() > 10, "{parts:?}");
    let mut names: Vec<_> = parts
        .iter()
        .flat_map(|part| [format!("db_{part}"), part.to_uppercase().replace('_', "-")])
        .collect();
    names.extend(words("exact"));
    let others = [
        "passwd",
        "login_passwd",
        "remote_password",
        "erlang_cookie",
        "hexadecimal-kg",
        "AccessKey",
        "test_pass",
        "passowrd",
        "login_passord",
        "Pass_Word",
        "psswd",
        "comunity",
    ];
    names.extend(others.map(str::to_owned));
    for name in &names {
        assert!(facts::is_secret(name), "{name}");
    }
    names
}

/// Asserts that a text contains no part of the secret.
#[track_caller]
pub(crate) fn assert_hidden(title: &str, text: &str) {
    for part in PARTS {
        let line = text.lines().find(|line| line.contains(part));
        let shown = line.map(|line| {
            let at = line.find(part).unwrap_or_default();
            let before = line[..at].chars().count().saturating_sub(150);
            line.chars().skip(before).take(300).collect::<String>()
        });
        assert!(shown.is_none(), "{title}: {}", shown.unwrap_or_default());
    }
}
