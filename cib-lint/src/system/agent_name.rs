//! Checks the name of an agent before it becomes part of a command.

/// Returns whether a name can only refer to a file in Pacemaker's agent directories, and cannot be taken for an option.
pub(crate) fn is_safe_agent_name(name: &str) -> bool {
    let parts: Vec<_> = name.split(':').collect();
    match parts[..] {
        ["ocf", provider, kind] => is_safe_component(provider) && is_safe_component(kind),
        ["stonith", kind] => is_safe_component(kind.strip_prefix("external/").unwrap_or(kind)),
        _ => false,
    }
}

fn is_safe_component(text: &str) -> bool {
    /// The maximum length of a file name.
    const LONGEST: usize = 255;
    let fit = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.' | '+' | '@');
    let starts_well = text.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '_');
    starts_well && text.len() <= LONGEST && text.chars().all(fit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_only_safe_agent_names() {
        for name in [
            "ocf:heartbeat:IPaddr2",
            "ocf:heartbeat:Pure-FTPd",
            "ocf:my.own:Dummy_2",
            "stonith:fence_virsh",
            "stonith:external/libvirt",
        ] {
            assert!(is_safe_agent_name(name), "{name}");
        }

        for name in [
            "ocf:heartbeat:../../../../bin/sh",
            "ocf:..:sh",
            "ocf:heartbeat:.ocf-shellfuncs",
            "ocf:heartbeat:-x",
            "ocf:heartbeat:/usr/bin/env",
            "ocf:heartbeat:",
            "ocf:heartbeat",
            "ocf::Dummy",
            "ocf:heartbeat:Dummy:1",
            "ocf:heartbeat:a b",
            "ocf:heartbeat:a\nb",
            "ocf:heartbeat:$(reboot)",
            "stonith:external/../x",
            "stonith:external/",
            "stonith:other/x",
            "stonith:--help",
            &format!("ocf:heartbeat:{}", "x".repeat(256)),
        ] {
            assert!(!is_safe_agent_name(name), "{name:?}");
        }
    }
}
