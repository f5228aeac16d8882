//! Checks that the work of every rule and command grows linearly with the input. The tests count instructions, so the
//! load on the machine does not affect them.

use std::path::Path;

use cib_tests::extreme::Extreme;
use cib_tests::instructions::{self, Instructions};
use cib_tests::large_cib::{self, Shape};
use cib_tests::repeated::{self, Nodes};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::support::sandbox::Sandbox;

/// The number of repeated elements in the small input. The large input has [`SCALE_FACTOR`] times as many.
const SMALL_SIZE: usize = 40;
const SCALE_FACTOR: usize = 4;
/// The number of copies of an example in the small input: as many as get a suggestion for an unknown name.
const SMALL_COPY_COUNT: usize = 100;
/// The highest accepted growth factor. It lies between linear and quadratic, because hash tables grow in steps.
const MAX_GROWTH: u64 = 8;
/// Instruction counts below this are dominated by noise, and are rounded up to it.
const NOISE_FLOOR: u64 = 100_000;

/// Rules whose example, when repeated, once caused quadratic work in that rule or another.
const ONCE_QUADRATIC_RULES: [(&str, Nodes); 14] = [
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

/// Counts the command's instructions for the small and the large input.
fn count_at_both_sizes(
    arguments: &[&str],
    few: usize,
    cib: impl Fn(usize) -> String,
) -> [Instructions; 2] {
    [few, few * SCALE_FACTOR].map(|size| {
        let program = Path::new(env!("CARGO_BIN_EXE_cib-lint"));
        instructions::count(program, arguments, cib(size)).unwrap()
    })
}

/// Lints both input sizes, and returns the functions whose work grows faster than linearly.
fn superlinear_lint_functions(
    name: &str,
    few: usize,
    cib: impl Fn(usize) -> String,
) -> Vec<String> {
    let [few, many] = count_at_both_sizes(&["--no-config", "--format", "json", "-"], few, cib);
    superlinear_functions(name, &few, &many)
}

/// Compares two instruction counts, and returns the functions whose work grew faster than linearly.
fn superlinear_functions(name: &str, few: &Instructions, many: &Instructions) -> Vec<String> {
    // Skip generic library functions: they are named after their type, and are included in the count of their callers.
    let is_own = |function: &str| function.trim_start_matches('<').starts_with("cib_");
    let own = many.by_function.iter().filter(|(it, _)| is_own(it));
    assert_ne!(own.clone().count(), 0, "the binary has no function names");
    // Some functions run only for the large input, such as those that sort long lists.
    let own = own.filter_map(|(it, count)| Some((it.as_str(), *few.by_function.get(it)?, *count)));
    own.chain([("all", few.total, many.total)])
        .filter(|(_, before, count)| *count > NOISE_FLOOR.max(*before) * MAX_GROWTH)
        .map(|(function, before, count)| format!("{name}: {before} and {count} for {function}"))
        .collect()
}

#[test]
#[ignore = "growth: needs valgrind"]
fn rules_are_not_quadratic_in_input_size() {
    if !require("how the work of each rule grows", &[Tool::Valgrind]) {
        return;
    }
    let wrong = Shape::ALL.map(|shape| {
        superlinear_lint_functions(&format!("{shape:?}"), SMALL_SIZE, |size| shape.cib(size))
    });
    let wrong = wrong.concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// At [`SMALL_SIZE`], the ordinary cluster has too few manual changes to try them together.
#[test]
#[ignore = "growth: needs valgrind"]
fn batches_of_manual_changes_are_not_quadratic() {
    if !require("how the work for manual changes grows", &[Tool::Valgrind]) {
        return;
    }
    let arguments = ["--no-config", "--format", "json", "-"];
    let [few, many] = count_at_both_sizes(&arguments, 2 * SMALL_SIZE, large_cib::cib);
    let is_batch = |function: &String| function.ends_with("Previewer>::bisect");
    assert!(few.by_function.keys().any(is_batch), "no batch was tried");
    let wrong = superlinear_functions("manual changes", &few, &many);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "growth: needs valgrind"]
fn rules_are_not_quadratic_in_findings() {
    if !require("how the work for many findings grows", &[Tool::Valgrind]) {
        return;
    }
    let wrong = ONCE_QUADRATIC_RULES.into_iter().flat_map(|(rule, nodes)| {
        let example = cib_rules::find(rule).unwrap().bad[0]
            .xml
            .replace(['«', '»'], "");
        superlinear_lint_functions(rule, SMALL_COPY_COUNT, |times| {
            repeated::cib(&example, times, nodes).unwrap()
        })
    });
    let wrong: Vec<_> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "growth: needs valgrind"]
fn work_for_extreme_documents_is_linear() {
    if !require(
        "how the work for extreme documents grows",
        &[Tool::Valgrind],
    ) {
        return;
    }
    let wrong = Extreme::ALL.into_iter().flat_map(|extreme| {
        let arguments = ["--no-config", "--format", "fancy", "-"];
        // Both sizes must be on the same side of this limit, or they run different code.
        let small = (extreme.large_size() / 100).max(cib_model::text::limits::NAMESPACES + 1);
        let [few, many] = count_at_both_sizes(&arguments, small, |size| extreme.document(size));
        superlinear_functions(&format!("{extreme:?}"), &few, &many)
    });
    let wrong: Vec<_> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "growth: needs valgrind"]
fn commands_are_not_quadratic() {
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
        (&["export", "-"], Shape::Ordinary),
    ] {
        let [few, many] =
            count_at_both_sizes(arguments, SMALL_SIZE, |size| shape.cib(size)).map(|it| it.total);
        assert!(
            many < few * MAX_GROWTH,
            "{arguments:?} {shape:?}: {few} and {many}"
        );
    }
}

#[test]
#[ignore = "growth: needs valgrind"]
fn scores_of_one_event_are_not_quadratic() {
    if !require("how the work for one event grows", &[Tool::Valgrind]) {
        return;
    }
    let arguments = ["drill", "--event", "node1 fails", "-"];
    let [few, many] = count_at_both_sizes(&arguments, 120, large_cib::chains);
    let is_explanation = |function: &String| function.ends_with("Explainer>::scores");
    assert!(
        few.by_function.keys().any(is_explanation),
        "no score was explained"
    );
    let wrong = superlinear_functions("one event", &few, &many);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "growth: needs valgrind"]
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
    let wrong = superlinear_lint_functions("pcs script", SMALL_SIZE, script);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "growth: needs valgrind"]
fn output_formats_are_not_quadratic() {
    if !require("how the work of each format grows", &[Tool::Valgrind]) {
        return;
    }
    let lint = |format| vec!["--no-config", "--commands", "pcs", "--format", format, "-"];
    let mut wrong = Vec::new();
    // Each configuration is a single line.
    for (arguments, shape, few) in [
        // 50 or more similar findings share one excerpt. Test a pair of sizes below that limit, and a pair at or above
        // it.
        (lint("fancy"), Shape::OwnDevices, 11),
        (lint("fancy"), Shape::OwnDevices, 50),
        (lint("html"), Shape::OwnDevices, SMALL_SIZE),
        (lint("json"), Shape::UnknownParameters, SMALL_SIZE),
        (
            vec!["fencing", "--format", "svg", "-"],
            Shape::OwnDevices,
            SMALL_SIZE,
        ),
    ] {
        let [few, many] = count_at_both_sizes(&arguments, few, |size| shape.cib(size));
        wrong.extend(superlinear_functions(
            &format!("{arguments:?}"),
            &few,
            &many,
        ));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "growth: needs valgrind"]
fn plans_and_overview_are_not_quadratic() {
    if !require("how the work for plans and `show` grows", &[Tool::Valgrind]) {
        return;
    }
    let sandbox = Sandbox::new(&[("old.xml", large_cib::chains(0).as_bytes())]);
    let old = sandbox.path("old.xml");
    let plan = |format| vec!["diff", "--format", format, old.to_str().unwrap(), "-"];
    let all = [
        plan("pcs"),
        plan("crm"),
        vec!["show", "-"],
        vec!["show", "--format", "svg", "-"],
    ];
    let wrong = all.map(|arguments| {
        let [few, many] = count_at_both_sizes(&arguments, 120, large_cib::chains);
        superlinear_functions(&format!("{arguments:?}"), &few, &many)
    });
    let wrong = wrong.concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "growth: needs valgrind"]
fn diff_with_a_remote_node_is_not_quadratic() {
    if !require("how the work for a diff grows", &[Tool::Valgrind]) {
        return;
    }
    let remote =
        r#"<primitive id="far" class="ocf" provider="pacemaker" type="remote"/></resources>"#;
    let sticky = r#"<rsc_defaults><meta_attributes id="d">
<nvpair id="s" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults></configuration>"#;
    let ban = r#"<rsc_location id="ban" rsc="g0" node="node2" score="-INFINITY"/></constraints>"#;
    let [few, many] = [120, 120 * SCALE_FACTOR].map(|size| {
        let old = large_cib::chains(size)
            .replace("</resources>", remote)
            .replace("</configuration>", sticky);
        let sandbox = Sandbox::new(&[("old.xml", old.as_bytes())]);
        let path = sandbox.path("old.xml");
        let program = Path::new(env!("CARGO_BIN_EXE_cib-lint"));
        let arguments = ["diff", path.to_str().unwrap(), "-"];
        instructions::count(program, arguments, old.replace("</constraints>", ban)).unwrap()
    });
    let wrong = superlinear_functions("diff", &few, &many);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "growth: needs valgrind"]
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
    let [few, many] = [250, 250 * SCALE_FACTOR].map(|size| {
        let sandbox = Sandbox::new(&[("cib.xml", cib(size, "").as_bytes())]);
        let path = sandbox.path("cib.xml");
        let count = |arguments: &[&str], stdin| {
            instructions::count(Path::new(env!("CARGO_BIN_EXE_cib-lint")), arguments, stdin)
                .unwrap()
        };
        let init = count(&["init", path.to_str().unwrap()], String::new());
        let settings = sandbox
            .read("cib-lint.toml")
            .replace("reason = \"\"", "reason = \"old\"");
        sandbox.write("cib-lint.toml", settings);
        [
            init,
            count(&[path.to_str().unwrap()], String::new()),
            count(&["--no-config", "-"], cib(size, comment)),
        ]
    });
    for ((name, few), many) in ["init", "settings", "comments"].iter().zip(&few).zip(&many) {
        let wrong = superlinear_functions(name, few, many);
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}

#[test]
#[ignore = "growth: needs valgrind"]
fn work_for_tasks_and_switches_is_linear() {
    if !require("how the work for a playbook grows", &[Tool::Valgrind]) {
        return;
    }
    let [few, many] = [100, 100 * SCALE_FACTOR].map(|size| {
        let tasks = (0..size).map(|n| {
            format!(
                "  - {{command: 'step {{{{ inventory_hostname }}}}', register: r{n}}}
  - set_fact: {{on{n}: false}}
  - {{command: pcs resource create s{n} Dummy, when: on{n}}}\n"
            )
        });
        let sandbox = Sandbox::new(&[("hosts", b"[db]\ndb[1:8]\n")]);
        sandbox.write(
            "site.yml",
            format!(
                "- hosts: db\n  tasks:\n{}",
                tasks.collect::<Vec<_>>().concat()
            ),
        );
        let program = Path::new(env!("CARGO_BIN_EXE_cib-lint"));
        instructions::count(program, [sandbox.0.path()], "").unwrap()
    });
    let wrong = superlinear_functions("playbook", &few, &many);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
