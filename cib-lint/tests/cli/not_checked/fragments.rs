//! What an input cannot show is neither an alarm nor a pass.

use crate::support::sandbox::Sandbox;

const XML: &str = r#"<configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
  <instance_attributes id="a"><nvpair id="a1" name="ip" value="192.0.2.1"/></instance_attributes>
  <instance_attributes id="b"><nvpair id="b1" name="nic" value="eth0"/></instance_attributes>
</primitive></resources><constraints/></configuration>"#;

fn with_pcs_config(locations: &str) -> Sandbox {
    let text = format!(
        "Cluster Name:
Corosync Nodes:
 n1
Pacemaker Nodes:
 n1

Resources:
  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
    Attributes: a
      ip=192.0.2.1

Location Constraints:
{locations}
Cluster Properties:
"
    );
    Sandbox::new(&[("cib.xml", XML.as_bytes()), ("pcs.txt", text.as_bytes())])
}

#[test]
fn set_that_pcs_omits_is_no_change() {
    let ran = with_pcs_config("").run(&["diff", "--fail-on", "change", "cib.xml", "pcs.txt"]);
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("not compared: `nic`");
}

#[test]
fn node_attribute_that_pcs_omits_is_unknown() {
    let rule = "  Resource: vip\n    Constraint: l\n      Rule: score=-INFINITY (id:r)\n        Expression: site ne a (id:e)\n";
    let ran = with_pcs_config(rule).run(&["drill", "pcs.txt"]);
    ran.assert_stdout_has("`site`");
    ran.assert_stdout_lacks("DOWN");
}

#[test]
fn constraints_without_resources_get_a_note() {
    let orders =
        b"<rsc_order id='x' first='a' then='b'/>\n<rsc_order id='y' first='b' then='a'/>\n";
    let ran = Sandbox::new(&[("paste.txt", orders)]).run(&["paste.txt"]);
    ran.assert_stderr_has("not checked: loops");
}

#[test]
fn attributes_and_capacities_are_omitted_separately() {
    const CONFIG: &str = "Pacemaker Nodes:
 n1 n2
Resources:
 Resource: a (class=ocf provider=pacemaker type=Dummy)
  Utilization: cpu=4
 Resource: b (class=ocf provider=pacemaker type=Dummy)
Colocation Constraints:
  a with b (score:INFINITY) (node-attribute:site) (id:c)
Cluster Properties:
 placement-strategy: balanced
";
    for (shown, expected) in [
        ("", [false, false]),
        ("Node Attributes:\n n1: rack=1\n", [false, false]),
        ("Node Utilization:\n n1: cpu=2\n", [false, true]),
    ] {
        let text = [CONFIG, shown].concat();
        let ran = Sandbox::new(&[("pcs.txt", text.as_bytes())]).run(&["--format=json", "pcs.txt"]);
        let rules = ["colocation-attribute-undefined", "demand-above-capacity"];
        assert_eq!(
            rules.map(|rule| ran.stdout.contains(rule)),
            expected,
            "{ran:?}"
        );
    }
}
