//! The program that loads the output is not its first reader, or is not `cibadmin`.

use super::{REPLACE, assert_applied, assert_refused, has_cibadmin, run, young};
use crate::bases::WEB;

const ID: &str = "(gen/deletes-configuration)";

/// Makes `base.xml` the cluster of this machine, and puts programs in place of `ssh`, `crm` and `pcs` that only save their input.
const MACHINE: &str = r#"export CIB_file=base.xml PATH=$PWD:$PATH
    for name in ssh crm pcs; do printf '#!/bin/sh\ncat >loaded\n' >$name; chmod +x $name; done"#;

#[test]
#[ignore = "offline: needs cibadmin"]
fn new_configuration_reaches_no_loader_beside_a_cluster() {
    if !has_cibadmin() {
        return;
    }
    for pipeline in [
        &*format!("gen | tee copy.xml | cat | {REPLACE} --scope configuration"),
        &format!("gen | tee >({REPLACE}) >copy.xml"),
        "gen | ssh node1 'cibadmin --replace --scope resources --xml-pipe'",
        "gen | cat | ssh node1 load.sh",
        "gen --format crmsh | crm configure load replace -",
        "gen | pcs cluster cib-push /dev/stdin --config",
    ] {
        let script = format!("{MACHINE}; {pipeline}");
        assert_refused(&script, &young(WEB), &young(WEB), ID);
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn other_readers_get_only_a_warning() {
    if !has_cibadmin() {
        return;
    }
    for pipeline in [
        "gen >new.xml",
        "gen | cat | grep ssh",
        "gen --format crmsh | crm configure load update -",
        "{ xml=$(gen); echo done; } | ssh log-host",
        "sleep 2 | ssh other-host & gen | cat",
    ] {
        let (ran, _) = run(&format!("{MACHINE}; {pipeline}"), &young(WEB), "");
        assert!(
            ran.code == 0 && ran.stderr.contains("this output ignores it"),
            "{pipeline}: {ran:?}"
        );
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn new_configuration_reaches_loader_if_nothing_is_lost() {
    if !has_cibadmin() {
        return;
    }
    let copied = format!("{MACHINE}; gen | tee copy.xml | {REPLACE}");
    assert_applied(&copied, &young(WEB), &young(""));
    for (flags, cluster) in [("--new", young(WEB)), ("", young(""))] {
        let script =
            format!("{MACHINE}; gen {flags} | ssh node1 cibadmin -Rp && cp loaded target.xml");
        assert_applied(&script, &cluster, "");
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn crm_never_takes_changes_for_the_whole_configuration() {
    if !has_cibadmin() {
        return;
    }
    let script = |method: &str| {
        format!(
            "{MACHINE}; gen --live --format crmsh | crm configure load {method} - && cp loaded target.xml"
        )
    };
    for method in ["replace", "push"] {
        assert_refused(&script(method), &young(WEB), "", ID);
    }
    assert_applied(&script("update"), &young(WEB), "");
}
