//! Recognizes other kinds of files that were passed as a specification by mistake.

use cib_model::SourceFile;
use cib_model::input::{FileKind, OtherFormat};
use cib_model::xml::XmlRecovery;

use crate::diagnostic::error::{Error, Problem};

/// The help text for a domain file that was passed without `--domains`.
pub(crate) const DOMAINS: &str = "add the URI of its hypervisor: `cib-gen --uri URI --domains FILE`, where FILE comes from `virsh dumpxml --inactive`";
const SHOWN: &str = "pass a specification: see docs/cib-gen/specification.md for an example";

/// Returns an error that names the file's real type, if it is recognizably not a specification.
pub(crate) fn detect_wrong_spec(text: &str) -> Option<Error> {
    let source = SourceFile::new("", text);
    // Also recognize a CIB that follows a pasted shell prompt.
    let recovered_kind = || XmlRecovery::of(&source).rest().map(|_| FileKind::Cib);
    let (name, help) = match (
        OtherFormat::of(&source),
        FileKind::of(&source).or_else(recovered_kind),
    ) {
        (Some(kind), _) => (kind.name(), SHOWN),
        (None, Some(FileKind::Cib)) => (
            "a cluster configuration",
            "add `--base` before this file, and pass a specification: `cib-gen SPEC --base CIB`; `cib-gen spec --from CIB` writes one",
        ),
        (None, Some(FileKind::Corosync)) => (
            "a corosync.conf",
            "add `--corosync` before this file, and pass a specification: `cib-gen SPEC --corosync FILE`",
        ),
        (None, Some(FileKind::Domain)) => ("a libvirt domain", DOMAINS),
        (None, Some(FileKind::Libvirtd)) => ("the configuration of a libvirt daemon", SHOWN),
        (None, None) => return None,
    };
    let problem = Problem::OtherFile {
        message: format!("this is {name}, not a specification"),
        help,
    };
    Some(problem.in_spec(Some(OtherFormat::place(&source))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spec::{Encryption, Spec};

    #[test]
    fn identifies_wrong_file_given_as_spec() {
        for (text, name, help) in [
            ("<cib/>", "a cluster configuration", "--base"),
            (
                "$ cibadmin -Q\n<cib/>\n",
                "a cluster configuration",
                "--base",
            ),
            ("totem {\n}\n", "a corosync.conf", "--corosync"),
            ("<domain type='kvm'/>", "a libvirt domain", "--domains"),
            (
                "primitive a ocf:pacemaker:Dummy\n",
                "in the syntax of `crm`",
                "docs/cib-gen/specification.md",
            ),
        ] {
            let problem = Spec::from_toml(text, Encryption::Required)
                .unwrap_err()
                .problem;
            assert!(problem.to_string().contains(name), "{problem}");
            assert!(problem.help().unwrap().contains(help), "{problem}");
        }

        let mistyped = Spec::from_toml("[[hypervisor]\n", Encryption::Required).unwrap_err();
        assert!(matches!(mistyped.problem, Problem::Toml(_)));
    }
}
