//! Tests that library errors do not quote secrets of the configuration.

use cib_gen::{ClusterContext, Encryption, Spec, generate, plan};
use cib_model::SourceFile;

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
    assert!(told.contains("****") && !told.contains("Quagga"), "{told}");
}
