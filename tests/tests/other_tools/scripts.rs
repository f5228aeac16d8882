//! Runs change scripts with the real crmsh and pcs, and compares the results with those of `Translation::applied`.

use cib_model::cib::RawNode;
use cib_model::input::Translation;
use cib_model::{SourceFile, parse};
use cib_tests::cib_file::CibFile;
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

const BASE: &str = r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set>
    <cluster_property_set id="site"><nvpair id="o2" name="hana_site" value="a"/></cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
  <resources>
    <primitive id="fence" class="stonith" type="fence_dummy"/>
    <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
      <instance_attributes id="a-i"><nvpair id="a-fake" name="fake" value="1"/><nvpair id="a-env" name="envfile" value="/e"/></instance_attributes>
      <operations><op id="a-monitor-10s" name="monitor" interval="10s" timeout="20s"/></operations>
    </primitive>
    <primitive id="b" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="c" class="ocf" provider="pacemaker" type="Dummy"/>
    <group id="g">
      <primitive id="g1" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="g2" class="ocf" provider="pacemaker" type="Dummy"/>
    </group>
    <clone id="d-clone"><primitive id="d" class="ocf" provider="pacemaker" type="Dummy"/></clone>
    <primitive id="s" class="ocf" provider="pacemaker" type="Stateful"/>
  </resources>
  <constraints>
    <rsc_order id="a-b" first="a" then="b"/>
    <rsc_order id="d-g" first="d-clone" then="g"/>
    <rsc_colocation id="c-a" rsc="c" with-rsc="a" score="100"/>
    <rsc_location id="s-n1" rsc="s" node="n1" score="10"/>
  </constraints>
</configuration>
<status/>
</cib>"#;

const PCS: &str = "
pcs resource create e ocf:pacemaker:Dummy fake=5 op monitor interval=5s --no-default-ops --group g --before g2
pcs resource update a fake=2 envfile= op monitor interval=15s meta priority=3
pcs resource op add a stop timeout=90s
pcs resource disable g1 d
pcs resource unmanage g
pcs resource ban a n1
pcs resource delete b
pcs resource group add g c --after g1
pcs resource group remove g g2
pcs resource promotable s
pcs resource unclone d
pcs constraint colocation add g2 with a 50
pcs constraint location g avoids n2
pcs constraint remove c-a
pcs property set no-quorum-policy=freeze stonith-enabled=
pcs resource defaults update resource-stickiness=100
pcs node standby n2
pcs node attribute n1 rack=1
pcs stonith level add 1 n1 fence
pcs stonith create disks fence_scsi devices=/dev/sdb op monitor interval=60s meta provides=nothing
pcs stonith create switch fence_brocade ip=192.0.2.9 username=admin op monitor interval=60s
";

/// `crm node standby` is left out, because it pings the node.
const CRM: &str = "
crm -F configure <<EOF
primitive e ocf:pacemaker:Dummy params fake=5 \\
    op monitor interval=5s
set a.fake 2
set a.monitor.timeout 40s
modgroup g add c after g1
modgroup g remove g2
group h b e
clone s-clone s meta promotable=true
rename a z
delete d-clone
location g-n2 g -inf: n2
property no-quorum-policy=freeze
rsc_defaults resource-stickiness=100
monitor g1 30s:60s
fencing_topology n1: fence
commit
EOF
crm -F configure delete g2 a-b
crm -F resource stop s g1
crm -F resource unmanage g
crm resource param z delete envfile
crm resource meta s set priority 3
crm resource ban z n2
crm resource ban z n1
crm resource move z n2
crm node attribute n1 set rack 1
crm_resource --resource z --set-parameter state --parameter-value /s
crm_resource -r z -d fake
crm_resource -r h -m -p priority -v 4
crm_resource --resource s --meta --delete-parameter priority
crm_resource --ban -r g1 -N n1
crm_resource --clear -r z
crm_resource -M -r h --node=n1
crm_attribute --name maintenance-mode --update true
crm_attribute -N n2 -n rack -v 2
crm_attribute -N n1 -n rack -D
crm_standby -N n2 -v on
";

/// Describes an element and its descendants without generated ids, empty sets, and the order of pairs and operations.
fn describe(nodes: &[RawNode<'_>]) -> String {
    const WITH_GENERATED_ID: &str =
        "instance_attributes meta_attributes nvpair operations op fencing-level";
    let (node, below) = nodes.split_first().unwrap();
    let has_generated_id = WITH_GENERATED_ID.split(' ').any(|tag| tag == node.tag);
    let attributes = node
        .attributes
        .iter()
        .filter(|it| it.name != "id" || !has_generated_id);
    let mut attributes: Vec<_> = attributes
        .map(|it| format!("{}={}", it.name, it.value.as_str()))
        .collect();
    attributes.sort();
    let children = below.chunk_by(|_, next| next.depth > node.depth + 1);
    let (members, others): (Vec<_>, Vec<_>) =
        children.partition(|it| node.tag == "group" && it[0].tag == "primitive");
    let mut lines: Vec<_> = others.into_iter().map(describe).collect();
    lines.sort();
    lines.extend(members.into_iter().map(describe));
    if attributes.is_empty() && lines.concat().is_empty() {
        return String::new();
    }
    let indent = "  ".repeat(node.depth as usize);
    format!(
        "{indent}{} {}\n{}",
        node.tag,
        attributes.join(" "),
        lines.concat()
    )
}

fn configuration(source: &SourceFile) -> String {
    describe(&parse(source).unwrap().raw_configuration().unwrap().nodes)
}

fn assert_same_result(script: &str) {
    let file = CibFile::with(BASE.as_bytes()).unwrap();
    let home = tempfile::tempdir().unwrap();
    let wrapper = r#"pcs() { command pcs -f "$CIB_file" "$@"; }"#;
    let ran = Invocation::new("sh")
        .args(["-ec", &format!("{wrapper}\n{script}")])
        .env("CIB_file", file.path())
        .env("HOME", home.path())
        .limit(std::time::Duration::from_secs(240))
        .run()
        .unwrap();
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    let real = configuration(&SourceFile::new("real", file.text().unwrap()));
    let base = SourceFile::new("base", BASE);
    let applied =
        Translation::applied(&SourceFile::new("script", script), &parse(&base).unwrap()).unwrap();
    assert_eq!(applied.unread(), []);
    let own = configuration(applied.source());
    assert!(own == real, "the tool:\n{real}\napplied:\n{own}");
}

#[test]
#[ignore = "crm-pcs: needs pcs"]
fn applied_script_agrees_with_pcs() {
    if require("change scripts for pcs", &[Tool::Pcs]) {
        assert_same_result(PCS);
    }
}

#[test]
#[ignore = "crm-pcs: needs crm"]
fn applied_script_agrees_with_crmsh() {
    if require("change scripts for crmsh", &[Tool::Crm]) {
        assert_same_result(CRM);
    }
}
