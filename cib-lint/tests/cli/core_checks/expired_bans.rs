//! The fencer still obeys a ban of a fence device after it has expired.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

/// Returns a pair with one shared device, which runs on `active`, and whose ban from `n1` has expired.
fn cib(id: &str, active: &str) -> String {
    let ban = format!(
        r##"<constraints><rsc_location id="{id}" rsc="sbd"><rule id="r" score="-INFINITY" boolean-op="and">
        <expression id="e" attribute="#uname" operation="eq" value="n1"/>
        <date_expression id="d" operation="lt" end="2020-01-01 00:00:00Z"/></rule></rsc_location>"##
    );
    let other = if active == "n1" { "n2" } else { "n1" };
    let cib = crate::support::running_cib::running(
        "primitive vip Dummy op monitor interval=10s\nlocation home vip 1: n1\n",
        &[(other, "vip"), (active, "sbd")],
    );
    cib.assert_has("<constraints>");
    cib.replace("<constraints>", &ban)
}

#[test]
fn banned_node_counts_only_if_it_runs_the_device() {
    let fencing = |active| Sandbox::new(&[]).feed(&["fencing", "-"], cib("x", active).as_bytes());
    let result = fencing("n2");
    result.assert_stdout_has("n2    CANNOT BE FENCED  `n1` may be unable");
    assert_eq!(fencing("n1").code, 0);
}

#[test]
fn command_fits_the_id_of_the_ban() {
    for (id, command) in [
        ("cli-ban-sbd-on-n1", "crm_resource --clear --expired"),
        ("moved", "cibadmin --delete --xml-text '<rsc_location id="),
    ] {
        for args in [
            &["fencing", "--format", "json", "-"],
            &["--format", "json", "-"][..],
            &["status", "--format", "json", "-"],
        ] {
            let output = Sandbox::new(&[])
                .feed(args, cib(id, "n2").as_bytes())
                .stdout;
            output.assert_has(command);
        }
    }
}

#[test]
fn fix_removes_the_ban() {
    let sandbox = Sandbox::new(&[("cib.xml", cib("moved", "n2").as_bytes())]);
    assert_eq!(sandbox.run(&["fencing", "cib.xml"]).code, 1);
    sandbox.run(&[
        "--fix",
        "--unsafe-fixes",
        "--select",
        "rule-expired",
        "cib.xml",
    ]);
    assert_eq!(sandbox.run(&["fencing", "cib.xml"]).code, 0);
}
