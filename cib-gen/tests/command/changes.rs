//! The result of a review names what changes, has each risk once, and writes the bytes that were reviewed.

use cib_gen::{Agent, ClusterContext, Format, ReviewOptions, generate_reviewed};
use cib_model::SourceFile;
use cib_tests::run::Invocation;
use cib_tests::text::Assertions as _;

use crate::bases::{
    URI, cib, device, forced, merged, nodes, online, option, parsed_spec, reviewed, spec,
    with_status,
};
use crate::common::{CIB_GEN, cib_gen};

fn pair(options: &str) -> String {
    cib([options, &nodes(&["a", "b"]), "", ""])
}

#[test]
fn names_changed_settings_and_removed_devices() {
    let base = merged(&pair(""), &["a", "b"]).document;
    for (line, expected) in [
        ("", ""),
        (
            "monitor-interval = \"120s\"",
            "sets `monitor interval=120s` in `fence-a`, `fence-b`",
        ),
        ("delay = \"20s\"", "sets `pcmk_delay_base=20s` in `fence-a`"),
        (
            "layout = \"hypervisor\"",
            "adds 1 fence device (`fence-h`); removes 2 fence devices (`fence-a`, `fence-b`) and 2 bans",
        ),
    ] {
        let spec = parsed_spec(&format!(
            "{line}\n[[hypervisor]]\nuri = \"{URI}\"\nguests = [\"a\", \"b\"]"
        ));
        assert_eq!(forced(&spec, &base).unwrap().changes().join("; "), expected);
    }
}

#[test]
fn next_step_fits_the_run() {
    let stderr = |base: &str, args: &[&str]| {
        cib_gen(&[&["--base", "-", "--uri", URI], args].concat(), base).stderr
    };
    let first = stderr(&pair(""), &["--diff", "a", "b"]);
    first.assert_has("Before you apply this, install cluster-glue");
    let script = format!("\"$0\" --base - --uri {URI} a:vm-a b | cat");
    let piped = Invocation::new("sh")
        .args(["-c", &script, CIB_GEN])
        .stdin(&*merged(&pair(""), &["a", "b"]).document);
    let later = piped.run().unwrap().stderr;
    later.assert_has("`cib-lint fencing --live --probe`.\n");
    later.assert_lacks("cluster-glue");
}

#[test]
fn refused_change_has_one_entry_for_its_node() {
    let base = cib([
        &option("o", "stonith-enabled", "false"),
        &nodes(&["a", "b", "c"]),
        "",
        "",
    ]);
    let base = with_status(&base, &(online(0, "a", "") + &online(1, "b", ""))).replacen(
        "<cib ",
        "<cib have-quorum=\"1\" ",
        1,
    );
    let stderr = cib_gen(&["--base", "-", "--diff", "--uri", URI, "a", "b"], &base).stderr;
    let entries = stderr
        .lines()
        .filter(|line| line.contains("`c`") && !line.starts_with("  help"));
    assert_eq!(entries.count(), 1, "{stderr}");
    stderr.assert_has("refuses this change");
    stderr.assert_lacks("Before you apply");
}

#[test]
fn warns_of_an_old_failure_of_a_core_check() {
    for (value, expected) in [("false", 1), ("true", 0)] {
        let base = merged(&pair(&option("o", "startup-fencing", value)), &["a", "b"]).document;
        let warnings = reviewed(&spec(&["a", "b"]), &base).unwrap().warnings();
        assert_eq!(warnings.len(), expected, "{warnings:?}");
        let checked = cib_gen(&["--check", "--base", "-", "--uri", URI, "a", "b"], &base);
        assert_eq!(
            (checked.code, checked.stderr.matches("warning: ").count()),
            (0, expected)
        );
        assert!(
            warnings
                .iter()
                .all(|warning| warning.text.ends_with("(startup-fencing-disabled)"))
        );
    }
}

#[test]
fn only_bytes_for_a_file_have_the_encoding_of_the_base() {
    let start = b"<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?><!-- b\xfcro -->";
    let base = SourceFile::decode("cib.xml", [start, pair("").as_bytes()].concat()).unwrap();
    let result = generate_reviewed(
        &spec(&["a", "b"]),
        &ClusterContext::of(&base),
        ReviewOptions::default(),
    )
    .unwrap();
    assert!(result.emit_for_file().unwrap().starts_with(start));
    let utf8 = "<?xml version=\"1.0\" encoding=\"UTF-8\"?><!-- b\u{fc}ro -->";
    assert!(result.emit().unwrap().starts_with(utf8.as_bytes()));
}

#[test]
fn names_of_formats_and_agents_parse() {
    for format in Format::ALL {
        assert_eq!(format.to_string().parse(), Ok(format));
    }
    for agent in Agent::ALL {
        assert_eq!(agent.to_string().parse(), Ok(agent));
    }
    assert!("yaml".parse::<Format>().is_err());
}

#[test]
fn warns_of_the_race_that_a_broken_device_hides() {
    let broken =
        device("bmc", &[("pcmk_host_list", "a")], "").replace("external/libvirt", "fence_ipmilan");
    let base = cib(["", &nodes(&["a", "b"]), &broken, ""]);
    let warnings = forced(&spec(&["a", "b"]), &base).unwrap().warnings();
    let races = warnings
        .iter()
        .filter(|warning| warning.text.contains("each other"));
    assert_eq!(races.count(), 1, "{warnings:?}");
}
