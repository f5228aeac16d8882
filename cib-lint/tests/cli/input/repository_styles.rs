//! Ways in which repositories write their clusters, each with the finding that it gives or must not give.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

const DISABLE: &str = "pcs property set stonith-enabled=false";
const WHOLE: &str =
    "node 1: a\nnode 2: b\nnode 3: c\nprimitive sbd stonith:fence_sbd params devices=/dev/mapper/sbd op monitor interval=60
primitive vip IPaddr2 params ip=192.0.2.20 op monitor interval=20
property cib-bootstrap-options: cluster-infrastructure=corosync dc-version=2.1.5\n";

/// Returns the exit status and all output.
fn run(files: &[(&str, &str)], arguments: &[&str]) -> (i32, String) {
    let sandbox = Sandbox::new(&[]);
    for (name, text) in files {
        sandbox.write(name, text);
    }
    let ran = sandbox.run(arguments);
    (ran.code, ran.stdout + &ran.stderr)
}

fn lint(name: &str, text: &str) -> (i32, String) {
    run(&[(name, text)], &[name])
}

#[test]
fn tasks_behind_a_switch_are_not_checked() {
    for list in [format!("['{DISABLE}']"), "'{{ commands }}'".to_owned()] {
        let tasks = format!("- when: first | bool\n  block:\n    - command: '{{{{ item }}}}'\n      loop: {list}
    - when: second\n      command: pcs stonith create f fence_apc ip=192.0.2.300 username=u password=Hunter22\n");
        let defaults = format!("first: false\nsecond: false\ncommands: ['{DISABLE}']\n");
        let files = [
            ("site.yml", "- hosts: all\n  roles: [ha]\n"),
            ("roles/ha/tasks/main.yml", &tasks),
            ("roles/ha/defaults/main.yml", &defaults),
            ("other/cib.crm", WHOLE),
        ];
        let (code, output) = run(&files, &["."]);
        assert_eq!(code, 0, "{output}");
        for part in [
            "do not run with these variables",
            "main.yml:3",
            "main.yml:5",
            "1 in part",
        ] {
            output.assert_has(part);
        }
        run(&files, &["--format", "html", "."])
            .1
            .assert_lacks("Hunter22");
    }
}

#[test]
fn named_playbook_finds_its_roles() {
    let tasks = format!("- command: {DISABLE}\n");
    let files = [
        ("playbooks/ha.yml", "- hosts: all\n  roles: [ha]\n"),
        ("roles/ha/tasks/main.yml", &tasks),
    ];
    assert_eq!(run(&files, &["playbooks/ha.yml"]).0, 1);
}

#[test]
fn diff_refuses_a_playbook_by_name() {
    let playbook = format!("- hosts: all\n  tasks:\n    - command:\n        cmd: {DISABLE}\n");
    let (code, output) = run(
        &[("old.crm", WHOLE), ("new.yml", &playbook)],
        &["diff", "old.crm", "new.yml"],
    );
    assert!(
        code == 2 && output.contains("a playbook cannot be applied"),
        "{output}"
    );
}

#[test]
fn correct_files_pass() {
    let guide = format!(
        "```\n{WHOLE}```\n\nLater:\n\n```\ncrm configure property maintenance-mode=true\ncrm configure location l vip -inf: your_node\n```\n"
    );
    for (name, text) in [
        ("a.yml", "- pcs_resource:\n    name: f\n    resource_class: stonith\n    resource_type: fence_vmware_rest
    options: pcmk_host_map=a:1;b:2;c:3; ip=vc.example.org ssl=1 username=u password=a&b\n"),
        ("a.md", &guide),
("a.sh", "#!/bin/sh\npcs property set stonith-enabled=true\npcs cluster standby a\npcs cluster unstandby a\n"),
        ("corosync.conf", "totem {\nversion: 2\n}\nnodelist {\n@NODES@\n}\nquorum {\nprovider: corosync_votequorum\n}\n"),
        ("a.sh", "pcs cluster setup --name shop a b c\nfor n in a b c; do
pcs stonith create f-$n fence_vbox ipaddr=192.0.2.1 login=u identity_file=/key port=vm-$n pcmk_host_list=$n\ndone\n"),
        ("a.xml.d/paste.txt", "[root@a ~]# cibadmin -Q -o constraints\n<constraints/>\n"),
    ] {
        let (code, output) = lint(name, text);
        assert_eq!(code, 0, "{output}");
    }
}

/// Lints a cluster of three nodes, each with a device that has a fixed plug, no host list, and these parameters.
fn lint_cloud_devices(agent: &str, parameters: [&str; 3]) -> (i32, String) {
    let devices = ["a", "b", "c"].into_iter().zip(parameters).map(|(node, own)| {
        format!(
            "node {node}\nprimitive off-{node} stonith:{agent} params plug={node} {own} op monitor interval=300
location ban-{node} off-{node} -inf: {node}\n"
        )
    });
    let options =
        "property cib-bootstrap-options: cluster-infrastructure=corosync dc-version=2.1.5\n";
    lint("a.crm", &(devices.collect::<String>() + options))
}

#[test]
fn fixed_plug_alone_in_its_zone_is_no_error() {
    let (_, output) = lint_cloud_devices(
        "fence_gce",
        ["zone=us-east1-b", "zone=us-east1-c", "zone=us-east1-d"],
    );
    output.assert_lacks("fence-plug-fixed");
    output.assert_has("fencing       not checked");

    // The zone of `c` is unknown.
    let (_, output) = lint_cloud_devices(
        "fence_gce",
        ["zone=us-east1-b", "zone=us-east1-c", "zone=****"],
    );
    output.assert_has("warning[fence-plug-fixed]");
    output.assert_has("fencing       not checked");
}

#[test]
fn fixed_plug_in_a_shared_zone_is_an_error() {
    for (agent, parameters, errors) in [
        (
            "fence_gce",
            ["zone=us-east1-b", "zone=us-east1-b", "zone=us-east1-d"],
            2,
        ),
        (
            "fence_gce",
            [
                "zone=us-east1-b,us-east1-c",
                "zone=us-east1-c",
                "zone=us-east1-d",
            ],
            2,
        ),
        ("fence_gce", ["project=p"; 3], 3),
        ("fence_aws", ["region=x"; 3], 3),
    ] {
        let (_, output) = lint_cloud_devices(agent, parameters);
        assert_eq!(
            output.matches("error[fence-plug-fixed]").count(),
            errors,
            "{output}"
        );
    }
}

#[test]
fn template_of_any_section_is_not_read_literally() {
    let node = "<node id='{{ loop.index }}' uname='{{ n }}'/>";
    let set = "<meta_attributes id='{{ n }}'/>";
    for (start, item, end) in [
        ("<nodes>", node, "</nodes>"),
        ("<rsc_defaults>", set, "</rsc_defaults>"),
        (
            "<?xml version='1.0'?>\n<cib><configuration><nodes>",
            node,
            "</nodes></configuration></cib>",
        ),
    ] {
        let text = format!("{start}\n{{% for n in all %}}\n{item}\n{{% endfor %}}\n{end}\n");
        let (code, output) = lint("a.xml.j2", &text);
        assert!(
            code == 2 && output.contains("has placeholders") && !output.contains("warning["),
            "{output}"
        );
    }
}

#[test]
fn section_without_placeholders_is_still_checked() {
    let pair = "<meta_attributes id='m'><nvpair id='p' name='resource-stickiness' value='much'/></meta_attributes>";
    for (body, rule) in [
        (
            format!("{{% if sticky %}}\n{pair}\n{{% endif %}}"),
            "meta-attribute-value-invalid",
        ),
        ("some words".to_owned(), "unexpected-text"),
    ] {
        let (_, output) = lint(
            "a.xml.j2",
            &format!("<rsc_defaults>\n{body}\n</rsc_defaults>\n"),
        );
        output.assert_has(rule);
    }
}

#[test]
fn templates_of_other_programs_are_skipped() {
    for root in ["configuration", "nodes", "tags", "status"] {
        let text = format!(
            "<?xml version='1.0'?>\n<{root}>\n{{% for n in all %}}\n<host>{{{{ n }}}}</host>\n{{% endfor %}}\n</{root}>\n"
        );
        let (code, output) = run(&[("cib.crm", WHOLE), ("site.xml.j2", &text)], &["."]);
        assert!(code == 0 && !output.contains("site.xml"), "{output}");
    }
}

#[test]
fn mistakes_get_their_true_reason() {
    let clone = "pcs resource create m ocf:pacemaker:Stateful promotable\npcs constraint order promote m then web";
    let copy = "pcs cluster cib c.xml\npcs -f c.xml resource create d ocf:pacemaker:Dummy\npcs resource clone d\npcs cluster cib-push c.xml --config";
    let role = "- hosts: all\n  roles:\n    - name: linux-system-roles.ha_cluster
      ha_cluster_cluster_properties: [{attrs: [{name: stonith-enabled, value: 'false'}]}]\n";
    for (name, text, reason) in [
        ("a.sh", clone, "pcs refuses the constraint"),
        (
            "a.sh",
            &format!("{clone} --force"),
            "Pacemaker ignores the constraint",
        ),
        ("a.sh", copy, "`d` exists only in the copy"),
        (
            "a.sh",
            &copy.replace("clone d", "clone old"),
            "its push undoes them",
        ),
        (
            "a.sh",
            "pcs stonith create f fence_ipmilan ip=192.0.2.1 pcmk_host_list=a",
            "does not set `lanplus`",
        ),
        (
            "a.crm",
            &WHOLE.replace("interval=20", "interval=20 --group shop"),
            "this option of pcs",
        ),
        ("a.yml", role, "fencing is disabled"),
    ] {
        let output = lint(name, text).1;
        output.assert_has(reason);
    }
}

#[test]
fn agent_that_has_started_exists() {
    for (code, is_reported) in [(0, false), (5, true)] {
        let agent = r#"id="mq" class="ocf" provider="pacemaker" type="IPaddr2""#;
        let cib = format!(
            r#"<cib><configuration><resources><primitive {agent}/></resources></configuration><status><node_state id="1" uname="a">
<lrm><lrm_resources><lrm_resource {agent}><lrm_rsc_op id="mq_last_0" operation="start" call-id="7" rc-code="{code}" op-status="0" interval="0"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>"#
        );
        assert_eq!(
            lint("a.xml", &cib).1.contains("agent-provider-wrong"),
            is_reported
        );
    }
}

#[test]
fn export_masks_every_secret_of_a_value() {
    let text = format!(
        "{WHOLE}primitive app Dummy params routing_key=Hunter1 options=\"-y hmac-sha256:k:Hunter2\" \
        run=\"-e ROOT_PASSWORD=Hunter3 -e URL=mysql://app:Hunter4@db/shop\"\n"
    );
    let (code, output) = run(&[("a.crm", &text)], &["export", "a.crm"]);
    assert!(code == 0 && !output.contains("Hunter"), "{output}");
}

#[test]
fn roles_path_and_other_commands_hide_no_missing_fencing() {
    let tasks = "- command: pcs cluster setup c a b\n- command: pcs resource create v IPaddr2 ip=YOUR_ADDRESS
- command: '{{ item }}'\n  loop: [pvcreate /dev/sdb]\n- command: pcs cluster standby a\n- command: pcs cluster unstandby a\n";
    let files = [
        ("ansible.cfg", "[defaults]\nroles_path = ./lib/r\n"),
        ("plays/ha.yml", "- hosts: all\n  roles: [ha]\n"),
        ("lib/r/ha/tasks/main.yml", tasks),
    ];
    let output = run(&files, &["plays/ha.yml"]).1;
    output.assert_has("error[no-fence-device]");
    output.assert_lacks("command-not-checked");
    output.assert_lacks("YOUR_");
}

#[test]
fn pcs_refuses_a_primitive_as_group() {
    for rest in [" --group web", "\npcs resource group add web vip"] {
        let script = format!(
            "pcs resource create web systemd:nginx\npcs resource create vip IPaddr2 ip=192.0.2.1{rest}\n"
        );
        let output = run(&[("a.sh", &script)], &["a.sh"]).1;
        output.assert_has("`web` is not a group");
        output.assert_lacks("misplaced");
    }
}

#[test]
fn output_after_any_prompt_belongs_to_its_folder() {
    let corosync = "totem {\nversion: 2\n}\nquorum {\nprovider: corosync_votequorum\n}\n";
    for prompt in ["[root@a ~]#", "root@a:~#", "a:~ #", "$"] {
        let dump = format!(
            "{prompt} crm configure show\nnode 1: a\nnode 2: b\nproperty dc-version=2.1.5\n"
        );
        let output = run(
            &[("show.txt", &dump), ("corosync.conf", corosync)],
            &["--format", "json", "."],
        )
        .1;
        assert_eq!(
            output.matches("\"check\": \"quorum\"").count(),
            1,
            "{prompt}"
        );
    }
}

#[test]
fn quorum_command_without_setup_breaks_no_node() {
    let script = "pcs stonith create f fence_xvm pcmk_host_list=a,b\npcs quorum device add model net host=q algorithm=ffsplit\n";
    let output = lint("a.sh", script).1;
    output.assert_has("fencing       not checked");
}

#[test]
fn diff_names_the_format_that_needs_one_cluster() {
    let other = WHOLE.replace("192.0.2.20", "192.0.2.21");
    let files = [
        ("old/db/cib.crm", WHOLE),
        ("old/web/cib.crm", &other),
        ("new/db/cib.crm", WHOLE),
        ("new/web/cib.crm", &other),
    ];
    for (option, value, format) in [
        ("--format", "json", "json"),
        ("--format", "pcs", "pcs"),
        ("-o", "report.json", "json"),
    ] {
        let (code, output) = run(&files, &["diff", option, value, "old", "new"]);
        let message = format!("the format `{format}` is for one cluster");
        assert!(code == 2 && output.contains(&message), "{output}");
    }

    // No format compares a folder of clusters with one file.
    let (code, output) = run(
        &files,
        &["diff", "--format", "json", "old", "new/db/cib.crm"],
    );
    assert!(
        code == 2 && output.contains("must have one CIB"),
        "{output}"
    );
}

#[test]
fn ansible_continues_a_free_form_line_despite_spaces() {
    let script = "    pcs resource create vip IPaddr2 \\  \n    ip=192.0.2.300\n";
    for module in ["shell", "ansible.builtin.shell", "raw", "command"] {
        let (_, output) = lint("a.yml", &format!("- {module}: |\n{script}"));
        assert!(
            !output.contains("line-unreadable") && output.contains("`192.0.2.300`"),
            "{module}: {output}"
        );
    }
}

#[test]
fn space_after_backslash_is_reported_if_the_shell_gets_it() {
    let create = "pcs resource create vip IPaddr2";
    let ip = "ip=192.0.2.1";
    for task in [
        format!("- shell:\n    cmd: |\n      {create} \\ \n      {ip}\n"),
        format!("- shell: |\n    {create}\\ \n    {ip}\n"),
        format!("- shell: |\n    sh -c '{create} \\ \n    {ip}'\n"),
        format!("- shell: '{{{{ item }}}}'\n  loop:\n    - |\n      {create} \\ \n      {ip}\n"),
        format!(
            "- shell: '{{{{ call }}}}'\n  vars:\n    call: |\n      {create} \\ \n      {ip}\n"
        ),
    ] {
        let (_, output) = lint("a.yml", &task);
        assert!(output.contains("a space follows"), "{task}: {output}");
    }
}

/// Lints a cluster with the guest node `g` and the remote node `r`, in which `vip` prefers a node despite its stickiness.
fn lint_preference_for(node: &str) -> String {
    let text = format!(
        "{WHOLE}primitive vm VirtualDomain params config=/etc/vm.xml meta remote-node=g
primitive r ocf:pacemaker:remote params server=192.0.2.9
location there vip 200: {node}\nrsc_defaults resource-stickiness=100\n"
    );
    run(&[("a.crm", &text)], &["--verbose", "a.crm"]).1
}

#[test]
fn rule_skips_guest_and_remote_nodes_without_drill_advice() {
    for node in ["g", "r"] {
        let output = lint_preference_for(node);
        let note = format!("`stickiness-outweighed`, because `{node}` is a guest or remote node");
        output.assert_has(&note);
        output.assert_lacks("fail instead");
    }
}

#[test]
fn cluster_node_is_simulated_beside_a_guest_node() {
    let output = lint_preference_for("a");
    output.assert_has("moves back as soon as `a` returns");
    output.assert_lacks("guest or remote node");
}
