//! Secrets in the language of crmsh, whole and damaged.

use cib_model::SourceFile;
use cib_model::secrets::masked_text;

use super::keeps;
use super::marked::{SECRET, names};

/// A configuration in which a pair with each name of a secret stands in each kind of set.
fn everywhere(pair: &dyn Fn(&str) -> String) -> String {
    let mut names = names();
    // Here a blank ends a name.
    names.retain(|name| !name.contains(char::is_whitespace));
    let mut count = 0;
    let mut pairs = |keyword: &str| {
        // All places together have every name.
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

fn keeps_text(title: &str, text: &str) {
    keeps(title, &[("cluster.crm", text)]);
}

#[test]
fn pairs_in_the_language_of_crm() {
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
        keeps_text(title, &everywhere(&pair));
    }
}

/// Lines as a terminal of 80 columns breaks them.
fn narrow(text: &str) -> String {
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
fn damaged_texts_of_crm() {
    let text = everywhere(&|name| format!("{name}=\"{SECRET}\""));
    let marked = format!("> {}", text.trim_end().replace('\n', "\n> "));
    for (title, damaged) in [
        ("no backslashes", text.replace(" \\\n", "\n")),
        ("a reply", format!("Jo wrote:\n{marked}\nAnd now?\n")),
        ("quoted mail", marked),
        ("a ticket", format!("Hi,\n\n{{code}}{text}{{code}}\n")),
        ("colours", text.replace('=', "=\u{1b}[36m")),
        ("lost colours", text.replace('=', "=[36m")),
        ("a narrow terminal", narrow(&text)),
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
        keeps_text(title, &damaged);
    }
}

#[test]
fn comment_about_a_pair_does_not_mask_names() {
    let text = "# the pair in the cellar\nnode maple\nprimitive db mysql params passwd=abc op monitor interval=20s\n";
    let source = SourceFile::new("crm", text);
    assert_eq!(masked_text(&source), text.replace("abc", "***"));
}
