//! Secrets in intact and damaged crmsh configurations.

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_model::secrets::masked_text;
use cib_rules::Safety;

use super::assert_no_leak;
use super::marked::{SECRET, names};

/// Returns a crm configuration with secret pairs in each kind of set, covering every secret name.
fn config_with_pairs(pair: &dyn Fn(&str) -> String) -> String {
    let mut names = names();
    // In crm syntax, whitespace ends a name.
    names.retain(|name| !name.contains(char::is_whitespace));
    let mut count = 0;
    let mut pairs = |keyword: &str| {
        // All sets together cover every name.
        let own = names.iter().skip(count).step_by(5);
        count += 1;
        let pairs: Vec<_> = own.map(|name| pair(name)).collect();
        format!(" \\\n\t{keyword} {}", pairs.join(" "))
    };
    format!(
        "node 1: node1{}\nnode 2: node2\nprimitive f stonith:fence_ipmilan{}{}\nprimitive db mysql{}\n\
         property cib-bootstrap-options:{}\nxml <rsc_order id=\"o\" first=\"f\" then=\"db\" score=\"1\"/>\n",
        pairs("attributes"),
        pairs("params"),
        pairs("meta"),
        pairs("params"),
        pairs(""),
    )
}

fn assert_no_leak_in_text(title: &str, text: &str) {
    assert_no_leak(title, &[("cluster.crm", text)]);
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_pairs_in_crm_syntax() {
    for (title, pair) in [
        ("bare", "NAME=SECRET"),
        ("quoted", "NAME=\"SECRET\""),
        ("single quotes", "NAME='SECRET'"),
        ("several words", "NAME=\"SECRET and SECRET\""),
        ("escapes", "NAME=\"a\\\"SECRET\""),
        ("an id", "$x:NAME=SECRET"),
        ("typographic quotes", "NAME=“SECRET”"),
        ("twice", "NAME=SECRET NAME=SECRET2"),
    ] {
        let pair = |name: &str| pair.replace("SECRET", SECRET).replace("NAME", name);
        assert_no_leak_in_text(title, &config_with_pairs(&pair));
    }
}

/// Wraps lines the way a terminal with 80 columns does.
fn wrap_at_80_columns(text: &str) -> String {
    let mut narrow = String::new();
    for line in text.lines() {
        let line: Vec<char> = line.replace('\t', "        ").chars().collect();
        for part in line.chunks(80) {
            narrow.extend(part);
            narrow.push('\n');
        }
    }
    narrow
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_damaged_crm_text() {
    let text = config_with_pairs(&|name| format!("{name}=\"{SECRET}\""));
    let marked = format!("> {}", text.trim_end().replace('\n', "\n> "));
    for (title, damaged) in [
        ("no backslashes", text.replace(" \\\n", "\n")),
        ("a reply", format!("Jo wrote:\n{marked}\nAnd now?\n")),
        ("quoted mail", marked),
        ("a ticket", format!("Hi,\n\n{{code}}{text}{{code}}\n")),
        ("colours", text.replace('=', "=\u{1b}[36m")),
        ("lost colours", text.replace('=', "=[36m")),
        ("a narrow terminal", wrap_at_80_columns(&text)),
        ("an old Mac", text.replace('\n', "\r")),
        ("HTML", text.replace('"', "&quot;")),
        (
            "an open quote",
            text.replacen(&format!("{SECRET}\""), SECRET, 1),
        ),
        ("an unknown command", text.replace("primitive", "primitve")),
        (
            "a constraint",
            format!("{text}location l db inf: node1 passwd={SECRET}\n"),
        ),
        (
            "XML",
            format!("{text}xml <nvpair id=\"a\" name=\"passwd\" value=\"{SECRET}\"/>\n"),
        ),
        (
            "broken XML",
            format!("{text}xml <nvpair id=\"a\" name=\"passwd\" value=\"{SECRET}\n"),
        ),
    ] {
        assert_no_leak_in_text(title, &damaged);
    }
}

#[test]
fn comment_about_a_pair_does_not_mask_names() {
    let text = "# the pair in the cellar\nnode maple\nprimitive db mysql params passwd=abc op monitor interval=20s\n";
    let source = SourceFile::new("crm", text);
    assert_eq!(masked_text(&source), text.replace("abc", "***"));
}

#[test]
fn no_fix_renames_a_secret_to_a_plain_name() {
    let config = |name: &str| format!("primitive db mysql params {name}={SECRET}\n");
    for (written, expected) in [
        ("pin", "pin"),
        ("pif", "pid"),
        ("test_paswd", "test_passwd"),
    ] {
        let source = SourceFile::new("cluster.crm", config(written));
        let linter = Linter::new(Config::default());
        let fixed = linter.fix_in_cluster(&source, [], Safety::Unsafe).unwrap();
        assert_eq!(fixed.source.text(), config(expected));
    }
}
