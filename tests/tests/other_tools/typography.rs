//! Damages healthy crm files and scripts with typographic characters or a merge conflict. If the real crm or pcs then
//! rejects the text or loads another configuration, the lint must not pass.

#![expect(
    clippy::print_stdout,
    reason = "the counts show what the sample covers"
)]

use std::fs;

use cib_lint::{Config, Gate, Linter, Outcome, SourceFile};
use cib_tests::cib_file::CibFile;
use cib_tests::random::Random;
use cib_tests::run::Invocation;
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

const CRM: &str = r#"# The "shop" cluster - production
node 1: ash
node 2: birch
node 3: elm
primitive power stonith:fence_virsh \
  params ip=kvm-1.example.com username='root' identity_file="/root/.ssh/fence" pcmk_host_map="ash:vm1;birch:vm2;elm:vm3" \
  op monitor interval=60s timeout=60s
primitive vip IPaddr2 \
  params ip="192.0.2.50" cidr_netmask=24 \
  op monitor interval=10s timeout=20s
location vip-not-on-elm vip -inf: elm
property cib-bootstrap-options: \
  cluster-name="shop" \
  stonith-enabled=true
"#;

const PCS: &str = r#"#!/bin/sh
# The "shop" cluster - production
HOST="kvm-1.example.com"
pcs cluster setup shop ash birch elm --start
pcs stonith create power fence_virsh ip=$HOST username='root' identity_file=/root/.ssh/fence \
  pcmk_host_map="ash:vm1;birch:vm2;elm:vm3"
pcs resource create vip ocf:heartbeat:IPaddr2 ip="192.0.2.50" cidr_netmask=24 --no-default-ops
"#;

/// Runs a script on the file in `CIB_file`. The set-up needs nodes, so only its arguments are printed.
const RUN_SCRIPT: &str = r#"
pcs() {
    if [ "$1 $2" = "cluster setup" ]; then printf '%s\n' "$@" >"$HOME/setup"; else command pcs -f "$CIB_file" "$@"; fi
}
. "$HOME/input"
"#;

fn corosync_conf() -> SourceFile {
    let nodes = [(1, "ash"), (2, "birch"), (3, "elm")].map(|(id, name)| {
        format!("node {{\nname: {name}\nnodeid: {id}\nring0_addr: 192.0.2.1{id}\n}}\n")
    });
    let text = format!(
        "totem {{\nversion: 2\ncluster_name: shop\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}}\n\
         nodelist {{\n{}}}\nquorum {{\nprovider: corosync_votequorum\n}}\n",
        nodes.concat()
    );
    SourceFile::new("corosync.conf", text)
}

fn passes(name: &str, text: &str) -> bool {
    let sources = [SourceFile::new(name, text), corosync_conf()];
    let review = Linter::new(Config::default()).review(&sources);
    review.outcome(Gate::default()) == Outcome::Passed
}

/// Returns the configuration and the set-up that the real tool gets from a text, or `None` if it rejects the text.
fn load(name: &str, text: &str) -> Option<String> {
    let (file, home) = (CibFile::empty().unwrap(), tempfile::tempdir().unwrap());
    fs::write(home.path().join("input"), text).unwrap();
    let command = if name == "shop.crm" {
        r#"crm -F configure load update "$HOME/input""#
    } else {
        RUN_SCRIPT
    };
    let ran = Invocation::new("unshare")
        .args(["--net", "sh", "-ec", command])
        .env("CIB_file", file.path())
        .env("HOME", home.path())
        .run()
        .unwrap();
    let cib = file.text().unwrap();
    let (_, configuration) = cib.split_once("<configuration>")?;
    // crm keeps the comments, which are no values.
    let lines = configuration
        .lines()
        .filter(|line| !line.trim_start().starts_with("<!--"));
    let configuration: String = lines.collect();
    let setup = fs::read_to_string(home.path().join("setup")).unwrap_or_default();
    (ran.code == 0).then(|| setup + &configuration)
}

/// Damages one line, as a word processor, a web page or a merge does.
fn damage(text: &str, random: &mut Random) -> String {
    let mut lines: Vec<_> = text.lines().map(str::to_owned).collect();
    let at = random.below(lines.len());
    let line = &lines[at];
    lines[at] = match random.below(5) {
        0 => {
            let other = line.replace("true", "false").replace("24", "25");
            format!("<<<<<<< HEAD\n{line}\n=======\n{other}\n>>>>>>> topic")
        }
        1 => {
            let [open, close] = *random.pick(&[["“", "”"], ["„", "“"], ["‘", "’"], ["«", "»"]]);
            let line = line.replacen(['"', '\''], open, 1);
            line.replacen(['"', '\''], close, random.below(2))
        }
        2 => replace_one(line, '-', &["–", "—", "−", "‑"], random),
        _ => replace_one(
            line,
            ' ',
            &["\u{a0}", "\u{202f}", " \u{a0}", "\u{200b} "],
            random,
        ),
    };
    lines.join("\n") + "\n"
}

fn replace_one(line: &str, old: char, new: &[&str], random: &mut Random) -> String {
    let places: Vec<_> = line.match_indices(old).map(|(at, _)| at).collect();
    let mut line = line.to_owned();
    if let Some(at) = random.pick_any(&places) {
        line.replace_range(at..=at, random.pick::<&str>(new));
    }
    line
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn text_that_the_tools_misread_never_passes() {
    if !require("damaged texts", &[Tool::Crm, Tool::Pcs, Tool::Cibadmin]) {
        return;
    }

    let mut random = Random::new(seed());
    let mut wrong_passes = Vec::new();
    for (name, healthy) in [("shop.crm", CRM), ("setup.sh", PCS)] {
        let expected = load(name, healthy).unwrap();
        assert!(passes(name, healthy), "{name}");

        let (mut rejected, mut changed, mut harmless, mut passed) = (0, 0, 0, 0);
        let texts = std::iter::repeat_with(|| damage(healthy, &mut random));
        for text in texts
            .filter(|text| text != healthy)
            .take(sample_or_full(40, 300))
        {
            let loaded = load(name, &text);
            match &loaded {
                None => rejected += 1,
                Some(loaded) if *loaded != expected => changed += 1,
                Some(_) => harmless += 1,
            }
            if passes(name, &text) {
                passed += 1;
                wrong_passes.extend((loaded.as_ref() != Some(&expected)).then_some(text));
            }
        }
        println!(
            "{name}: {rejected} rejected, {changed} changed, {harmless} harmless; {passed} pass"
        );
        assert!(rejected > 0 && changed > 0);
    }
    assert!(wrong_passes.is_empty(), "{}", wrong_passes.join("\n"));
}
