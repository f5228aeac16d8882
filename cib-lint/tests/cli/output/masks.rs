//! A mask has a fixed length, and covers the secret and nothing else.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cib_lint::Linter;
use cib_model::SourceFile;
use cib_model::internal::{mask_log_message, secret_values};
use cib_model::secrets::Secrets;
use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

fn cib(name: &str, value: &str) -> String {
    format!(
        "<cib validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0'><configuration><crm_config/>\n\
         <nodes><node id='1' uname='n1'/></nodes><resources><primitive id='f' class='stonith' type='fence_vmware_rest'>\n\
         <instance_attributes id='p'>\n<nvpair id='s' name='{name}' value='{value}'/>\n<nvpair id='u' name='usrname' value='a'/>\n\
         </instance_attributes></primitive></resources><constraints/></configuration><status/></cib>\n"
    )
}

#[test]
fn output_does_not_depend_on_the_length() {
    for arguments in [
        &["-v", "--format", "text"][..],
        &["--format", "html"],
        &["--diff", "--unsafe-fixes"],
    ] {
        let masks = ["xq1", "a-much-longer-example"].map(|password| {
            let ran = Sandbox::new(&[("cib.xml", cib("password", password).as_bytes())])
                .run(&[arguments, &["cib.xml"]].concat());
            let runs = ran.stdout.split(|c| c != '*').map(str::len);
            runs.filter(|length| *length > 2).collect::<BTreeSet<_>>()
        });
        assert_eq!(masks, [[4].into(), [4].into()], "{arguments:?}");
    }
}

#[test]
fn masks_what_a_password_script_prints() {
    for command in [
        "echo Kq81zzp",
        "/bin/echo -n Kq8",
        "printf %s Kq81zzp",
        "sh -c \"echo Kq81zzp\"",
    ] {
        let (old, new) = (
            cib("password_script", "/usr/bin/get-password"),
            cib("password_script", command),
        );
        let script = format!(
            "#!/bin/sh\npcs stonith create f fence_vmware_rest password_script='{command}' --bad\n"
        );
        let sandbox = Sandbox::new(&[
            ("old.xml", old.as_bytes()),
            ("new.xml", new.as_bytes()),
            ("a.sh", script.as_bytes()),
        ]);
        for arguments in [
            &["diff", "old.xml", "new.xml"][..],
            &["diff", "--format", "json", "new.xml", "old.xml"],
            &["export", "new.xml"],
            &["--format", "html", "new.xml"],
            &["--format", "html", "a.sh"],
        ] {
            let ran = sandbox.run(arguments);
            assert!(
                !ran.stdout.is_empty() && !ran.stdout.contains("Kq8"),
                "{command} {arguments:?}: {ran:?}"
            );
        }
        sandbox
            .run(&["export", "old.xml"])
            .assert_stdout_has("/usr/bin/get-password");
    }
}

#[test]
fn masks_only_the_password_of_a_login() {
    for line in [
        "ERROR: sqlplus -S scott/@ failed",
        "rman target sys/@ failed",
        "CREATE USER a IDENTIFIED BY '@' failed",
        "ALTER USER a IDENTIFIED BY @; failed",
        "alter role a with password '@' failed",
        "mysql --password=@ failed",
        "-u svc:@ https://example.org/ failed",
        "curl --user svc:@ failed",
    ] {
        let [written, masked] = ["Kq81zzp", "****"].map(|password| line.replace('@', password));
        assert_eq!(mask_log_message(&written, &BTreeSet::new()), masked);
    }
    assert_eq!(
        mask_log_message("sqlplus a/Kq8@db", &BTreeSet::new()),
        "sqlplus a/****@db"
    );
    for line in [
        "cannot connect to host/path",
        "sqlplus / as sysdba",
        "podman run -u www:www failed",
        "a disk identified by its label",
    ] {
        assert_eq!(mask_log_message(line, &BTreeSet::new()), line);
    }
}

#[test]
fn keeps_the_text_around_a_secret() {
    let guide = "```\nprimitive f stonith:fence_pve params ip=192.0.2.1 password=\"<password>\" plug=\"vm-101\"\n```\n";
    for (name, text, expected) in [
        ("a.md", guide, "plug=\"vm-101\""),
        ("a.md", guide, "`vm-101`"),
        (
            "a.yml",
            "- name: step <|> Turn off stonith\n  command: pcs property set stonith-enabled=false\n",
            "`stonith-enabled`",
        ),
        (
            "a.sh",
            "pcs stonith create fence-a fence_pve password=fence\n",
            "`fence-a`",
        ),
    ] {
        let report = Sandbox::new(&[(name, text.as_bytes())])
            .run(&["-v", "--format", "text", name])
            .stdout;
        report.assert_has(expected);
    }
}

/// Asserts that each mask in a message or help stands for a whole secret, and returns the number of texts.
fn assert_no_lost_word(source: &SourceFile) -> usize {
    let report = Linter::default()
        .review(std::slice::from_ref(source))
        .report;
    let texts = report
        .findings()
        .flat_map(|finding| std::iter::once(&finding.message).chain(&finding.help));
    let texts: Vec<_> = texts.collect();
    for text in &texts {
        for (at, mask) in text.match_indices("****") {
            // After `=` or in a URI, a mask is a value. Elsewhere, it must be all that is quoted.
            let (before, after) = (&text[..at], &text[at + mask.len()..]);
            let is_value =
                before.ends_with(['=', ':']) || (before.ends_with('`') && after.starts_with('`'));
            let has_secret = secret_values(source).next().is_some() || source.text().contains(mask);
            assert!(is_value && has_secret, "{}: {text}", source.name());
        }
        let quoted = |text: &str| text.matches("`****`").count();
        assert!(
            quoted(text) == 0 || text.contains("secret") || text.contains("password"),
            "{}: {text}",
            source.name()
        );
    }
    texts.len()
}

#[test]
#[ignore = "slow: many combinations"]
fn no_message_of_the_manual_loses_a_word() {
    let mut pending = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/examples")];
    let mut count = 0;
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            pending.extend(
                fs::read_dir(path)
                    .unwrap()
                    .map(|entry| entry.unwrap().path()),
            );
        } else if path.extension().is_none_or(|extension| extension != "png") {
            count += assert_no_lost_word(&SourceFile::new(
                path.to_string_lossy(),
                fs::read_to_string(&path).unwrap(),
            ));
        }
    }
    for example in cib_rules::ALL.iter().flat_map(|rule| rule.bad) {
        count += assert_no_lost_word(&SourceFile::new(
            example.title,
            example.xml.replace(['«', '»'], ""),
        ));
    }
    assert!(count > 500, "{count}");
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn no_message_of_the_corpus_loses_a_word() {
    for file in cib_tests::corpus::files("masks in real configurations")
        .unwrap()
        .unwrap_or_default()
    {
        let source = SourceFile::from_bytes(file.path.to_string_lossy(), file.bytes).unwrap();
        // A file without a secret gets no mask.
        if secret_values(&source).next().is_some() {
            assert_no_lost_word(&source);
        }
    }
}

#[test]
fn unit_takes_no_word_from_a_help() {
    for line in [
        "# ExecStopPost=/usr/bin/systemctl stop corosync",
        "ExecStopPost=/usr/bin/systemctl stop corosync",
        "ExecStop=/etc/init.d/corosync stop",
    ] {
        let unit = SourceFile::new(
            "pacemaker.service",
            format!("[Service]\n{line}\nExecStartPre=/bin/login -w Kq81zzp\n"),
        );
        let mut help = "`stop`, `loss-policy=\"stop\"`, `login -w Kq81zzp`".to_owned();
        Secrets::of([&unit]).hide_in_message(&mut help);
        assert_eq!(help, "`stop`, `loss-policy=\"stop\"`, `login ****`");
    }
}

#[test]
fn masks_password_in_mistyped_uri() {
    for uri in [
        "qemu+ssh:/root:Sesame77/kvm/system",
        "qemu+ssh://root;Sesame77@kvm/system",
    ] {
        let cib = format!(
            "node 1: n1\nprimitive f stonith:external/libvirt params hostlist=n1 hypervisor_uri=\"{uri}\"\n"
        );
        let sandbox = Sandbox::new(&[("cib.crm", cib.as_bytes())]);
        for command in ["export", "--format=html"] {
            let text = sandbox.run(&[command, "cib.crm"]).stdout;
            assert!(
                text.contains("qemu+ssh") && !text.contains("Sesame77"),
                "{command} {uri}"
            );
        }
    }
}

#[test]
fn fencing_masks_a_secret_of_corosync_conf() {
    let cib = "node 1: a\nnode 2: b\nprimitive f stonith:fence_xvm params pcmk_host_list=a,b\nproperty dc-version=2.1.5\n";
    let conf = "totem {\nversion: 2\ntoken: https://root:Kq81zzp@host/\n}\n";
    let sandbox = Sandbox::new(&[
        ("cib.crm", cib.as_bytes()),
        ("corosync.conf", conf.as_bytes()),
    ]);
    for command in [&["fencing", "."][..], &["--format", "html", "."]] {
        let report = sandbox.run(command).stdout;
        report.assert_has("corosync-value-refused");
        report.assert_lacks("Kq81");
    }
}
