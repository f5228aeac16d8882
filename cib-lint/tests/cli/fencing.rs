//! The `fencing` command and its output formats.

mod command;
mod formats;
mod many;

use std::fmt::Write as _;

use cib_lint::fencing::{FencingCheck, FencingReport};
use cib_lint::{Config, SourceFile};
use cib_tests::xml::PrimitiveXml;

/// Checks the fencing of a CIB, as the command does.
fn check(cib: &str) -> FencingCheck {
    FencingCheck::new(&[SourceFile::new("cib.xml", cib)], &Config::standard()).unwrap()
}

fn report(cib: &str) -> FencingReport {
    check(cib).report
}

/// Returns a CIB with these nodes and resources, followed by `rest`.
fn cib(nodes: &[&str], resources: &str, rest: &str) -> String {
    let mut listed = String::new();
    for (at, name) in nodes.iter().enumerate() {
        let _ = write!(listed, r#"<node id="{}" uname="{name}"/>"#, at + 1);
    }
    format!(
        r#"<cib><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="o" name="stonith-enabled" value="true"/>
</cluster_property_set></crm_config>
<nodes>{listed}</nodes><resources>{resources}</resources>{rest}
</configuration></cib>"#
    )
}

/// Returns the XML of a fence device with these parameters.
fn device(id: &str, agent: &str, parameters: &[(&str, &str)]) -> String {
    PrimitiveXml::new(id, &format!("stonith:{agent}"))
        .parameters(parameters)
        .monitor(r#"interval="60s""#)
        .to_string()
}

/// Returns the XML of an `external/libvirt` device.
fn libvirt(id: &str, hosts: &str, hypervisor: &str) -> String {
    let uri = format!("lxc+ssh://root@{hypervisor}/");
    device(
        id,
        "external/libvirt",
        &[("hostlist", hosts), ("hypervisor_uri", &uri)],
    )
}
