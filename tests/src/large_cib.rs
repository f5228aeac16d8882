//! Generates CIBs of any size, for tests that the work grows linearly.

use std::fmt::Write as _;

/// The kind of element that a generated CIB has many of. Each kind once caused quadratic work.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shape {
    /// A mix of everything: see [`cib`].
    Ordinary,
    /// Nodes, each with its own fence device.
    OwnDevices,
    /// Nodes that share ten fence devices.
    SharedDevices,
    /// Nodes with fencing levels that use `target-pattern`.
    LevelPatterns,
    /// Guests of one hypervisor, each with its own fence device and fencing level.
    Guests,
    /// Location constraints that use `rsc-pattern`.
    ResourcePatterns,
    /// Parameters that the agent does not support.
    UnknownParameters,
}

impl Shape {
    /// All shapes.
    pub const ALL: [Self; 7] = [
        Self::Ordinary,
        Self::OwnDevices,
        Self::SharedDevices,
        Self::LevelPatterns,
        Self::Guests,
        Self::ResourcePatterns,
        Self::UnknownParameters,
    ];

    /// Generates a CIB with `size` elements of this kind.
    pub fn cib(self, size: usize) -> String {
        let each = |text: fn(usize) -> String| (0..size).map(text).collect::<String>();
        let own = |at| device(at, &format!("n{at}"));
        let all_nodes = || each(|at| format!("n{at} "));
        let (resources, constraints, levels) = match self {
            Self::Ordinary => return cib(size),
            Self::OwnDevices => (each(own), String::new(), String::new()),
            Self::SharedDevices => {
                let nodes = all_nodes();
                let devices = (0..size.min(10)).map(|at| device(at, nodes.trim_end()));
                (devices.collect(), String::new(), String::new())
            }
            Self::LevelPatterns => {
                let level = |at| {
                    format!(
                        r#"<fencing-level id="t{at}" target-pattern="^n{at}$" index="1" devices="f{at}"/>"#
                    )
                };
                (each(own), String::new(), each(level))
            }
            Self::Guests => {
                let level = |at| {
                    format!(
                        r#"<fencing-level id="t{at}" target="n{at}" index="1" devices="f{at}"/>"#
                    )
                };
                (each(libvirt_device), String::new(), each(level))
            }
            Self::ResourcePatterns => {
                let resource = |at| {
                    format!(
                        r#"<primitive id="r{at}" class="ocf" provider="pacemaker" type="Dummy"/>"#
                    )
                };
                let location = |at| {
                    format!(
                        r#"<rsc_location id="l{at}" rsc-pattern="^r{at}$" node="n{at}" score="-INFINITY"/>"#
                    )
                };
                (each(resource), each(location), String::new())
            }
            Self::UnknownParameters => {
                let pairs =
                    each(|at| format!(r#"<nvpair id="p-{at}" name="x{at}" value="{at}"/>"#));
                let resource = format!(
                    r#"<primitive id="r" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="p">{pairs}</instance_attributes></primitive>"#
                );
                (resource, String::new(), String::new())
            }
        };
        let nodes = each(|at| format!(r#"<node id="{}" uname="n{at}"/>"#, at + 1));
        format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="3" num_updates="0"><configuration><crm_config/><nodes>{nodes}</nodes><resources>{resources}</resources><constraints>{constraints}</constraints><fencing-topology>{levels}</fencing-topology></configuration></cib>"#
        )
    }
}

fn device(at: usize, targets: &str) -> String {
    format!(
        r#"<primitive id="f{at}" class="stonith" type="fence_ipmilan"><instance_attributes id="f{at}-p"><nvpair id="f{at}-ip" name="ip" value="10.1.{}.{}"/><nvpair id="f{at}-u" name="username" value="u"/><nvpair id="f{at}-s" name="password_script" value="/x"/><nvpair id="f{at}-l" name="pcmk_host_list" value="{targets}"/></instance_attributes></primitive>"#,
        at / 250,
        at % 250 + 1
    )
}

fn libvirt_device(at: usize) -> String {
    format!(
        r#"<primitive id="f{at}" class="stonith" type="external/libvirt"><instance_attributes id="f{at}-p"><nvpair id="f{at}-l" name="hostlist" value="n{at}"/><nvpair id="f{at}-u" name="hypervisor_uri" value="qemu+ssh://root@hv/system"/></instance_attributes></primitive>"#
    )
}

/// Returns the number of nodes, 4 to 64, for a cluster with this many resources.
fn node_count(resources: usize) -> usize {
    (resources / 500).clamp(4, 64)
}

/// Generates a complete CIB with this many resources. It has primitives, groups, clones, promotable clones, templates,
/// operations, all kinds of constraints, tags, a fence device for each node, and a status section.
///
/// The CIB is realistic and contains a few mistakes. The same number always gives the same text.
pub fn cib(resources: usize) -> String {
    let nodes = node_count(resources);
    let mut builder = CibBuilder::default();
    for node in 0..nodes {
        builder.add_fence_device(node);
    }
    for number in 0..resources.saturating_sub(nodes) / 10 {
        builder.add_ten_resources(number, nodes);
    }
    builder.finish(nodes)
}

/// Accumulates the sections of a generated CIB.
#[derive(Debug, Default)]
struct CibBuilder {
    resources: String,
    constraints: String,
    tags: String,
    names: Vec<String>,
}

/// Appends formatted text to a `String`, which cannot fail.
macro_rules! add {
    ($to:expr, $($text:tt)*) => {{
        let _ = write!($to, $($text)*);
    }};
}

impl CibBuilder {
    fn add_fence_device(&mut self, node: usize) {
        add!(
            self.resources,
            r#"<primitive id="fence-n{node}" class="stonith" type="fence_ipmilan">
<instance_attributes id="fence-n{node}-params">
<nvpair id="fence-n{node}-list" name="pcmk_host_list" value="n{node}"/>
<nvpair id="fence-n{node}-ip" name="ip" value="192.0.2.{node}"/>
</instance_attributes>
<operations><op id="fence-n{node}-monitor" name="monitor" interval="60s"/></operations>
</primitive>
"#
        );
        add!(
            self.constraints,
            r#"<rsc_location id="ban-n{node}" rsc="fence-n{node}" node="n{node}" score="-INFINITY"/>
"#
        );
    }

    fn add_primitive(&mut self, id: &str, template: bool) {
        let agent = if template {
            r#"template="server""#
        } else {
            r#"class="ocf" provider="heartbeat" type="Dummy""#
        };
        add!(
            self.resources,
            r#"<primitive id="{id}" {agent}>
<instance_attributes id="{id}-params"><nvpair id="{id}-state" name="state" value="/run/{id}"/></instance_attributes>
<meta_attributes id="{id}-meta"><nvpair id="{id}-threshold" name="migration-threshold" value="3"/></meta_attributes>
<operations><op id="{id}-monitor" name="monitor" interval="10s" timeout="20s"/><op id="{id}-start" name="start" interval="0" timeout="40s"/></operations>
</primitive>
"#
        );
        self.names.push(id.to_owned());
    }

    /// Adds a group of four, a clone, a promotable clone and four primitives. Order constraints chain all such batches
    /// together.
    fn add_ten_resources(&mut self, number: usize, nodes: usize) {
        add!(self.resources, r#"<group id="g{number}">"#);
        for member in 0..4 {
            self.add_primitive(&format!("g{number}-{member}"), false);
        }
        add!(self.resources, "</group>\n");
        for (kind, promotable) in [("c", false), ("p", true)] {
            add!(self.resources, r#"<clone id="{kind}{number}-clone">"#);
            self.add_primitive(&format!("{kind}{number}"), false);
            add!(
                self.resources,
                r#"<meta_attributes id="{kind}{number}-clone-meta"><nvpair id="{kind}{number}-promotable" name="promotable" value="{promotable}"/><nvpair id="{kind}{number}-interleave" name="interleave" value="true"/></meta_attributes></clone>
"#
            );
        }
        for single in 0..4 {
            self.add_primitive(&format!("r{number}-{single}"), single == 0);
        }
        let node = number % nodes;
        let before = number.saturating_sub(1);
        add!(
            self.constraints,
            r#"<rsc_location id="l{number}" rsc="g{number}" node="n{node}" score="100"/>
<rsc_location id="lr{number}" rsc="r{number}-1"><rule id="lr{number}-rule" score="-INFINITY"><expression id="lr{number}-expr" attribute="rack" operation="eq" value="a{node}"/></rule></rsc_location>
<rsc_colocation id="k{number}" rsc="g{number}" with-rsc="p{number}-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_colocation id="ks{number}" score="INFINITY"><resource_set id="ks{number}-set"><resource_ref id="r{number}-2"/><resource_ref id="r{number}-3"/></resource_set></rsc_colocation>
<rsc_order id="o{number}" first="c{number}-clone" then="g{number}" kind="Mandatory"/>
<rsc_order id="os{number}"><resource_set id="os{number}-set"><resource_ref id="r{number}-1"/><resource_ref id="r{number}-2"/></resource_set></rsc_order>
"#
        );
        if number > 0 {
            add!(
                self.constraints,
                r#"<rsc_order id="oc{number}" first="g{before}" then="g{number}" kind="Optional"/>
"#
            );
        }
        add!(
            self.tags,
            r#"<tag id="t{number}"><obj_ref id="r{number}-0"/><obj_ref id="r{number}-1"/></tag>
"#
        );
    }

    fn finish(self, nodes: usize) -> String {
        let mut members = String::new();
        let mut status = String::new();
        for node in 0..nodes {
            add!(
                members,
                r#"<node id="{node}" uname="n{node}"><instance_attributes id="n{node}-attributes"><nvpair id="n{node}-rack" name="rack" value="b{node}"/></instance_attributes></node>
"#
            );
            add!(
                status,
                r#"<node_state id="{node}" uname="n{node}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{node}"><lrm_resources>
"#
            );
            for (at, name) in self.names.iter().enumerate() {
                if at % nodes != node {
                    continue;
                }
                let failed = u8::from(at % 50 == 0) * 7;
                add!(
                    status,
                    r#"<lrm_resource id="{name}" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="{name}_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/><lrm_rsc_op id="{name}_monitor_10000" operation="monitor" call-id="2" rc-code="{failed}" op-status="0" interval="10000" transition-key="1:1:0:x"/></lrm_resource>
"#
                );
            }
            status.push_str("</lrm_resources></lrm></node_state>\n");
        }
        let Self {
            resources,
            constraints,
            tags,
            ..
        } = self;
        format!(
            r#"<cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o-stonith" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>
<nodes>
{members}</nodes>
<resources>
<template id="server" class="ocf" provider="heartbeat" type="Dummy"/>
{resources}</resources>
<constraints>
{constraints}</constraints>
<tags>
{tags}</tags>
</configuration>
<status>
{status}</status>
</cib>
"#
        )
    }
}

/// Returns a cluster of two nodes without a status. Its resources form chains of a group of two and a primitive, which
/// an order and a colocation join.
pub fn chains(resources: usize) -> String {
    let primitive = |id: String| {
        format!(
            r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy">
<instance_attributes id="{id}-p"><nvpair id="{id}-f" name="fake" value="{id}"/></instance_attributes>
<operations><op id="{id}-m" name="monitor" interval="10s"/></operations></primitive>"#
        )
    };
    let (mut definitions, mut constraints) = (Vec::new(), Vec::new());
    for at in 0..resources / 3 {
        let [a, b, c] = ["a", "b", "c"].map(|name| primitive(format!("{name}{at}")));
        definitions.push(format!(r#"<group id="g{at}">{a}{b}</group>{c}"#));
        constraints.push(format!(
            r#"<rsc_order id="o{at}" first="g{at}" then="c{at}"/>
<rsc_colocation id="w{at}" rsc="c{at}" with-rsc="g{at}" score="INFINITY"/>"#
        ));
    }
    let (definitions, constraints) = (definitions.concat(), constraints.concat());
    format!(
        r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources><primitive id="fence" class="stonith" type="fence_xvm"/>{definitions}</resources>
<constraints>{constraints}</constraints></configuration><status/></cib>"#
    )
}
