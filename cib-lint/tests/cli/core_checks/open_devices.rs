//! Devices that are disabled, or may need a newer agent.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

fn report(cib: &str, arguments: &[&str]) -> String {
    let sandbox = Sandbox::new(&[("cib.crm", cib.as_bytes())]);
    let ran = sandbox.run(&[arguments, &["--format=text", "cib.crm"]].concat());
    ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn shared_machine_comes_before_enabling_device() {
    let disabled = |map: &str| {
        format!(
            "node 1: a\nnode 2: b\nprimitive fence-a stonith:fence_xvm params pcmk_host_map=a:vm1\n\
             primitive fence-b stonith:fence_xvm params pcmk_host_map={map} meta target-role=Stopped\nproperty options: cluster-name=lab\n"
        )
    };
    let text = report(&disabled("b:vm1"), &["--commands=pcs"]);
    text.assert_has("help: first check the target of `fence-b`: domain `vm1`");
    text.assert_lacks("help: enable");
    text.assert_lacks("help: remove `target-role`");
    text.assert_lacks("pcs stonith enable");

    let working = "primitive fence-b2 stonith:fence_xvm params pcmk_host_map=b:vm2\n";
    let text = report(&(disabled("b:vm1") + working), &[]);
    text.assert_lacks("fence-plug-shared");
    text.assert_has("help: first check the target");

    let text = report(&disabled("b:vm2"), &[]);
    text.assert_lacks("fence-plug-shared");
    text.assert_has("help: remove `target-role`");
}

#[test]
fn unknown_token_leaves_missing_login_open() {
    for (parameters, verdict) in [
        ("ip=vcenter token_script=/etc/token.sh", "not checked"),
        ("ip=vcenter colour=red", "FAILED"),
        ("token_script=/etc/token.sh", "FAILED"),
    ] {
        let text = format!(
            "node 1: a\nnode 2: b\nprimitive vms stonith:fence_vmware_rest params {parameters} ssl=1 pcmk_host_map=\"a:1;b:2\" pcmk_delay_max=15\n\
             property options: dc-version=3.0.1\n"
        );
        let text = report(&text, &[]);
        for check in ["fencing", "connections"] {
            assert!(
                text.contains(&format!("{check} {verdict}")),
                "{parameters}: {text}"
            );
        }
    }
}

#[test]
fn race_of_a_further_device_keeps_the_survivor() {
    let text = report(
        "node 1: a\nnode 2: b\nprimitive fence-a stonith:fence_xvm params pcmk_host_map=a:vm1\n\
         primitive fence-b stonith:fence_xvm params pcmk_host_map=b:vm2 pcmk_delay_base=10s\n\
         primitive spare stonith:fence_xvm params pcmk_host_map=b:vm2 meta target-role=Stopped\nproperty options: dc-version=2.1.5\n",
        &[],
    );
    text.assert_has("on `spare` so that `b` survives");
}
