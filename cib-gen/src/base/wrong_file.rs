//! Recognizes other kinds of files that were passed as the base by mistake.

use cib_model::SourceFile;
use cib_model::input::{FileKind, OtherFormat};

use crate::diagnostic::error::{Error, Input, Problem};
use crate::spec::{DOMAINS, Encryption, Spec};

/// Returns an error that names the file's real type, if it is recognizably not a CIB.
pub(crate) fn detect_wrong_base(source: &SourceFile) -> Option<Error> {
    let other = |name, help| (format!("this is {name}, not a cluster configuration"), help);
    let (message, help) = match (OtherFormat::of(source), FileKind::of(source)) {
        (Some(kind), _) => (kind.message(), kind.help()),
        (None, Some(FileKind::Corosync)) => other(
            "a corosync.conf",
            "pass it with `--corosync` instead of `--base`",
        ),
        (None, Some(FileKind::Domain)) => other("a libvirt domain", DOMAINS),
        (None, None) if Spec::from_toml(source.text(), Encryption::Required).is_ok() => other(
            "a specification",
            "pass a cluster configuration to `--base`",
        ),
        _ => return None,
    };
    let problem = Problem::OtherFile { message, help };
    Some(problem.at(Input::Base, OtherFormat::place(source)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::read_base;

    const SPEC: &str = "[[hypervisor]]\nuri = \"lxc+ssh://root@host1/\"\nguests = [\"a\", \"b\"]\n";

    #[test]
    fn identifies_wrong_file_given_as_base() {
        for (text, name) in [
            (SPEC, "a specification"),
            ("totem {\n}\n", "a corosync.conf"),
            (
                "Stack: corosync\nCurrent DC: a\n",
                "the status of a cluster",
            ),
            ("<cib>\n<nodes/></cib>\n$ ", "text after the end"),
            ("<cib epoch=“1”/>", "typographic quote"),
        ] {
            let source = SourceFile::new("t", text);
            let problem = read_base(&source).unwrap_err().problem;
            assert!(problem.to_string().contains(name), "{problem}");
        }
    }
}
