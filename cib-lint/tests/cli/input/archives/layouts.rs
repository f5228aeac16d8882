//! Minimal archives with the same file names and layout as those of the real support tools.

use crate::input::encodings::{bzip2, gzip};

/// The members of an archive, as path and content.
pub(super) type Files = Vec<(String, Vec<u8>)>;

pub(super) const SECRET: &str = "hunter2hunter2";

/// Returns a CIB with two nodes, a fence device with a password, and a few mistakes.
pub(super) fn cib(epoch: u32) -> String {
    format!(
        "<cib validate-with=\"pacemaker-3.9\" admin_epoch=\"0\" epoch=\"{epoch}\" num_updates=\"0\">
  <configuration>
    <crm_config>
      <cluster_property_set id=\"cib-bootstrap-options\">
        <nvpair id=\"name\" name=\"cluster-name\" value=\"web\"/>
        <nvpair id=\"fencing\" name=\"stonith-enabled\" value=\"false\"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id=\"1\" uname=\"node1\"/><node id=\"2\" uname=\"node2\"/></nodes>
    <resources>
      <primitive id=\"f\" class=\"stonith\" type=\"fence_ipmilan\">
        <instance_attributes id=\"f-params\">
          <nvpair id=\"f-ip\" name=\"ip\" value=\"192.0.2.1\"/>
          <nvpair id=\"f-passwd\" name=\"passwd\" value=\"{SECRET}\"/>
          <nvpair id=\"f-typo\" name=\"pcmk_host_lsit\" value=\"node1\"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
"
    )
}

pub(super) fn corosync(token: u32) -> String {
    format!(
        "totem {{
  version: 2
  cluster_name: shop
  token: {token}
}}
nodelist {{
  node {{
    ring0_addr: 192.0.2.11
    name: node1
    nodeid: 1
  }}
  node {{
    ring0_addr: 192.0.2.12
    name: other
    nodeid: 2
  }}
}}
quorum {{
  provider: corosync_votequorum
}}
"
    )
}

fn files(files: &[(&str, &str)]) -> Files {
    let files = files.iter();
    let files = files.map(|(path, text)| ((*path).to_owned(), text.as_bytes().to_vec()));
    files.collect()
}

/// Returns the files that `crm_report` and `pcs cluster report` collect.
pub(super) fn crm_report(root: &str) -> Files {
    let (old, new, conf) = (cib(3), cib(5), corosync(3000));
    let mut all = files(&[
        ("analysis.txt", "Diff cib.xml... OK\n"),
        ("report.summary", ""),
        ("sysinfo.txt", "Pacemaker 2.1.5\n"),
    ]);
    for node in ["node1", "node2"] {
        let files = files(&[
            ("RUNNING", node),
            (
                "cib.txt",
                "node 1: node1\nprimitive f fence_ipmilan \\\n\tparams ip=x\n",
            ),
            ("cib.xml", &old),
            ("cib.xml.live", &new),
            ("corosync.conf", &conf),
            ("crm_mon.txt", "Cluster Summary:\n"),
        ]);
        all.extend(in_folder(node, files));
    }
    in_folder(root, all)
}

/// Returns the files that `crm report` and `hb_report` collect.
pub(super) fn hb_report(root: &str) -> Files {
    let (new, conf) = (cib(5), corosync(3000));
    let mut all = files(&[("description.txt", "Please edit\n")]);
    for node in ["node1", "node2"] {
        let files = files(&[
            ("RUNNING", ""),
            ("cib.xml", &new),
            ("configure_show.txt", "node 1: node1\n"),
            ("corosync.conf", &conf),
        ]);
        all.extend(in_folder(node, files));
    }
    all.push((
        "node2/pengine/pe-input-7.bz2".to_owned(),
        bzip2(cib(9).as_bytes()),
    ));
    in_folder(root, all)
}

pub(super) fn sosreport(root: &str) -> Files {
    let (new, conf) = (cib(5), corosync(3000));
    let node = "sos_commands/pacemaker/crm_report/node1";
    let all = files(&[
        ("version.txt", "sos: 4.5\n"),
        (&format!("{node}/RUNNING"), "node1\n"),
        (&format!("{node}/cib.xml"), &new),
        (&format!("{node}/cib.xml.live"), &new),
        (&format!("{node}/corosync.conf"), &conf),
        ("sos_commands/pacemaker/pcs_config", "Cluster Name: web\n"),
        ("sos_commands/pacemaker/pcs_property_config_--all", "x\n"),
        ("var/lib/pacemaker/cib/cib.xml", &new),
        ("etc/corosync/corosync.conf", &conf),
        ("etc/corosync/authkey", SECRET),
    ]);
    in_folder(root, all)
}

/// Returns the files of `pcs config backup`, which include keys and have no root folder.
pub(super) fn backup() -> Files {
    files(&[
        ("version.txt", "1\n"),
        ("cib.xml", &cib(5)),
        ("corosync.conf", &corosync(3000)),
        ("corosync_authkey", SECRET),
        ("pacemaker_authkey", SECRET),
    ])
}

/// Returns `ha.txt`, the file in which supportconfig describes the cluster.
pub(super) fn ha_text() -> String {
    let bar = "=".repeat(30);
    let blocks = [
        (
            "Command",
            "/bin/rpm -qa | grep pacemaker",
            "pacemaker-2.1.5\n",
        ),
        ("Command", "/usr/sbin/crm configure show", "node 1: node1\n"),
        ("Command", "/usr/sbin/cibadmin -Q", &cib(5)),
        (
            "Configuration File",
            "/var/lib/pacemaker/cib/cib-4.raw",
            &cib(4),
        ),
        (
            "Configuration File",
            "/var/lib/pacemaker/cib/cib.xml",
            &cib(5),
        ),
        (
            "Configuration File",
            "/etc/corosync/corosync.conf",
            &corosync(3000),
        ),
        (
            "Configuration File",
            "/etc/sysconfig/sbd",
            "SBD_PACEMAKER=yes\n",
        ),
    ];
    let blocks =
        blocks.map(|(kind, name, text)| format!("#==[ {kind} ]{bar}#\n# {name}\n{text}\n"));
    format!(
        "{bar}\n  Support Utilities - Supportconfig\n{bar}\n\n{}",
        blocks.concat()
    )
}

pub(super) fn supportconfig(root: &str) -> Files {
    let ha = ha_text();
    let mut all = files(&[
        (
            "basic-environment.txt",
            "#==[ Command ]====#\n# /bin/date\nx\n",
        ),
        ("ha.txt", &ha),
    ]);
    // An older report that supportconfig picked up from `/var/log`.
    all.extend(hb_report("crm_report-Thu-01-Jan-2026"));
    in_folder(root, all)
}

pub(super) fn in_folder(folder: &str, files: Files) -> Files {
    let files = files.into_iter();
    files
        .map(|(path, bytes)| (format!("{folder}/{path}"), bytes))
        .collect()
}

/// Replaces the cluster name in all files.
pub(super) fn with_cluster_name(name: &str, files: Files) -> Files {
    let files = files.into_iter().map(|(path, bytes)| {
        let text = String::from_utf8(bytes).unwrap();
        let value = format!("value=\"{name}\"");
        (path, text.replace("value=\"web\"", &value).into_bytes())
    });
    files.collect()
}

pub(super) fn tar(files: &Files) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        header.set_mode(0o644);
        archive.append_data(&mut header, path, &**bytes).unwrap();
    }
    archive.into_inner().unwrap()
}

/// Returns one archive of each kind, named and packed as its tool does it.
pub(super) fn sample_archives() -> Vec<(&'static str, Vec<u8>)> {
    vec![
        (
            "pcmk.tar.bz2",
            bzip2(&tar(&crm_report("pcmk-Thu-01-Jan-2026"))),
        ),
        (
            "hb.tar.gz",
            gzip(&tar(&hb_report("hb_report-Thu-01-Jan-2026"))),
        ),
        (
            "sosreport.tar",
            tar(&sosreport("sosreport-node1-2026-01-01-abcdefg")),
        ),
        (
            "scc.tgz",
            gzip(&tar(&supportconfig("scc_node1_260101_1200"))),
        ),
        ("backup.tar.bz2", bzip2(&tar(&backup()))),
    ]
}
