//! The sources of the corosync release, and their effect on the findings.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

/// Two rings, as corosync 2 configures them.
const RINGS: &str = "totem {
  version: 2
  cluster_name: erp
  rrp_mode: passive
  transport: udpu
  interface {
    ringnumber: 0
  }
  interface {
    ringnumber: 1
  }
}
nodelist {
  node {
    ring0_addr: 192.0.2.1
    ring1_addr: 198.51.100.1
  }
}
quorum {
  provider: corosync_votequorum
}
";

const REFUSED: &str = "error[corosync-too-many-links]";

fn sandbox() -> Sandbox {
    Sandbox::new(&[("corosync.conf", RINGS.as_bytes())])
}

#[test]
fn unknown_release_gives_only_infos() {
    let result = sandbox().run(&["corosync.conf"]);
    assert_eq!(result.code, 0, "{}", result.stdout);
    result.assert_stdout_has("release is not known");
}

#[test]
fn flag_overrides_setting() {
    let sandbox = sandbox();
    sandbox.write("cib-lint.toml", "corosync-version = \"3.1\"\n");
    sandbox.run(&["corosync.conf"]).assert_stdout_has(REFUSED);
    let result = sandbox.run(&["--corosync-version", "2.4", "corosync.conf"]);
    assert_eq!(result.code, 0, "{}", result.stdout);
    result.assert_stdout_lacks("corosync-setting-removed");
}

#[test]
fn file_for_corosync_1_has_one_finding() {
    let text = "totem {\n  version: 2\n  secauth: on\n}\nservice {\n  name: pacemaker\n}\n";
    let sandbox = Sandbox::new(&[("corosync.conf", text.as_bytes())]);
    let found = "[quorum-provider-missing] this file was written for corosync 1";
    let unknown = sandbox.run(&["corosync.conf"]).stdout;
    unknown.assert_has(&format!("warning{found}"));
    assert_eq!(unknown.matches("corosync.conf:").count(), 1, "{unknown}");
    let with = |release| {
        sandbox
            .run(&["--corosync-version", release, "corosync.conf"])
            .stdout
    };
    with("1.4").assert_has(&format!("info{found}"));
    with("2.4").assert_has("no quorum provider is set");
}

#[test]
fn package_list_overrides_pacemaker_release() {
    for (package, is_refused) in [("corosync-2.4.6-1.x86_64", false), ("none", true)] {
        let text = format!(
            "#==[ Command ]==#\n# rpm -qa\n{package}\n\
             #==[ Command ]==#\n# /usr/sbin/cibadmin -Q\n<resources/>\n\
             #==[ Configuration File ]==#\n# /etc/corosync/corosync.conf\n{RINGS}"
        );
        let sandbox = Sandbox::new(&[("ha.txt", text.as_bytes())]);
        let result = sandbox.run(&["--pacemaker", "3.0", "ha.txt"]);
        assert_eq!(result.stdout.contains(REFUSED), is_refused, "{package}");
    }
}

#[test]
fn target_reports_what_the_upgrade_breaks() {
    let result = sandbox().run(&["--target", "sles-16", "corosync.conf"]);
    let expected = "error[corosync-upgrade-breaks] the transport `udpu` supports only one link";
    result.assert_stdout_has(expected);
}

#[test]
fn corosync_3_2_needs_knet_and_encryption() {
    const REFUSED: &str = "error[corosync-crypto-refused]";
    // The findings for 3.1, for 3.2, and without a release.
    for (totem, old, new, unknown) in [
        (
            "transport: udpu",
            "info[corosync-transport-outdated]",
            REFUSED,
            "info[corosync-transport-outdated]",
        ),
        (
            "transport: knet\nsecauth: off",
            "info[corosync-unencrypted]",
            REFUSED,
            "info[corosync-unencrypted]",
        ),
        (
            "transport: knet\ncrypto_cipher: none\ncrypto_hash: sha256",
            "",
            REFUSED,
            "",
        ),
        (
            "transport: knet",
            "info[corosync-unencrypted]",
            "",
            "info[corosync-unencrypted]",
        ),
        (
            "transport: knet\ncrypto_cipher: aes256",
            REFUSED,
            "",
            REFUSED,
        ),
        ("transport: knet\nsecauth: on", "", "", ""),
    ] {
        let conf = format!("totem {{\nversion: 2\n{totem}\n}}\n");
        let sandbox = Sandbox::new(&[("corosync.conf", conf.as_bytes())]);
        let rules =
            "--select=corosync-crypto-refused,corosync-unencrypted,corosync-transport-outdated";
        for (release, finding) in [(Some("3.1.9"), old), (Some("3.2.0"), new), (None, unknown)] {
            let mut args = vec![rules, "corosync.conf"];
            args.extend(
                release
                    .iter()
                    .flat_map(|release| ["--corosync-version", release]),
            );
            let output = sandbox.run(&args).stdout;
            let expected = usize::from(!finding.is_empty());
            assert!(
                output.lines().count() == expected && output.contains(finding),
                "{totem}, {release:?}: {output}"
            );
            if release.is_none() && !finding.is_empty() {
                output.assert_has(" 3.2");
            }
        }
    }
}
