//! A healthy pair, in which the tests plant mistakes.

use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_tests::text::Assertions as _;

const HEALTHY: &str = r#"node 1: n1
node 2: n2
primitive f1 stonith:external/libvirt params hostlist="n1" hypervisor_uri="qemu+ssh://root@192.0.2.1/system" pcmk_delay_base=10s op monitor interval=61s
primitive f2 stonith:fence_ipmilan params ip=192.0.2.2 username=fence password=Kq81zzp lanplus=1 pcmk_host_list=n2 op monitor interval=62s
location ban1 f1 -inf: n1
location ban2 f2 -inf: n2
primitive r0 ocf:linbit:drbd params drbd_resource=r0 op monitor interval=29s role=Promoted op monitor interval=31s role=Unpromoted
clone disk r0 meta promotable=true clone-max=2 notify=true
primitive data ocf:heartbeat:Filesystem params device=/dev/drbd0 directory=/srv/db fstype=xfs op monitor interval=21s
primitive db ocf:heartbeat:mysql params datadir=/srv/db op monitor interval=22s op stop interval=0 timeout=120s
primitive vip ocf:heartbeat:IPaddr2 params ip=192.0.2.50 cidr_netmask=24 op monitor interval=10s
primitive web systemd:nginx op monitor interval=63s
group shop data db vip web meta migration-threshold=3
colocation with-disk inf: shop disk:Promoted
order after-disk Mandatory: disk:promote shop:start
property cib-bootstrap-options: cluster-name=demo cluster-infrastructure=corosync dc-version=2.1.5 stonith-timeout=120s
rsc_defaults resource-stickiness=100
op_defaults timeout=600
"#;

pub(super) const COROSYNC: &str = "totem {\n version: 2\n cluster_name: demo\n}
nodelist {\n node {\n name: n1\n nodeid: 1\n ring0_addr: 192.0.2.11\n }\n node {\n name: n2\n nodeid: 2\n ring0_addr: 192.0.2.12\n }\n}
quorum {\n provider: corosync_votequorum\n two_node: 1\n}\n";

/// Returns the configuration in crm syntax, with these replacements.
pub(crate) fn crm(edits: &[(&str, &str)]) -> String {
    let mut text = HEALTHY.to_owned();
    for (from, to) in edits {
        text.assert_has(from);
        text = text.replacen(from, to, 1);
    }
    text
}

/// Like [`crm`], as the export of a cluster at the epoch 7.
pub(crate) fn xml(edits: &[(&str, &str)]) -> String {
    let translation = Translation::of(&SourceFile::new("cib.crm", crm(edits))).unwrap();
    format!(
        "<cib validate-with=\"pacemaker-3.9\" admin_epoch=\"0\" epoch=\"7\" num_updates=\"0\">\n{}\n<status/></cib>\n",
        translation.source().text()
    )
}

/// Adds a status in which only `n1` has joined.
pub(crate) fn without_n2(cib: &str) -> String {
    let status = r#"<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status>"#;
    cib.replace("<status/>", status)
        .replace("<cib ", r#"<cib have-quorum="1" dc-uuid="1" "#)
}
