//! A program may log any result of the library with `{:?}`.

use std::fmt::Debug;

use cib_lint::compare::DiffReport;
use cib_lint::fencing::FencingCheck;
use cib_lint::{Baseline, Config, Linter, Project, ReviewedChange, Safety, SourceFile, input};
use cib_tests::text::Assertions as _;

const PASSWORD: &str = "Quagga7Kumquat";

/// The password is in a parameter, in a URI whose fix writes it again, and under a mistyped name.
const CIB: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>
<primitive id="st1" class="stonith" type="fence_ipmilan"><instance_attributes id="p1">
<nvpair id="a" name="ip" value="192.0.2.1"/><nvpair id="b" name="password" value=" PASSWORD"/>
<nvpair id="c" name="pcmk_host_list" value="n1"/></instance_attributes></primitive>
<primitive id="st2" class="stonith" type="external/libvirt"><instance_attributes id="p2">
<nvpair id="d" name="hostlist" value="n2"/><nvpair id="e" name="hypervisor_uri" value="qemu+shh://root:PASSWORD@kvm/system"/>
<nvpair id="f" name="pasword" value="PASSWORD"/></instance_attributes></primitive>
</resources><constraints/></configuration><status/></cib>"#;

const CRM: &str = "node 1: n1
node 2: n2
primitive st1 stonith:fence_ipmilan params ip=192.0.2.1 pasword=PASSWORD pcmk_host_list=n1
primitive st2 stonith:external/libvirt params hostlist=n2 hypervisor_uri=\"qemu+shh://root:PASSWORD@kvm/system\"
";

#[track_caller]
fn assert_hidden(result: &dyn Debug) {
    let shown = format!("{result:?}");
    let before = shown
        .find(PASSWORD)
        .map(|at| shown.get(at.saturating_sub(300)..at));
    assert!(before.is_none(), "the password follows {before:?}");
    shown.assert_has("cib.txt");
}

#[test]
fn debug_of_results_has_no_password() {
    let linter = Linter::new(Config::standard());
    for text in [CIB, CRM] {
        let old = [SourceFile::new(
            "cib.txt",
            text.replace("PASSWORD", "Other8Value"),
        )];
        let new = [SourceFile::new(
            "cib.txt",
            text.replace("PASSWORD", PASSWORD),
        )];

        assert_hidden(&linter.review(&new));
        assert_hidden(&ReviewedChange::new(&old, &new, &linter).unwrap());
        assert_hidden(&Baseline::read(&new, &linter).unwrap());
        assert_hidden(&DiffReport::new(&old, &new, &linter).unwrap());
        assert_hidden(&(&new, FencingCheck::new(&new, &Config::standard()).unwrap()));
        for safety in [Safety::Safe, Safety::Unsafe] {
            assert_hidden(&linter.fix_in_cluster(&new[0], &new, safety).unwrap());
        }
        let bytes = new[0].text().as_bytes().to_vec();
        assert_hidden(&input::read(vec![("cib.txt".to_owned(), bytes)]));
        Project::load(&new, &Config::standard(), |project| assert_hidden(project)).unwrap();
    }
}
