//! Tests SBD as the second level behind the libvirt devices.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{ClusterContext, Encryption, Error, Generated, Note, Problem, Spec};
use cib_model::{SourceFile, Version};
use cib_tests::text::Assertions as _;

use crate::bases::{ON, cib, findings, generate, nodes, option};

const GUESTS: &str = r#"
[[hypervisor]]
uri = "qemu+ssh://root@h1/system"
guests = ["a"]
[[hypervisor]]
uri = "qemu+ssh://root@h2/system"
guests = ["b", "c"]
"#;

const DISKS: &str = "[sbd]\ndevices = [\"/dev/disk/by-id/x\"]\n";
const WATCHDOG: &str = "[sbd]\nwatchdog-timeout = \"10s\"\n";

fn try_generate(
    spec: &str,
    base: Option<&str>,
    pacemaker: Option<Version>,
) -> Result<Generated, Error> {
    let spec = Spec::from_toml(spec, Encryption::Required)?;
    let base = base.map(|base| SourceFile::new("base", base));
    let context = ClusterContext {
        base: base.as_ref(),
        pacemaker,
        ..ClusterContext::default()
    };
    generate(&spec, &context)
}

#[track_caller]
fn generated(sbd: &str, base: Option<&str>) -> Generated {
    try_generate(&format!("{sbd}{GUESTS}"), base, None).unwrap()
}

fn options(generated: &Generated) -> Vec<(&str, &str)> {
    let options = generated.plan.options.iter();
    options.map(|own| (own.name, own.value.as_str())).collect()
}

#[test]
fn one_sbd_device_fences_all_guests() {
    let fresh = generated(DISKS, None);
    let sbd = fresh.plan.devices.last().unwrap();
    assert_eq!(
        (sbd.id.as_str(), sbd.agent.as_str()),
        ("fence-sbd", "fence_sbd")
    );
    assert_eq!(sbd.parameter("devices"), Some("/dev/disk/by-id/x"));
    assert_eq!(sbd.parameter("pcmk_host_list"), Some("a b c"));
    assert_eq!(sbd.bans, [""; 0]);
    let seconds = fresh.plan.levels.iter().filter(|level| level.index == 2);
    assert!(seconds.clone().all(|level| level.devices == ["fence-sbd"]));
    assert_eq!(seconds.count(), 3);
    assert!(fresh.plan.notes.contains(&Note::SbdHasToRun));
    assert_eq!(findings(&fresh.document), [""; 0]);
    assert_eq!(generated(DISKS, Some(&fresh.document)).edits, []);
}

#[test]
fn long_message_wait_raises_timeouts() {
    let limit = |wait: &str| {
        let spec = format!("{DISKS}message-wait = \"{wait}\"\n");
        let fresh = generated(&spec, None);
        let sbd = fresh.plan.devices.last().unwrap();
        ["pcmk_reboot_timeout", "pcmk_off_timeout"]
            .map(|name| sbd.parameter(name).map(str::to_owned))
    };
    assert_eq!(limit("50s"), [None, None]);
    // The timeout is `message-wait` plus 20%, plus the agent's own 20 seconds.
    assert_eq!(
        limit("2min"),
        [Some("164".to_owned()), Some("164".to_owned())]
    );
}

#[test]
fn diskless_sbd_sets_watchdog_timeout_and_levels() {
    let base = cib([ON, &nodes(&["a", "b", "c"]), "", ""]);
    let merged = generated(WATCHDOG, Some(&base));
    assert_eq!(options(&merged), [("stonith-watchdog-timeout", "10s")]);
    let seconds = merged.plan.levels.iter().filter(|level| level.index == 2);
    assert!(seconds.clone().all(|level| level.devices == ["watchdog"]));
    assert_eq!(seconds.count(), 3);
    assert!(merged.plan.notes.contains(&Note::SbdRunsFirst));
    assert_eq!(findings(&merged.document), [""; 0]);
    assert_eq!(generated(WATCHDOG, Some(&merged.document)).edits, []);
    // Pacemaker before 2.1.8 gives up after 60 seconds.
    let long = generated(&WATCHDOG.replace("10s", "90s"), Some(&base));
    let expected = [
        ("stonith-timeout", "110s"),
        ("stonith-watchdog-timeout", "90s"),
    ];
    assert_eq!(options(&long), expected);
    let newest = try_generate(
        &format!("{WATCHDOG}{GUESTS}"),
        None,
        Some(Version::new(3, 0, 2)),
    )
    .unwrap();
    assert!(options(&newest).contains(&("fencing-watchdog-timeout", "10")));
}

#[test]
fn rejects_watchdog_if_sbd_is_not_running() {
    let none = option("cib-bootstrap-options", "have-watchdog", "false");
    let base = cib([&none, &nodes(&["a", "b", "c"]), "", ""]);
    let error = try_generate(&format!("{WATCHDOG}{GUESTS}"), Some(&base), None).unwrap_err();
    assert_eq!(error.problem, Problem::NoWatchdog);
    assert_eq!(&base[error.place.unwrap().span.range()], "false");
}

#[test]
fn warns_about_diskless_sbd_with_two_nodes() {
    let two = GUESTS.replace("\"b\", \"c\"", "\"b\"");
    let fresh = try_generate(&format!("{WATCHDOG}{two}"), None, None).unwrap();
    assert!(fresh.plan.notes.contains(&Note::WatchdogsOfTwo));
}

#[test]
fn rejects_foreign_sbd_device() {
    let theirs = r#"<primitive id="stonith-sbd" class="stonith" type="fence_sbd"><instance_attributes id="i"><nvpair id="i1" name="devices" value="/dev/x"/></instance_attributes></primitive>"#;
    let base = cib([ON, &nodes(&["a", "b", "c"]), theirs, ""]);
    let error = try_generate(&format!("{DISKS}{GUESTS}"), Some(&base), None).unwrap_err();
    assert!(matches!(error.problem, Problem::Foreign { .. }), "{error}");
}

#[test]
fn rejects_invalid_sbd_settings_with_span() {
    let refused = |sbd: &str, guests: &str| {
        let spec = format!("{sbd}{guests}");
        let error = try_generate(&spec, None, None).unwrap_err();
        let place = error.place.map(|place| spec[place.span.range()].to_owned());
        (error.to_string(), place.unwrap_or_default())
    };
    let both = format!("{DISKS}watchdog-timeout = \"10s\"\n");
    for (sbd, says) in [
        ("[sbd]\n", "neither `devices` nor"),
        (both.as_str(), "both `devices` and"),
        (
            "[sbd]\nwatchdog-timeout = \"10s\"\nmessage-wait = \"9s\"\n",
            "no `devices`",
        ),
        ("[sbd]\ndevices = []\n", "SBD can use one or three"),
        (
            "[sbd]\ndevices = [\"/dev/a\", \"/dev/b\"]\n",
            "SBD can use one or three",
        ),
        (
            "[sbd]\ndevices = [\"/dev/a\", \"/dev/a\"]\n",
            "the same disk twice",
        ),
        ("[sbd]\ndevices = [\"/dev/a b\"]\n", "as a disk"),
        ("[sbd]\ndevices = [\"/tmp/a\"]\n", "as a disk"),
        (
            "[sbd]\nwatchdog-timeout = \"0s\"\n",
            "shorter than a second",
        ),
    ] {
        let (message, place) = refused(sbd, GUESTS);
        assert!(
            message.contains(says) && !place.is_empty(),
            "{sbd}: {message} at {place}"
        );
    }
    let containers = GUESTS.replace("qemu+ssh://root@h2/system", "lxc+ssh://root@h2/");
    refused(DISKS, &containers)
        .0
        .assert_has("`b` is a container");
    let second = format!(
        "{GUESTS}second-level = {{ agent = \"fence_ipmilan\", parameters = {{ ip = \"bmc\" }} }}\n"
    );
    refused(DISKS, &second).0.assert_has("`b` cannot use both");
}

#[test]
fn warns_if_the_levels_leave_out_a_device_without_a_list() {
    let own = r#"<primitive id="old" class="stonith" type="external/sbd"/>"#;
    let base = cib(["", &nodes(&["a", "b"]), own, ""]);
    let base = SourceFile::new("base", base);
    let guests = "[[hypervisor]]\nuri = 'qemu+ssh://root@h/system'\nguests = ['a', 'b']\n";
    for (sbd, expected) in [("[sbd]\ndevices = ['/dev/disk/by-id/x']\n", 2), ("", 0)] {
        let spec = Spec::from_toml(&[guests, sbd].concat(), Encryption::Required).unwrap();
        let notes = cib_gen::plan(&spec, &ClusterContext::of(&base))
            .unwrap()
            .notes;
        let is_unused =
            |note: &&Note| matches!(note, Note::NoLongerTried { device, .. } if device == "old");
        assert_eq!(
            notes.iter().filter(is_unused).count(),
            expected,
            "{notes:?}"
        );
    }
}
