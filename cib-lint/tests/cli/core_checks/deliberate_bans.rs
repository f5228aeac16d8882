//! A ban of a device from another node than its target may mean crossed host lists, unless it is evidently deliberate.

use serde_json::Value;

use crate::support::sandbox::Sandbox;

const CLUSTER: &str = "\
node 1: n1
node 2: n2
node 3: n3
primitive st-a stonith:fence_xvm params pcmk_host_map=n1:vm-a op monitor interval=60s
primitive st-b stonith:fence_xvm params pcmk_host_map=n2:vm-b op monitor interval=60s
primitive st-c stonith:fence_xvm params pcmk_host_map=n3:vm-c op monitor interval=60s
primitive vip Dummy
primitive shop Dummy
location l1 st-a -inf: n3
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync
";

/// Returns the finding about the missing ban of `st-a` from its target.
fn finding(more: &str) -> Value {
    let text = [CLUSTER, more].concat();
    let ran = Sandbox::new(&[("cib.crm", text.as_bytes())]).run(&["--format=json", "cib.crm"]);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    let mut findings = report["findings"].as_array().unwrap().iter();
    let is_wanted = |finding: &&Value| {
        finding["rule"] == "fence-device-without-ban" && finding["subject"]["id"] == "st-a"
    };
    findings.find(is_wanted).unwrap().clone()
}

#[test]
fn deliberate_ban_is_kept_and_casts_no_doubt() {
    for more in [
        "location l2 vip -inf: n3\ncolocation c inf: shop vip\n",
        "group g vip shop\nlocation l2 vip -inf: n3\n",
        "group g vip shop\nlocation l2 g -inf: n3\nprimitive ping ocf:pacemaker:ping params host_list=192.0.2.1\nclone pings ping\n",
        "location l2 st-b -inf: n3\n",
    ] {
        let finding = finding(more);
        assert_eq!(finding["severity"], "info", "{more}");
        assert!(
            finding["help"]
                .as_str()
                .unwrap()
                .starts_with("ban `st-a` from `n1`"),
            "{finding:#}"
        );
    }
}

#[test]
fn other_ban_still_casts_doubt() {
    for more in [
        "",
        "location l2 vip -inf: n3\n",
        "location l2 vip -inf: n3\ncolocation c 100: shop vip\n",
        "location l2 vip -inf: n3\ncolocation c inf: vip shop\n",
        "location l2 vip -inf: n3\nclone shops shop meta promotable=true\n",
        "clone vips vip\nclone shops shop\n",
        // The ban of the device for `n3` was copied.
        "location l2 st-b -inf: n3\nlocation l3 st-c -inf: n3\n",
    ] {
        let finding = finding(more);
        assert_eq!(finding["severity"], "warning", "{more}");
        assert!(
            finding["help"]
                .as_str()
                .unwrap()
                .contains("if that ban is deliberate"),
            "{finding:#}"
        );
    }
}

#[test]
fn copied_ban_in_a_pair_is_fixed() {
    let pair = "node 1: n1\nnode 2: n2\n\
        primitive st-n1 stonith:fence_xvm params pcmk_host_list=n1 pcmk_delay_base=10s op monitor interval=60s\n\
        primitive st-n2 stonith:fence_xvm params pcmk_host_list=n2 op monitor interval=60s\n\
        primitive vip Dummy\nprimitive shop Dummy\ncolocation c inf: shop vip\n\
        location l1 st-n1 -inf: n1\nlocation l2 st-n2 -inf: n1\n\
        property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n";
    for more in ["", "location l3 vip -inf: n1\n"] {
        let text = [pair, more].concat();
        let sandbox = Sandbox::new(&[("cib.crm", text.as_bytes())]);
        assert_eq!(sandbox.run(&["cib.crm"]).code, 1);
        let ran = sandbox.run(&["--diff", "--unsafe-fixes", "cib.crm"]);
        ran.assert_stdout_has("+location l2 st-n2 -inf: n2");
    }
}
