//! Running the command on configurations in crmsh syntax.

use crate::support::sandbox::Sandbox;

const TEXT: &[u8] = b"node 1: a
node 2: b
primitive fence stonith:external/libvirt \\
\tparams hostlist=\"a b\" hypervisor_uri=\"qemu+ssh://hv/system\"
property cib-bootstrap-options: \\
\tstonith-enabled=true
";

#[test]
fn lints_crm_text_from_file_and_stdin() {
    let sandbox = Sandbox::new(&[("cluster.crm", TEXT)]);
    let file = sandbox.run(&["cluster.crm"]);
    let expected = "cluster.crm:3:11: warning[fence-device-without-monitor] ";
    file.assert_stdout_has(expected);
    assert_eq!((file.code, &*file.other_messages()), (1, ""));
    let fed = sandbox.feed(&["-"], TEXT);
    assert_eq!(fed.stdout, file.stdout.replace("cluster.crm", "<stdin>"));
}

#[test]
fn fencing_command_reads_crm_text() {
    let sandbox = Sandbox::new(&[("cluster.crm", TEXT)]);
    let text = sandbox.run(&["fencing", "cluster.crm"]);
    assert_eq!(text.code, 0, "{}", text.stderr);
    text.assert_stdout_has("fence");
}
