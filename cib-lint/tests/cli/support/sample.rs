//! A small healthy cluster in each input format, and helpers to pack it.

use std::io::Write as _;

use flate2::write::DeflateEncoder;
use rawzip::{CompressionMethod, ZipArchiveWriter};

/// Returns a CIB without findings: two nodes with one fence device each.
pub(crate) fn healthy() -> String {
    let device = |number: u8, delay: &str| {
        format!(
            r#"      <primitive id="fence{number}" class="stonith" type="fence_xvm">
        <instance_attributes id="p{number}">
          <nvpair id="h{number}" name="pcmk_host_list" value="alpha{number}"/>
          <nvpair id="u{number}" name="key_file" value="/etc/cluster/host{number}.key"/>{delay}
        </instance_attributes>
        <operations><op id="m{number}" name="monitor" interval="60s" timeout="60s"/></operations>
      </primitive>
"#
        )
    };
    format!(
        r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="fencing" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="alpha1"/><node id="2" uname="alpha2"/></nodes>
    <resources>
{}{}    </resources>
    <constraints>
      <rsc_location id="ban1" rsc="fence1" node="alpha1" score="-INFINITY"/>
      <rsc_location id="ban2" rsc="fence2" node="alpha2" score="-INFINITY"/>
    </constraints>
  </configuration>
</cib>"#,
        device(1, r#"<nvpair id="d" name="pcmk_delay_base" value="10s"/>"#),
        device(2, "")
    )
}

/// Returns the [`healthy`] cluster with fencing disabled.
pub(crate) fn unfenced() -> String {
    healthy().replace("value=\"true\"", "value=\"false\"")
}

/// Renames the nodes of a cluster.
pub(crate) fn with_other_nodes(cib: &str) -> String {
    cib.replace("alpha", "beta")
}

/// Returns `ha.txt` of supportconfig with this output of `cibadmin -Q`.
pub(crate) fn ha_text(cib: &str) -> String {
    format!("#==[ Command ]====#\n# /usr/sbin/cibadmin -Q\n{cib}\n")
}

pub(crate) fn tar(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        archive.append_data(&mut header, path, *bytes).unwrap();
    }
    archive.into_inner().unwrap()
}

/// Packs files as `zip` does: it compresses all but other zip files.
pub(crate) fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut packed = Vec::new();
    let mut archive = ZipArchiveWriter::new(&mut packed);
    for (path, bytes) in files {
        let is_zip = bytes.starts_with(b"PK");
        let method = if is_zip {
            CompressionMethod::STORE
        } else {
            CompressionMethod::DEFLATE
        };
        let (mut entry, config) = archive
            .new_file(*path)
            .compression_method(method)
            .start()
            .unwrap();
        let inner: Box<dyn std::io::Write> = if is_zip {
            Box::new(&mut entry)
        } else {
            Box::new(DeflateEncoder::new(&mut entry, flate2::Compression::fast()))
        };
        let mut writer = config.wrap(inner);
        writer.write_all(bytes).unwrap();
        let (inner, descriptor) = writer.finish().unwrap();
        drop(inner);
        entry.finish(descriptor).unwrap();
    }
    archive.finish().unwrap();
    packed
}

pub(crate) fn zstd(bytes: &[u8]) -> Vec<u8> {
    ruzstd::encoding::compress_to_vec(bytes, ruzstd::encoding::CompressionLevel::Fastest)
}
