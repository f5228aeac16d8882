//! Tests that library errors and results do not quote secrets of the configuration.

use cib_gen::{
    ClusterContext, Encryption, Parameter, ReviewOptions, Spec, generate_reviewed, plan,
};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::generate;

/// If a damaged tag may contain parts of an `nvpair`, any of its values may be a password.
#[test]
fn redacts_possible_password_in_errors() {
    let spec = Spec::new("qemu+ssh://root@host/system", ["a"], Encryption::Required).unwrap();
    let text = r#"<cib validate-with="Quagga7Kumquat" nvpairepoch="1" num_updates="0" admin_epoch="0">
<configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>"#;
    let base = SourceFile::new("cib.xml", text);
    let base = ClusterContext::of(&base);
    let told = format!(
        "{} {:?}",
        generate(&spec, &base).unwrap_err(),
        plan(&spec, &base).err()
    );
    told.assert_has("****");
    told.assert_lacks("Quagga");
}

#[test]
fn debug_of_results_has_no_password() {
    let spec = Spec::new("qemu+ssh://root@host/system", ["a"], Encryption::Required).unwrap();
    let text = r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
<nodes><node id="1" uname="a"/></nodes><resources><primitive id="db" class="ocf" provider="heartbeat" type="mysql">
<instance_attributes id="p"><nvpair id="n" name="test_passwd" value="Quagga7Kumquat"/></instance_attributes></primitive>
</resources><constraints/></configuration><status/></cib>"#;
    let base = SourceFile::new("cib.xml", text);
    let options = ReviewOptions::default();
    let mut reviewed = generate_reviewed(&spec, &ClusterContext::of(&base), options).unwrap();
    reviewed.generated.document.assert_has("Quagga");
    reviewed.generated.plan.devices[0]
        .parameters
        .push(Parameter {
            name: "password".to_owned(),
            value: Some("Quagga7Kumquat".to_owned()),
        });

    let shown = format!("{reviewed:?}");
    shown.assert_has("qemu+ssh://root@host/system");
    shown.assert_lacks("Quagga");
}
