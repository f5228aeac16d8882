//! Edits of a value that several resources share.

use cib_model::change::{ParameterError, set_parameter};
use cib_model::{Cluster, SourceFile, parse};

const CIB: &str = r#"<resources>
<template id="t" class="stonith" type="fence_virsh"><instance_attributes id="t-p"><nvpair id="t-ip" name="ip" value="old"/></instance_attributes></template>
<primitive id="inherits" template="t"/>
<primitive id="sibling" template="t"/>
<primitive id="shares" class="stonith" type="fence_virsh"><instance_attributes id="s-p"><nvpair id="s-ip" name="ip" value="old"/></instance_attributes></primitive>
<primitive id="refers" class="stonith" type="fence_virsh"><instance_attributes id-ref="s-p"/></primitive>
<primitive id="bare" class="stonith" type="fence_virsh"/>
</resources>"#;

/// Returns the ids of the resources whose `ip` is this value.
#[expect(clippy::unwrap_used, reason = "a helper of the tests")]
fn with_ip(source: &SourceFile, value: &str) -> Vec<String> {
    let parsed = parse(source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let primitives = cluster.primitives().iter();
    let matching = primitives.filter(|primitive| {
        primitive
            .parameter("ip")
            .is_some_and(|ip| ip.value.as_str() == value)
    });
    matching
        .map(|primitive| primitive.id().to_owned())
        .collect()
}

#[test]
fn sets_the_parameter_of_one_resource() {
    let source = SourceFile::new("cib.xml", CIB);
    for id in ["inherits", "shares", "refers", "bare"] {
        let mut edited = source.clone();
        for value in ["new", "a<\"b\""] {
            edited = set_parameter(&edited, id, "ip", value).unwrap();
            assert_eq!(with_ip(&edited, value), [id]);
        }
    }
    assert!(matches!(
        set_parameter(&source, "t", "ip", "new"),
        Err(ParameterError::NoPrimitive(_))
    ));
}

#[test]
fn equal_edits_apply_once_and_different_ones_fail() {
    for old in ["old", ""] {
        let source = SourceFile::new("cib.xml", CIB.replace("old", old));
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let apply = |values: [&str; 2]| {
            let mut edits = cluster.edits();
            for (primitive, value) in cluster.primitives().iter().zip(values) {
                edits.set(primitive.parameter("ip").unwrap().value, value);
            }
            edits.apply()
        };
        assert_eq!(
            with_ip(&source.with_text(apply(["new", "new"]).unwrap()), "new"),
            ["inherits", "sibling"]
        );
        assert!(apply(["new", "other"]).is_err());
    }
}
