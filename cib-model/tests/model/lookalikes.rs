//! Tests the detection of cluster-related files that are not CIB XML, including false positives.

use cib_model::SourceFile;
use cib_model::input::OtherFormat;

fn detect(text: &str) -> Option<OtherFormat> {
    OtherFormat::of(&SourceFile::new("t", text))
}

#[test]
fn detects_each_other_format() {
    let kinds: &[(OtherFormat, &[&str])] = &[
        (
            OtherFormat::Crm,
            &[
                "node 1: alpha \\\n\tattributes standby=off\nnode 2: beta\n",
                "node $id=\"1084783111\" alpha\nprimitive A ocf:pacemaker:Dummy\n",
                "node alpha\nnode beta\nprimitive A lsb:apache\n",
                "WARNING: Cluster is not running\nprimitive vip IPaddr2 \\\n\tparams ip=192.0.2.1\n",
                "[root@alpha ~]# crm configure show\nproperty cib-bootstrap-options: \\\n\tstonith-enabled=true\n",
                "# storage\nsudo crm configure primitive fs Filesystem params device=/dev/sda1\n",
                "primitive A systemd:x\nxml <acls><acl_user id=\"a\"/></acls>\n",
            ],
        ),
        (
            OtherFormat::Pcs,
            &[
                "Cluster Name: greek\nCorosync Nodes:\n alpha beta\nPacemaker Nodes:\n alpha beta\n",
                "  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\n    Attributes: vip-ia\n",
                " Group: web\n  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\n",
                "Cluster Properties:\n stonith-enabled: true\n",
            ],
        ),
        (
            OtherFormat::PcsCommands,
            &[
                "#!/bin/sh\npcs property set stonith-enabled=true\n",
                "sudo pcs -f cib.xml resource create vip IPaddr2 ip=192.0.2.1\n",
            ],
        ),
        (
            OtherFormat::Status,
            &[
                "Cluster Summary:\n  * Stack: corosync\n  * Current DC: alpha (version 2.1.5) - partition with quorum\n",
                "============\nLast updated: Mon Dec 14 2015\nStack: openais\nCurrent DC: alpha\n",
                "Cluster name: greek\n\nWARNINGS:\nNo stonith devices\n\nStack: corosync\nCurrent DC: alpha\n",
            ],
        ),
        (
            OtherFormat::StatusInXml,
            &[
                "<crm_mon version=\"1.1.18\"/>",
                "<pacemaker-result request=\"crm_mon --output-as=xml\"/>",
            ],
        ),
        (
            OtherFormat::ResultInXml,
            &["<pacemaker-result request=\"crm_resource -L\"><resources/></pacemaker-result>"],
        ),
        (OtherFormat::Patch, &["<diff format=\"2\"/>"]),
        (
            OtherFormat::Diff,
            &[
                "diff --git a/cib.xml b/cib.xml\n",
                "--- a.xml\n+++ b.xml\n@@ -1 +1 @@\n-<cib/>\n+<cib epoch=\"1\"/>\n",
            ],
        ),
        (
            OtherFormat::Libvirt,
            &["<network>\n  <name>default</name>\n</network>\n"],
        ),
        (
            OtherFormat::Schema,
            &["<?xml version=\"1.0\"?>\n<grammar/>"],
        ),
        (
            OtherFormat::WebPage,
            &["<!DOCTYPE html>\n<html><title>Cluster status</title></html>"],
        ),
    ];
    for (kind, texts) in kinds {
        for text in *texts {
            assert_eq!(detect(text), Some(*kind), "{text}");
        }
    }
}

#[test]
fn does_not_misdetect_unrelated_files() {
    for text in [
        "totem {\n  version: 2\n  cluster_name: greek\n}\nnodelist {\n  node {\n    name: alpha\n  }\n}\n",
        "[[hypervisor]]\nuri = \"qemu+ssh://root@host1/system\"\nguests = [\"alpha\", \"beta\"]\n",
        "listen_tls = 0\nlisten_tcp = 1\n",
        "# Our cluster\n\nTo add an address, type:\n\n    pcs resource create vip IPaddr2 ip=192.0.2.1\n",
        "node exporter on all hosts\nprimitive types are copied\n",
        "location of the keys: the safe\n",
        "<cib/>",
        "<primitive id=\"a\"/>",
        "<domain type='kvm'/>",
        "$ crm status\nStack: corosync\nCurrent DC: alpha\n$ cibadmin -Q\n<cib/>\n",
        "<pacemaker-result request=\"cibadmin\"><output><![CDATA[<cib/>]]></output></pacemaker-result>",
        "",
    ] {
        assert_eq!(detect(text), None, "{text}");
    }
}
