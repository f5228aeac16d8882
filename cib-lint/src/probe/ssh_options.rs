//! Reads the variables that the `ssh_options` of `fence_virsh` set for its shell on the hypervisor.

/// The environment variable that sets the default URI of `virsh` (libvirt `docs/uri.rst`).
pub const DEFAULT_URI: &str = "LIBVIRT_DEFAULT_URI";

/// Returns the value of the last assignment to a variable.
pub fn variable<'o>(options: &'o str, name: &str) -> Option<&'o str> {
    let start = assignment(options, name)? + name.len() + "=".len();
    options[start..].split(is_word_boundary).next()
}

/// Returns the offset of the last word that starts with `NAME=`.
pub fn assignment(options: &str, name: &str) -> Option<usize> {
    let start = format!("{name}=");
    let mut offsets = options.rmatch_indices(&start).map(|(at, _)| at);
    offsets.find(|at| options[..*at].ends_with(is_word_boundary))
}

/// Returns the default URI that the remote command sets, or else the one in `-o SetEnv=LIBVIRT_DEFAULT_URI=lxc:///`.
pub(super) fn default_uri(options: &str) -> Option<&str> {
    variable(options, DEFAULT_URI).or_else(|| variable(options, &format!("SetEnv={DEFAULT_URI}")))
}

fn is_word_boundary(character: char) -> bool {
    character.is_whitespace() || matches!(character, '"' | '\'' | ';')
}
