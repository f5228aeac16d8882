//! Rule and schema selection: `--category`, `--schema` and `--target`.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

/// Valid under schema 3.9. Fencing is disabled, and the bundle needs schema 2.8 or later.
const VALID: &str = r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <bundle id="web"><docker image="nginx" masters="1"/></bundle>
    </resources>
    <constraints/>
  </configuration>
</cib>
"#;

fn lint(text: &str, arguments: &[&str]) -> RunOutput {
    let arguments = [arguments, &["cib.xml"]].concat();
    Sandbox::new(&[("cib.xml", text.as_bytes())]).run(&arguments)
}

#[test]
fn schema_category_exit_code_reflects_validity() {
    let verdict = ["--category", "schema", "--fail-on", "error"];
    let result = lint(VALID, &verdict);
    assert_eq!((result.code, &*result.stdout), (0, ""));
    let result = lint(&VALID.replace("docker image", "docker imago"), &verdict);
    assert_eq!(result.code, 1);
    assert_eq!(
        result.stdout,
        "cib.xml:10:32: error[unknown-attribute] `imago` is not an attribute of `docker`\n"
    );
    // The other categories do have findings, which did not affect the exit code above.
    assert_eq!(lint(VALID, &["--fail-on", "warning"]).code, 1);
}

#[test]
fn accepts_several_categories() {
    let result = lint(VALID, &["--category", "schema,safety"]);
    result.assert_stdout_has("[fencing-disabled]");
    let result = lint(VALID, &["--category", "style"]);
    assert_eq!((result.code, &*result.stdout), (0, ""));
    let result = lint(VALID, &["--category", "colour"]);
    assert_eq!(result.code, 2);
    result.assert_stderr_has("possible values: schema, safety");
}

#[test]
fn selects_schema_by_number_or_name() {
    for schema in ["2.5", "pacemaker-2.5"] {
        let result = lint(VALID, &["--category", "schema", "--schema", schema]);
        assert_eq!(
            result.stdout,
            "cib.xml:10:8: error[not-in-schema] `bundle` in `resources` requires schema 2.8 or later: \
             the configuration is checked with `pacemaker-2.5`\n"
        );
        assert_eq!(result.code, 1);
    }
    let result = lint(VALID, &["--schema", "5.0"]);
    assert_eq!(result.code, 2);
    result.assert_stderr_has("`pacemaker-1.0` to `pacemaker-4.0`");
}

#[test]
fn section_uses_newest_or_requested_schema() {
    let section = r#"<resources>
  <master id="db"><primitive id="pg" class="systemd" type="postgresql"/></master>
</resources>
"#;
    let result = lint(section, &["--category", "schema"]);
    assert_eq!(
        result.stdout,
        "cib.xml:2:4: error[not-in-schema] `master` in `resources` was removed in schema 4.0: \
         the configuration is checked with `pacemaker-4.0`\n"
    );
    assert_eq!(
        lint(section, &["--category", "schema", "--schema", "3.9"]).code,
        0
    );
    // Uses the newest schema that this Pacemaker release supports.
    assert_eq!(
        lint(section, &["--category", "schema", "--pacemaker", "2.1.5"]).code,
        0
    );
}

#[test]
fn target_runs_only_upgrade_rules() {
    let result = lint(VALID, &["--target", "3.0"]);
    result.assert_stdout_has("[bundle-masters]");
    result.assert_stdout_lacks("[fencing-disabled]");
    let result = lint(VALID, &["--target", "3.0", "--category", "safety"]);
    assert_eq!(result.code, 2);
}

/// A cluster whose fencing timeout is long enough everywhere except in a cloud.
const WITH_FENCING_TIMEOUT: &str = r#"<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="t" name="stonith-timeout" value="150s"/></cluster_property_set></crm_config>"#;

#[test]
fn profile_adds_vendor_recommendations() {
    assert_eq!(lint(WITH_FENCING_TIMEOUT, &[]).code, 0);
    assert_eq!(lint(WITH_FENCING_TIMEOUT, &["--profile", "sbd"]).code, 0);
    let result = lint(
        WITH_FENCING_TIMEOUT,
        &["--profile", "sbd", "--profile", "aws"],
    );
    assert_eq!(result.code, 1, "{}", result.stdout);
    let expected = "warning[profile-option-differs] `stonith-timeout` is `150s`: the profile `aws` recommends at least `600`";
    result.assert_stdout_has(expected);
    assert_eq!(
        lint(WITH_FENCING_TIMEOUT, &["--profile=sbd,aws"]).stdout,
        result.stdout
    );
}

#[test]
fn unknown_profile_exits_2_with_suggestion() {
    let result = lint(WITH_FENCING_TIMEOUT, &["--profile", "azur"]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result.assert_stderr_has("'azure'");
}

#[test]
fn conflicting_profiles_exit_2() {
    let result = lint(WITH_FENCING_TIMEOUT, &["--profile", "azure,aws"]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result.assert_stderr_has("a cluster has one platform");
    assert_eq!(
        lint(WITH_FENCING_TIMEOUT, &["--profile", "aws,aws"]).code,
        1
    );
}

/// A ban that expires at the end of June in the nodes' time zone.
const BAN: &str = r##"<constraints>
  <rsc_location id="cli-ban-db-on-node1" rsc="db">
    <rule id="ban" score="-INFINITY">
      <expression id="ban-node" attribute="#uname" operation="eq" value="node1"/>
      <date_expression id="ban-end" operation="lt" end="2026-06-30T20:00:00"/>
    </rule>
  </rsc_location>
</constraints>
"##;

#[test]
fn expiry_depends_on_now_option() {
    let at = |now| {
        lint(
            BAN,
            &["--category", "state", "--fail-on", "info", "--now", now],
        )
    };
    for now in [
        "2026-06-30",
        "2026-07-01T07:59:59Z",
        "2026-07-01 09:59 +02:00",
    ] {
        assert_eq!((at(now).code, at(now).stdout.as_str()), (0, ""), "{now}");
    }
    for now in ["2026-07-02", "2026-07-01T08:00", "2027-W01-1"] {
        let result = at(now);
        assert_eq!(result.code, 1, "{now}");
        result.assert_stdout_has("info[rule-expired]");
        assert_eq!(result.stdout, at(now).stdout);
    }
    // The system clock is the default.
    let result = lint(
        &BAN.replace("2026", "2016"),
        &["--category", "state", "--fail-on", "info"],
    );
    assert_eq!(result.code, 1);
    let result = lint(
        &BAN.replace("2026", "9000"),
        &["--category", "state", "--fail-on", "info"],
    );
    assert_eq!(result.code, 0);
}

#[test]
fn invalid_now_is_a_usage_error() {
    for now in ["tomorrow", "2026-02-30", "12:00"] {
        assert_eq!(lint(BAN, &["--now", now]).code, 2, "{now}");
    }
}

#[test]
fn a_target_may_be_a_platform() {
    let resources = r#"<resources>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr"/>
<primitive id="web" class="lsb" type="nginx"/>
<primitive id="check" class="nagios" type="check_tcp"/>
</resources>"#;
    let result = lint(resources, &["--target", "SLES-16"]);
    assert_eq!(result.code, 1);
    result.assert_stdout_has("[agent-removed]");
    let lsb = "the agent class `lsb` of `web` is not supported on SLES 16";
    result.assert_stdout_has(lsb);
    // The upgrade rules for the platform's Pacemaker release also run.
    let nagios = "the upgrade removes `check`";
    result.assert_stdout_has(nagios);
    let result = lint(resources, &["--target", "debian-12"]);
    result.assert_stdout_lacks("[agent-removed]");
    let result = lint(resources, &["--target", "sles-17"]);
    assert_eq!(result.code, 2);
    result.assert_stderr_has("`sles-16`");
}

#[test]
fn rejects_target_release_that_does_not_exist() {
    for target in ["16", "9", "9.4", "4.0.0", "0", "15.6"] {
        let result = lint(VALID, &["--target", target]);
        assert_eq!((result.code, &*result.stdout), (2, ""), "{target}");
        for part in ["is not a known release", "`el-9`", "`sles-16`"] {
            result.assert_stderr_has(part);
        }
    }
    for target in ["1.1.24", "2", "3.0.9"] {
        assert_ne!(lint(VALID, &["--target", target]).code, 2, "{target}");
    }
}

#[test]
fn verdict_names_both_ends_of_the_upgrade() {
    let verdict = |cib: &str, options: &[&str]| {
        let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
        sandbox
            .run(&[options, &["--format", "fancy", "cib.xml"]].concat())
            .stdout
    };
    let known = r#"<crm_config><cluster_property_set id="s"><nvpair id="v" name="dc-version" value="2.1.5"/></cluster_property_set></crm_config>"#;
    let el9 = "Enterprise Linux 9 (Pacemaker 2.1.10)";
    for (target, end) in [
        ("3.0", "Pacemaker 3.0.0"),
        ("sles16", "SLES 16 (Pacemaker 3.0.2)"),
        ("el9", el9),
        ("rhel-9", el9),
        ("RHEL 9", el9),
        ("rhel9", el9),
        ("trixie", "Debian 13 (Pacemaker 3.0.0)"),
    ] {
        let text = verdict(known, &["--target", target]).replace("\n  ", " ");
        let start = format!("Passed: cib.xml for the upgrade from Pacemaker 2.1.5 to {end}");
        text.assert_starts(&start);
    }
    let upstart = r#"<resources><primitive id="web" class="upstart" type="web"/></resources>"#;
    let expected =
        "Failed: 1 error in cib.xml for the upgrade from an unknown release to Pacemaker 3.0.0\n";
    verdict(upstart, &["--target", "3.0"]).assert_has(expected);
    let given = verdict(upstart, &["--target", "3.0", "--pacemaker", "2.0.5"]);
    given.assert_has("from Pacemaker 2.0.5 to");
    verdict(known, &[]).assert_lacks("upgrade");
}

#[test]
fn upgrade_check_has_no_core_checks() {
    let sandbox = Sandbox::new(&[("cib.xml", crate::CLEAN.as_bytes())]);
    let summary = |options: &[&str]| {
        sandbox
            .run(&[options, &["--format", "fancy", "cib.xml"]].concat())
            .stdout
    };
    summary(&["--target", "3.0"]).assert_lacks("self-fencing");
    summary(&[]).assert_has("self-fencing");
}

#[test]
fn target_reports_a_port_that_the_upgrade_breaks() {
    let resources = r#"<resources><primitive id="f" class="stonith" type="fence_xvm"><instance_attributes id="p">
        <nvpair id="l" name="pcmk_host_list" value="node1"/><nvpair id="v" name="port" value="vm1"/>
        </instance_attributes></primitive></resources>"#;

    for (target, is_broken) in [("3.0.0", false), ("el-10", true)] {
        let result = lint(resources, &["--pacemaker", "2.1.10", "--target", target]);
        let has_error = result.stdout.contains("error[fence-plug-fixed]");
        assert_eq!(has_error, is_broken, "{result:?}");
    }
}
