//! Tests the `ssh_options` and the password of `fence_virsh`, in new and in existing devices.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::internal::checklist;
use cib_gen::{
    ClusterContext, Encryption, Error, Generated, Note, Problem, Recovered, Spec, recover,
};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{ON, cib, device, generate, nodes};

const QEMU: &str = "qemu+ssh://root@h/system";
const LXC: &str = "lxc+ssh://root@h/";
const OWN_SHELL: &str = r#"ssh_options = "-4 -t 'PS1=[EXPECT]# bash --norc'""#;

fn spec(uri: &str, parameters: &str) -> Spec {
    let text = format!(
        "agent = \"fence_virsh\"\n[[hypervisor]]\nuri = \"{uri}?keyfile=/k\"\nguests = [\"a\"]\nparameters = {{ {parameters} }}\n"
    );
    Spec::from_toml(&text, Encryption::Required).unwrap()
}

fn fresh(spec: &Spec) -> Generated {
    generate(spec, &ClusterContext::default()).unwrap()
}

fn merge(spec: &Spec, base: &str) -> Result<Generated, Error> {
    generate(spec, &ClusterContext::of(&SourceFile::new("base", base)))
}

fn recovered(base: &str) -> Recovered {
    recover(&SourceFile::new("base", base), None).unwrap()
}

fn options(generated: &Generated) -> &str {
    generated.plan.devices[0].parameter("ssh_options").unwrap()
}

fn shell_with(variables: &str) -> String {
    format!(r#"-t '/bin/bash -c "{variables} PS1=\\[EXPECT\\]#\\  /bin/bash --noprofile --norc"'"#)
}

/// Returns a document as earlier versions wrote it: without the language, and without options that set nothing else.
fn without_language(document: &str) -> String {
    let lines = document.split_inclusive('\n');
    let kept: String = lines
        .filter(|line| !line.contains("&quot;LC_ALL=C PS1"))
        .collect();
    kept.replace("LC_ALL=C ", "")
}

fn warns_of_language(generated: &Generated) -> bool {
    let mut notes = generated.plan.notes.iter();
    notes.any(|note| matches!(note, Note::LanguageNotSet { .. }) && note.is_warning())
}

#[test]
fn options_set_language_and_non_default_driver() {
    for (uri, parameters, driver) in [
        (LXC, "", "LIBVIRT_DEFAULT_URI=lxc:/// "),
        (
            "xen+ssh://h/system",
            "",
            "LIBVIRT_DEFAULT_URI=xen:///system ",
        ),
        (
            "qemu+ssh://admin@h/system",
            "",
            "LIBVIRT_DEFAULT_URI=qemu:///system ",
        ),
        (QEMU, "", ""),
        ("qemu+ssh://admin@h/system", "use_sudo = \"1\"", ""),
        (LXC, "use_sudo = \"1\"", ""),
    ] {
        let generated = fresh(&spec(uri, parameters));
        let expected = shell_with(&format!("{driver}LC_ALL=C"));
        assert_eq!(options(&generated), expected);
        assert!(!warns_of_language(&generated));
    }
}

#[test]
fn own_options_get_language_or_warning() {
    let expected = "-4 -t 'LC_ALL=C PS1=[EXPECT]# bash --norc'";
    let generated = fresh(&spec(QEMU, OWN_SHELL));
    assert_eq!(options(&generated), expected);
    // The device keeps options that the specification does not have.
    let base = without_language(&generated.document);
    assert_eq!(options(&merge(&spec(QEMU, ""), &base).unwrap()), expected);

    let login_shell = spec(QEMU, r##"ssh_options = "-4", command_prompt = "#""##);
    let generated = fresh(&login_shell);
    assert_eq!(options(&generated), "-4");
    assert!(warns_of_language(&generated));
    let list = checklist(&login_shell, &ClusterContext::default()).unwrap();
    list.to_string().assert_has("`virsh` answers in English");
}

#[test]
fn merge_and_recovered_spec_upgrade_earlier_devices() {
    for (uri, parameters) in [
        (QEMU, ""),
        (LXC, ""),
        ("qemu+ssh://admin@h/system", "use_sudo = \"1\""),
        (QEMU, OWN_SHELL),
    ] {
        let spec = spec(uri, parameters);
        let new = fresh(&spec);
        let old = without_language(&new.document);
        old.assert_lacks("LC_ALL");
        for spec in [&spec, &recovered(&old).spec] {
            let merged = merge(spec, &old).unwrap();
            assert_eq!(options(&merged), options(&new));
            let mut notes = merged.plan.notes.iter();
            assert!(notes.any(|note| matches!(note, Note::LanguageSet { .. })));
            for spec in [spec, &recovered(&merged.document).spec] {
                assert_eq!(merge(spec, &merged.document).unwrap().edits, []);
            }
        }
    }
}

#[test]
fn merge_replaces_earlier_prompt_and_driver() {
    let lxc = fresh(&spec(LXC, "")).document;
    let earlier = without_language(&lxc).replace(r"#\\  /bin", "# /bin");
    for base in [&lxc, &earlier] {
        let qemu = merge(&spec(QEMU, ""), base).unwrap();
        assert_eq!(options(&qemu), shell_with("LC_ALL=C"));
    }
    let again = merge(&spec(LXC, ""), &earlier).unwrap();
    let changed = |note: &&Note| matches!(note, Note::PromptChanged { .. });
    assert_eq!(again.plan.notes.iter().filter(changed).count(), 1);
    assert_eq!(again.configuration, lxc);
}

#[test]
fn foreign_device_gets_language_only_if_adopted() {
    for (uri, parameters) in [(QEMU, ""), (LXC, ""), (QEMU, OWN_SHELL)] {
        let spec = spec(uri, parameters);
        let new = fresh(&spec);
        let theirs = without_language(&new.document)
            .replace(r"#\\  /bin", "# /bin")
            .replace("fence-a", "p_a");
        let used = merge(&spec, &theirs).unwrap();
        assert_eq!(used.edits, []);
        assert!(warns_of_language(&used));
        let adopted = merge(&spec.adopting(), &theirs).unwrap();
        assert_eq!(options(&adopted), options(&new));
        assert!(!warns_of_language(&adopted));
    }
}

#[test]
fn recovered_spec_keeps_password_of_each_device() {
    let virsh = |node: &str, password| {
        let parameters = [
            ("ip", "h"),
            ("username", "root"),
            password,
            ("plug", node),
            ("pcmk_host_list", node),
        ];
        device(&format!("st-{node}"), &parameters, "").replace("external/libvirt", "fence_virsh")
    };
    for (name, second) in [("password", "hunter3"), ("passwd", "lrm://")] {
        let devices = virsh("a", (name, "hunter2")) + &virsh("b", (name, second));
        let base = cib([ON, &nodes(&["a", "b", "c"]), &devices, ""]);
        let text = recovered(&base).to_toml();
        text.assert_lacks("hunter");
        let spec = Spec::from_toml(&text, Encryption::Required).unwrap();
        assert_eq!((spec.hypervisors().len(), spec.guests().len()), (1, 2));
        let merged = merge(&spec.clone().adopting(), &base).unwrap().document;
        merged.assert_has("hunter2");
        merged.assert_has(second);
        merged.assert_lacks("****");

        // A new device never gets the asterisks.
        let more = text.replace("\"b\",", "\"b\", \"c\",");
        let more = Spec::from_toml(&more, Encryption::Required).unwrap();
        for result in [
            merge(&more.adopting(), &base),
            generate(&spec, &ClusterContext::default()),
        ] {
            let problem = result.unwrap_err().problem;
            assert!(matches!(problem, Problem::NoPasswordToKeep { .. }));
        }
    }
}
