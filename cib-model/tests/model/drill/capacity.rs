//! Tests of utilization-based placement.

use cib_model::drill::Drill;
use cib_model::{Cluster, SourceFile, parse};

use super::{fails, format_placement};

/// Three nodes with capacity for one group each, and two running groups that prefer to stay.
const CLUSTER: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o-f" name="stonith-enabled" value="false"/>
<nvpair id="o-p" name="placement-strategy" value="utilization"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><utilization id="u1"><nvpair id="u1-c" name="capacity" value="6"/></utilization></node>
<node id="2" uname="n2"><utilization id="u2"><nvpair id="u2-c" name="capacity" value="6"/></utilization></node>
<node id="3" uname="n3"><utilization id="u3"><nvpair id="u3-c" name="capacity" value="6"/></utilization></node>
</nodes>
<resources>
<group id="g"><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"><utilization id="ua"><nvpair id="ua-c" name="capacity" value="6"/></utilization></primitive>
<primitive id="b" class="ocf" provider="heartbeat" type="Dummy"/></group>
<group id="h"><primitive id="c" class="ocf" provider="heartbeat" type="Dummy"><utilization id="uc"><nvpair id="uc-c" name="capacity" value="6"/></utilization></primitive></group>
</resources><constraints/>
<rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="INFINITY"/></meta_attributes></rsc_defaults>
</configuration><status/></cib>"#;

/// The failed group moves to the free node and does not displace the other group (checked with `crm_simulate`).
#[test]
fn failed_group_does_not_displace_another() {
    let source = SourceFile::new("cib.xml", CLUSTER);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let drill = Drill::new(&cluster);
    for member in ["a", "b"] {
        let after = drill.placement_after(&fails(member, "n1")).unwrap();
        assert_eq!(format_placement(&after), "a n3, b n3, c n2", "{member}");
    }
}
