//! The program that loads the output is not its first reader, or is not `cibadmin`.

use cib_tests::run::as_root;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use super::{REPLACE, assert_applied, assert_refused, has_cibadmin, run, young};
use crate::bases::WEB;

const ID: &str = "(gen/deletes-configuration)";

/// Makes `base.xml` the cluster of this machine, and puts programs in place of `ssh`, `crm` and `pcs` that only save their input.
const MACHINE: &str = r"export CIB_file=base.xml PATH=$PWD:$PATH
    for name in ssh crm pcs; do printf '#!/bin/sh\ncat >loaded\n' >$name; chmod +x $name; done";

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
        "gen | crm configure load xml replace -",
        &format!("env {REPLACE} --scope configuration < <(gen)"),
        "CIB_file=target.xml exec cibadmin --replace --scope configuration --xml-file <(gen)",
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
        "gen --format json | ssh log-host",
        "xml=$(gen); : cibadmin --replace --xml-pipe",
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

/// crm takes the missing output of a refusal for an empty configuration.
#[test]
#[ignore = "offline: needs cibadmin and crm"]
fn real_crm_keeps_the_services() {
    if !require("pipes into crm", &[Tool::Cibadmin, Tool::Crm]) {
        return;
    }
    let root = as_root().join(" ");
    let script = |flags: &str, method: &str| {
        format!(
            "export CIB_file=$PWD/target.xml HOME=$PWD; gen {flags} | {root} unshare --net crm -F configure load {method} -"
        )
    };
    for (flags, method) in [
        ("--live --format crmsh", "push"),
        ("--live", "replace"),
        ("", "xml replace"),
        ("--base missing.xml", "xml replace"),
        ("--misspelt", "xml push"),
    ] {
        assert_refused(&script(flags, method), "", &young(WEB), "crm was stopped");
    }
    for (flags, method) in [("--format crmsh", "update"), ("--live", "xml replace")] {
        assert_applied(&script(flags, method), "", &young(WEB)).assert_has("Dummy");
    }
}
