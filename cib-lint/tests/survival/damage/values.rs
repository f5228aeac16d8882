//! The ways in which people and templates damage a name or a value.

use std::net::Ipv4Addr;

/// Returns the damaged forms of a value.
pub(super) fn damaged(value: &str) -> Vec<String> {
    let mut forms = vec![
        String::new(),
        format!("\"{value}\""),
        format!("{value},"),
        misspelt(value),
        value.to_uppercase(),
    ];
    if value.parse::<u32>().is_ok() {
        forms.extend(["0", "2", "-1", "70000", "yes"].map(str::to_owned));
        forms.extend(["s", ".5"].map(|suffix| format!("{value}{suffix}")));
    }
    if value.parse::<Ipv4Addr>().is_ok() {
        forms.extend(["56", ".5", "/24", ":5405"].map(|suffix| format!("{value}{suffix}")));
        forms.extend(["..", ","].map(|separator| value.replacen('.', separator, 1)));
        forms.push("fd00::5::3".to_owned());
    }
    if value.contains("://") {
        let slips = [
            ("://", ":/"),
            ("://", "//"),
            ("+", "-"),
            ("tcp", "tpc"),
            ("system", "sytem"),
            ("/system", ":70000/system"),
            ("/system", "56/system"),
        ];
        forms.extend(slips.map(|(right, wrong)| value.replacen(right, wrong, 1)));
    }
    if matches!(value, "on" | "off") {
        forms.extend(["no", "false", "0"].map(str::to_owned));
    }
    forms.retain(|form| form != value);
    forms
}

/// Swaps the second and third letter of a word, or else doubles its last one. A number stays as it is.
pub(super) fn misspelt(word: &str) -> String {
    let mut letters: Vec<_> = word.chars().collect();
    match letters[..] {
        [first, ..] if first.is_ascii_digit() => {}
        [_, second, third, ..] if second != third => letters.swap(1, 2),
        [.., last] => letters.push(last),
        [] => {}
    }
    letters.into_iter().collect()
}
