//! The present conditions, which `status` and `drill` both name: offline nodes, maintenance, fail counts and manual bans.

mod drill;
mod reasons;
mod status;

use cib_tests::text::Assertions as _;

use crate::support::running_cib::running;
use crate::support::sandbox::{RunOutput, Sandbox};

const APP: &str = "\
primitive fs Filesystem params device=/dev/sdb directory=/srv fstype=xfs op monitor interval=20s
primitive db pgsql op monitor interval=10s
primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s
group app fs db vip
";
const DRBD: &str = "\
primitive drbd ocf:linbit:drbd params drbd_resource=r0 op monitor interval=20s op monitor interval=10s role=Promoted
clone main drbd meta promotable=true notify=true
colocation app-with-drbd inf: app main:Promoted
order drbd-before-app Mandatory: main:promote app:start
";
const REPORTS: &str = "primitive reports Dummy op monitor interval=10s\n";
const MEMBER: &str = r#"uname="n2" in_ccm="true" crmd="online" join="member" expected="member""#;

/// Returns a cluster with the group `app` and more configuration. `n1` also runs the fence device.
fn cluster(more: &str, n1: &str, n2: &str) -> String {
    let n1 = format!("sbd {n1}");
    running(&format!("{APP}{more}\n"), &[("n1", &n1), ("n2", n2)])
}

/// Returns a cluster in which `app` runs on `n1`.
fn serving(more: &str, n2: &str) -> String {
    cluster(more, "fs db vip", n2)
}

/// Makes `n2` leave the cluster. It is unclean if it is still `expected` as a `member`, and offline if as `down`.
fn without_n2(cib: &str, expected: &str) -> String {
    cib.assert_has(MEMBER);
    let gone =
        format!(r#"uname="n2" in_ccm="false" crmd="offline" join="down" expected="{expected}""#);
    cib.replace(MEMBER, &gone)
}

fn run(cib: &str, arguments: &[&str]) -> RunOutput {
    Sandbox::new(&[("cib.xml", cib.as_bytes())]).run(&[arguments, &["cib.xml"]].concat())
}
