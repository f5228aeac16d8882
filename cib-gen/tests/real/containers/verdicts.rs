//! Checks what monitoring predicts against what a cluster of three nodes then does.

use std::path::Path;

use cib_tests::cluster::{Containers, Site};
use cib_tests::text::Assertions as _;

use super::user::{apply_spec, shell, wait_for};
use crate::common::CIB_GEN;

const DATABASE: &str = r#"<clone id="dbs">
  <meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>
  <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
</clone>"#;

#[test]
#[ignore = "live: needs a cluster"]
fn monitoring_predicts_lost_takeover_and_lost_quorum() {
    let Some(cluster) = Containers::require_site(
        "monitoring on a live cluster",
        Site::new(&[&["a", "b", "c"]]),
    ) else {
        return;
    };
    let run = |script: &str, stdin: &str| {
        let ran = shell(&cluster, "a", script, stdin);
        assert_eq!(ran.code, 0, "{ran:?}");
        cluster.settle().unwrap();
    };
    let wait_for_text = |text: &str| {
        wait_for(&cluster, text, |cluster| {
            cluster.status("a").unwrap().contains(text)
        });
    };
    let expect = |code: i32, text: &str| {
        let command = format!(
            "{} status --live",
            Path::new(CIB_GEN).with_file_name("cib-lint").display()
        );
        let ran = shell(
            &cluster,
            "a",
            &format!("{command} --format json; {command} --format nagios"),
            "",
        );
        assert!(ran.code == code && ran.stdout.contains(text), "{ran:?}");
    };
    apply_spec(
        &cluster,
        "a",
        "[[hypervisor]]\nuri = 'lxc+tcp://10.77.0.1/'\nguests = ['a', 'b', 'c']",
    );
    // cib-lint counts the votes in the usual file.
    run(
        "mount --bind /run/cib-tests/corosync.conf /etc/corosync/corosync.conf",
        "",
    );
    run("cibadmin --create --scope resources --xml-pipe", DATABASE);
    wait_for_text("Promoted: [");
    run(
        "crm_attribute --lifetime reboot --name master-db --node c --update 100",
        "",
    );
    wait_for_text("Promoted: [ c ]");
    cluster.settle().unwrap();
    expect(0, "PACEMAKER OK");

    run(
        "for node in a b; do crm_attribute --lifetime reboot --name master-db --node $node --delete; done",
        "",
    );
    wait_for(&cluster, "the scores are gone", |cluster| {
        shell(cluster, "a", "cibadmin --query", "")
            .stdout
            .matches(r#"name="master-db""#)
            .count()
            == 1
    });
    expect(1, "if c fails, db cannot be promoted");
    run("stonith_admin --fence c", "");
    wait_for_text("OFFLINE: [ c ]");
    cluster.settle().unwrap();
    cluster.status("a").unwrap().assert_lacks("Promoted: [");
    expect(2, "allows no promotion");

    run(
        "for node in a b; do crm_attribute --lifetime reboot --name master-db --node $node --update 5; done",
        "",
    );
    wait_for_text("Promoted: [");
    cluster.settle().unwrap();
    expect(1, "if `b` fails, the cluster loses quorum");

    cluster.virsh("destroy", "b").unwrap();
    wait_for_text("WITHOUT quorum");
    expect(2, "no quorum");
}
