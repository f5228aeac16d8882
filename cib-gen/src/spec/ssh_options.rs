//! Builds and recognizes the `ssh_options` of `fence_virsh`, which start its shell on the hypervisor.

pub(crate) use cib_lint::probe::ssh_options::DEFAULT_URI;
use cib_lint::probe::ssh_options::{assignment, variable};

/// Keeps `virsh` in English. The agent takes each state that it does not know for "off", so with a translated `virsh`
/// it reports success and leaves the guest running.
///
/// In this locale, unlike in `C.UTF-8`, gettext also ignores `LANGUAGE`. sudo keeps the variable by default.
const ENGLISH: &str = "LC_ALL=C";

/// The start of the agent's default, which runs a shell with no profile. Environment variables follow.
const START: &str = r#"-t '/bin/bash -c ""#;

/// The end of the options, with the prompt that the agent waits for.
///
/// The prompt ends with a space: fence-agents before 4.6.0 require it, and later ones accept it
/// (`agents/virsh/fence_virsh.py` of 4.2.1 and 4.12.1; tested with both patterns).
const END: &str = r#"PS1=\\[EXPECT\\]#\\  /bin/bash --noprofile --norc"'"#;

/// The end of the options as an earlier cib-gen wrote it, without the space after the prompt.
const LEGACY_END: &str = r#"PS1=\\[EXPECT\\]# /bin/bash --noprofile --norc"'"#;

/// Returns the options that set the language of `virsh`, and its default URI if one is given.
pub(crate) fn generate(default_uri: Option<&str>) -> String {
    match default_uri {
        Some(uri) => format!("{START}{DEFAULT_URI}={uri} {ENGLISH} {END}"),
        None => format!("{START}{ENGLISH} {END}"),
    }
}

/// Whether this or an earlier cib-gen generated the options.
pub(crate) fn are_generated(options: &str) -> bool {
    let options = upgrade(options);
    options == generate(default_uri(&options))
}

/// Whether an earlier cib-gen generated the options, with a prompt that old agents do not recognize.
pub(crate) fn have_legacy_prompt(options: &str) -> bool {
    options.ends_with(LEGACY_END) && are_generated(options)
}

/// Returns the value of `LIBVIRT_DEFAULT_URI` in the options.
pub(crate) fn default_uri(options: &str) -> Option<&str> {
    variable(options, DEFAULT_URI)
}

/// Whether the options keep `virsh` in English.
pub(crate) fn select_english(options: &str) -> bool {
    matches!(variable(options, "LC_ALL"), Some("C" | "POSIX"))
}

/// Returns the options with `LC_ALL=C` before their `PS1=`, from where it reaches the same shell. Options that do not
/// set `PS1` stay as they are. The prompt of an earlier cib-gen is replaced too.
pub(crate) fn upgrade(options: &str) -> String {
    let mut options = match options.strip_suffix(LEGACY_END) {
        Some(before) if before.starts_with(START) => format!("{before}{END}"),
        _ => options.to_owned(),
    };
    if !select_english(&options)
        && let Some(at) = assignment(&options, "PS1")
        && assignment(&options[at..], "LC_ALL").is_none()
    {
        options.insert_str(at, &format!("{ENGLISH} "));
    }
    options
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn upgrades_all_earlier_forms() {
        for uri in [None, Some("lxc:///")] {
            let options = generate(uri);
            let translated = options.replace("LC_ALL=C ", "");
            for earlier in [&options, &translated, &translated.replace(END, LEGACY_END)] {
                assert!(are_generated(earlier), "{earlier}");
                assert_eq!(upgrade(earlier), options);
            }
        }
        for text in ["", "-x", START, END, &format!("-x {}", generate(None))] {
            assert!(!are_generated(text), "{text}");
        }
    }

    #[test]
    fn adds_language_only_where_it_takes_effect() {
        for (options, expected) in [
            ("-t 'PS1=x bash'", "-t 'LC_ALL=C PS1=x bash'"),
            ("-t env PS1=x sh", "-t env LC_ALL=C PS1=x sh"),
            (
                "-t 'LC_ALL=C.UTF-8 PS1=x sh'",
                "-t 'LC_ALL=C.UTF-8 LC_ALL=C PS1=x sh'",
            ),
            ("-t 'PS1=x LC_ALL=C sh'", "-t 'PS1=x LC_ALL=C sh'"),
        ] {
            assert_eq!(upgrade(options), expected);
            assert!(select_english(expected));
        }
        for options in ["-4", "-o SetEnv=PS1=x", "-t 'PS1=x LC_ALL=de_DE sh'"] {
            assert_eq!(upgrade(options), options);
            assert!(!select_english(options));
        }
    }
}
