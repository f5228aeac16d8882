//! The work grows with the input, and not faster: that of every rule, and that of every command. Instructions are counted, so that
//! no other program on the machine has a say.

use std::path::Path;

use cib_tests::grown::Shape;
use cib_tests::instructions::{self, Instructions};
use cib_tests::not_checked::require;
use cib_tests::repeated::{self, Nodes};
use cib_tests::tools::Tool;

use crate::place::Place;

/// How many there are of what a configuration has much of, and how many times more in the large one.
const FEW: usize = 40;
const TIMES: usize = 4;
/// The same for copies of an example: as many as get a suggestion for an unknown name.
const FEW_COPIES: usize = 100;
/// Between what grows with the size and what grows with its square: a table is made larger in steps.
const MOST: u64 = 8;
/// What takes less has more of other things in it.
const LEAST: u64 = 100_000;

/// Rules whose example, repeated, has taken the square of its size: in that rule, or in another one.
const REPEATED: [(&str, Nodes); 14] = [
    ("colocation-impossible", Nodes::Own),
    ("drbd-on-any-node", Nodes::Same),
    ("fence-delay-with-quorum-device", Nodes::Own),
    ("fence-method-cycle", Nodes::Same),
    ("fence-plugs-differ", Nodes::Own),
    ("fence-target-unknown", Nodes::Own),
    ("fencing-level-unknown-device", Nodes::Same),
    ("fencing-level-unknown-target", Nodes::Own),
    ("hostlist-duplicate", Nodes::Same),
    ("needed-resource-elsewhere", Nodes::Same),
    ("node-attribute-missing", Nodes::Same),
    ("node-without-fencing", Nodes::Own),
    ("priority-fencing-delay-too-short", Nodes::Own),
    ("replication-stopped-too-early", Nodes::Same),
];

/// What the command does with few and with many.
fn few_and_many(
    arguments: &[&str],
    few: usize,
    cib: impl Fn(usize) -> String,
) -> [Instructions; 2] {
    [few, few * TIMES].map(|size| {
        let program = Path::new(env!("CARGO_BIN_EXE_cib-lint"));
        instructions::count(program, arguments, cib(size)).unwrap()
    })
}

/// The functions whose work for a lint grows faster than the configuration.
fn too_fast(name: &str, few: usize, cib: impl Fn(usize) -> String) -> Vec<String> {
    let [few, many] = few_and_many(&["--no-config", "--format", "json", "-"], few, cib);
    grown_too_fast(name, &few, &many)
}

/// The functions whose work has grown faster than the input.
fn grown_too_fast(name: &str, few: &Instructions, many: &Instructions) -> Vec<String> {
    // What is generic is named by whom it is for, and is part of those that call it.
    let is_own = |function: &str| function.trim_start_matches('<').starts_with("cib_");
    let own = many.by_function.iter().filter(|(it, _)| is_own(it));
    // Some functions run only for the large one, such as those that sort long lists.
    let own = own.filter_map(|(it, count)| Some((it.as_str(), *few.by_function.get(it)?, *count)));
    own.chain([("all", few.total, many.total)])
        .filter(|(_, before, count)| *count > LEAST.max(*before) * MOST)
        .map(|(function, before, count)| format!("{name}: {before} and {count} for {function}"))
        .collect()
}

#[test]
fn no_rule_takes_the_square_of_its_input() {
    if !require("how the work of each rule grows", &[Tool::Valgrind]) {
        return;
    }
    let wrong =
        Shape::ALL.map(|shape| too_fast(&format!("{shape:?}"), FEW, |size| shape.cib(size)));
    let wrong = wrong.concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_rule_takes_the_square_of_its_findings() {
    if !require("how the work for many findings grows", &[Tool::Valgrind]) {
        return;
    }
    let wrong = REPEATED.map(|(rule, nodes)| {
        let example = cib_rules::find(rule).unwrap().bad[0]
            .xml
            .replace(['«', '»'], "");
        too_fast(rule, FEW_COPIES, |times| {
            repeated::cib(&example, times, nodes).unwrap()
        })
    });
    let wrong = wrong.concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_command_takes_the_square_of_its_input() {
    if !require("how the work of each command grows", &[Tool::Valgrind]) {
        return;
    }
    for (arguments, shape) in [
        (
            &["--no-config", "--unsafe-fixes", "--diff", "-"][..],
            Shape::UnknownParameters,
        ),
        (&["fencing", "-"], Shape::OwnDevices),
        (&["needs", "-"], Shape::Ordinary),
    ] {
        let [few, many] = few_and_many(arguments, FEW, |size| shape.cib(size)).map(|it| it.total);
        assert!(
            many < few * MOST,
            "{arguments:?} {shape:?}: {few} and {many}"
        );
    }
}

#[test]
fn work_for_a_pcs_script_is_linear() {
    if !require("how the work for a pcs script grows", &[Tool::Valgrind]) {
        return;
    }
    let script = |size: usize| {
        let commands = (0..size).map(|n| {
            format!(
                "pcs resource create a{n} systemd:a{n} --group g{n}\npcs resource create b{n} systemd:b{n}\n\
                 pcs constraint order b{n} then g{n}\npcs constraint location b{n} prefers node1\n\
                 pcs resource clone b{n}\npcs resource enable a{n}\n\
                 pcs resource create c{n} systemd:c{n}\npcs resource delete c{n}\n"
            )
        });
        commands.collect::<Vec<_>>().concat()
    };
    let wrong = too_fast("pcs script", FEW, script);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_format_takes_the_square_of_its_input() {
    if !require("how the work of each format grows", &[Tool::Valgrind]) {
        return;
    }
    let lint = |format| vec!["--no-config", "--commands", "pcs", "--format", format, "-"];
    // Each configuration is one line.
    for (arguments, shape, few) in [
        // From 50 on, findings that are alike share an excerpt: two sizes below that, and two that reach it.
        (lint("fancy"), Shape::OwnDevices, 11),
        (lint("fancy"), Shape::OwnDevices, 50),
        (lint("html"), Shape::OwnDevices, FEW),
        (lint("json"), Shape::UnknownParameters, FEW),
        (
            vec!["fencing", "--format", "svg", "-"],
            Shape::OwnDevices,
            FEW,
        ),
    ] {
        let [few, many] = few_and_many(&arguments, few, |size| shape.cib(size));
        let wrong = grown_too_fast(&format!("{arguments:?}"), &few, &many);
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}

#[test]
fn allows_and_init_are_not_quadratic() {
    if !require("how the work for allows grows", &[Tool::Valgrind]) {
        return;
    }
    let cib = |size: usize, comment: &str| {
        let resource =
            |at| format!("{comment}<primitive id=\"r{at}\" class=\"systemd\" type=\"s{at}\"/>\n");
        format!(
            "<resources>{}</resources>",
            (0..size).map(resource).collect::<String>()
        )
    };
    let comment = "<!-- cib-lint: allow(resource-without-monitor) old -->";
    let [few, many] = [250, 250 * TIMES].map(|size| {
        let place = Place::new(&[("cib.xml", cib(size, "").as_bytes())]);
        let path = place.path("cib.xml");
        let count = |arguments: &[&str], stdin| {
            instructions::count(Path::new(env!("CARGO_BIN_EXE_cib-lint")), arguments, stdin)
                .unwrap()
        };
        let init = count(&["init", path.to_str().unwrap()], String::new());
        let settings = place
            .read("cib-lint.toml")
            .replace("reason = \"\"", "reason = \"old\"");
        place.write("cib-lint.toml", settings);
        [
            init,
            count(&[path.to_str().unwrap()], String::new()),
            count(&["--no-config", "-"], cib(size, comment)),
        ]
    });
    for ((name, few), many) in ["init", "settings", "comments"].iter().zip(&few).zip(&many) {
        let wrong = grown_too_fast(name, few, many);
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}
