//! Inputs that show only a part of a cluster, or more than the cluster.

use crate::support::sandbox::Sandbox;

const CIB: &str = r#"<cib><configuration><crm_config/><nodes><node id="1" uname="n1">
<instance_attributes id="a"><nvpair id="b" name="site" value="east"/></instance_attributes></node></nodes>
<resources><primitive id="web" class="systemd" type="nginx"/></resources><constraints/></configuration></cib>"#;

#[test]
fn reports_skip_the_messages_of_ssh() {
    let saved = format!("[sudo] password for ha: \r\n{CIB}\r\nConnection to n1 closed.\r\n");
    let ran = Sandbox::new(&[]).feed(&["export", "-"], saved.as_bytes());
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("east");
    ran.assert_stderr_has("skipped the text");
    assert_eq!(
        Sandbox::new(&[])
            .feed(&["export", "-"], saved.repeat(2).as_bytes())
            .code,
        2
    );
}

#[test]
fn sibling_elements_are_a_part_of_a_cib() {
    let pasted = br#"<primitive id="a" class="ocf" provider="heartbeat" type="IPaddr2"/>
<rsc_order id="one" first="a" then="b"/>
<rsc_order id="two" first="b" then="a"/>"#;
    let ran = Sandbox::new(&[]).feed(&["-"], pasted);
    ran.assert_stdout_has("parameter-missing");
    ran.assert_stdout_lacks("xml-syntax");
    ran.assert_stdout_lacks("does not exist");
    ran.assert_stdout_lacks("[constraint-about-nothing]");
}

#[test]
fn stop_during_maintenance_is_a_trap() {
    let script = b"pcs property set maintenance-mode=true\npcs resource disable web\n";
    let ran = Sandbox::new(&[("cib.xml", CIB.as_bytes()), ("a.sh", script)])
        .run(&["diff", "cib.xml", "a.sh"]);
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stdout_has("keeps running");
}
