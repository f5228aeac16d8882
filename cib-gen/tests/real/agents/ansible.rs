//! Changes the key of a live cluster with the Ansible task of the manual.

use std::fs;

use cib_tests::cluster::NODES;
use cib_tests::run::RunOutput;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use super::site::{HOST, TestSite};
use crate::common::CIB_GEN;
use crate::containers::user::{LIMIT, apply_spec, fence, shell};

const TASKS: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../docs/examples/apply-fencing.yml"
);

/// Lets Ansible, which runs on the hypervisor, reach each node through a Python interpreter that enters its container.
const INVENTORY: &str = r#"for node in node1 node2; do
    cat >"python-$node" <<END
#!/bin/sh
pid=\$(pgrep --parent "\$(cat /run/libvirt/lxc/$node.pid)")
exec nsenter --target="\$pid" --mount --net --uts --ipc --pid -- env PATH="/run/bin:\$PATH" /usr/bin/python3 "\$@"
END
    chmod +x "python-$node"
    echo "$node ansible_connection=local ansible_python_interpreter=$PWD/python-$node"
done >inventory"#;

fn spec(site: &TestSite, key: &str) -> String {
    let uri = format!("lxc+ssh://root@{HOST}/?keyfile={}/{key}", site.folder());
    format!("agent = 'fence_virsh'\n[[hypervisor]]\nuri = '{uri}'\nguests = {NODES:?}\n")
}

fn play(site: &TestSite) -> RunOutput {
    let folder = site.folder();
    let tasks = format!("[{{import_tasks: '{TASKS}'}}]");
    let playbook = format!(
        "- {{hosts: all, gather_facts: false, vars: {{fencing_spec: /run/cluster.toml}}, tasks: {tasks}}}\n"
    );
    fs::write(format!("{folder}/site.yml"), playbook).unwrap();
    let script = format!(
        "cd {folder} && HOME={folder}/home LC_ALL=C.UTF-8 ansible-playbook --inventory inventory site.yml"
    );
    let ansible = site.cluster.on_hypervisor("sh").args(["-c", &script]);
    ansible.limit(LIMIT).run().unwrap()
}

#[test]
#[ignore = "live: needs a cluster"]
fn ansible_applies_a_key_only_if_every_node_can_use_it() {
    let tools = [Tool::FenceVirsh, Tool::Ansible];
    let Some(site) = TestSite::require("the Ansible task on a live cluster", &tools) else {
        return;
    };
    let [first, second] = NODES;
    let configuration = || {
        shell(
            &site.cluster,
            first,
            "cibadmin --query --scope configuration",
            "",
        )
        .stdout
    };
    apply_spec(&site.cluster, first, &spec(&site, "key"));
    let before = configuration();
    let assert_stops = |reason: &str| {
        let ran = play(&site);
        assert!(ran.code != 0 && ran.stdout.contains(reason), "{ran:?}");
        ran.assert_stdout_has("fatal: [node2]");
        ran.assert_stdout_lacks("fatal: [node1]");
        assert_eq!(configuration(), before);
    };

    site.on_hypervisor(INVENTORY);
    site.on_hypervisor(
        "for key in new-key wrong-key; do ssh-keygen -q -t ed25519 -N '' -f $key; done
         cat new-key.pub >>home/.ssh/authorized_keys",
    );
    // Each node has its own /run, so only the first has the specification, and at first cib-gen.
    let install = format!("mkdir /run/bin; ln -s {CIB_GEN} /run/bin");
    site.on_node(first, &install);
    shell(
        &site.cluster,
        first,
        "cat >/run/cluster.toml",
        &spec(&site, "new-key"),
    );
    assert_stops("Every node needs cib-gen");

    site.on_node(second, &install);
    site.on_node(
        second,
        "mount --bind wrong-key new-key; mount --bind wrong-key.pub new-key.pub",
    );
    assert_stops("CANNOT be fenced");

    site.on_node(second, "umount new-key new-key.pub");

    // A warning that appears during the probe stops the play too.
    let policy = "crm_attribute --name no-quorum-policy";
    let meddling =
        format!("#!/bin/sh\n[ $1 != probe ] || {policy} --update ignore\nexec {CIB_GEN} \"$@\"\n");
    let replace = "rm /run/bin/cib-gen; cat >/run/bin/cib-gen; chmod +x /run/bin/cib-gen";
    shell(&site.cluster, second, replace, &meddling);
    let ran = play(&site);
    assert!(
        ran.code != 0 && ran.stdout.contains("no-quorum-ignored"),
        "{ran:?}"
    );
    configuration().assert_lacks("/new-key");
    site.on_node(
        second,
        &format!("ln -sf {CIB_GEN} /run/bin; {policy} --delete"),
    );

    for changed in ["changed=1", "changed=0"] {
        let ran = play(&site);
        let mut recap = ran.stdout.lines().filter(|line| line.starts_with(first));
        assert!(
            ran.code == 0 && recap.any(|line| line.contains(changed)),
            "{ran:?}"
        );
    }
    assert_eq!(configuration().matches("/new-key").count(), 2);
    site.cluster.settle().unwrap();
    fence(&site.cluster, first, second, 2);
}
