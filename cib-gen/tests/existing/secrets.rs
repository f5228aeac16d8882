//! An error of the library quotes no secret of the configuration.

use cib_gen::{ClusterContext, Encryption, Spec, generate, plan};
use cib_model::SourceFile;

/// In a tag that may have swallowed a pair, every value may be a password.
#[test]
fn what_may_be_a_password_is_masked() {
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
