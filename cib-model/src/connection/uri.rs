//! Checks of the host, port, password and parameters of a libvirt URI.

use super::host::{self, HostSyntax};
use super::{Defect, DefectKind, file, number};
use crate::facts::{self, UriParameterFact, UriValueType};
use crate::libvirt::{LibvirtUri, UriParameter, UriPart};
use crate::text::{quote_value, suggest};

pub(super) fn check(uri: &LibvirtUri<'_>) -> Vec<Defect> {
    let mut defects = Vec::new();
    // The transport `ext` passes neither the host nor the port to its command.
    if !uri.is_command() {
        let check_host = |text: &str| host::check(text, HostSyntax::Uri);
        defects.extend(uri.host.as_ref().and_then(|it| check_part(it, check_host)));
        let default = uri.transport().and_then(|transport| transport.port);
        // libvirt treats the port 0 as the default.
        let port = uri.port.as_ref().filter(|port| port.text.parse() != Ok(0));
        defects
            .extend(port.and_then(|it| check_part(it, |port| number::check_port(port, default))));
    }
    defects.extend(check_password(uri));
    // Without a known transport, it is unknown which parameters apply.
    if uri.unknown_transport().is_none() {
        let parameters = uri.parameters.iter().filter(|it| !it.name.text.is_empty());
        defects.extend(parameters.filter_map(|parameter| check_parameter(uri, parameter)));
        defects.extend(check_conflicts(uri));
    }
    defects
}

/// Runs `check` on the percent-decoded text of a URI part, and maps the defect's range back to the URI.
fn check_part(part: &UriPart<'_>, check: impl Fn(&str) -> Option<Defect>) -> Option<Defect> {
    let decoded = part.decoded();
    let defect = check(&decoded)?;
    Some(if decoded == part.text {
        defect.shifted(part.range.start)
    } else {
        Defect {
            range: part.range.clone(),
            replacement: None,
            ..defect
        }
    })
}

fn check_password(uri: &LibvirtUri<'_>) -> Option<Defect> {
    let password = uri.password()?;
    let help = if uri.transport_name().contains("ssh") {
        "remove the password from <parameter>, and log in with a key"
    } else {
        "remove the password from <parameter>, and put it in `/etc/libvirt/auth.conf` on every node"
    };
    let problem = "contains a password: libvirt ignores it, and anyone who can read the configuration can see it";
    Some(Defect::fatal(DefectKind::UriPassword, password, problem, help).not_fatal())
}

fn check_parameter(uri: &LibvirtUri<'_>, parameter: &UriParameter<'_>) -> Option<Defect> {
    let known = facts::uri_parameters(uri.direct().map(|driver| driver.name));
    let Some(fact) = known.clone().find(|fact| parameter.is_named(fact.name)) else {
        return Some(unknown_parameter_defect(
            parameter,
            known.map(|fact| fact.name),
        ));
    };

    let is_used = uri.uses(fact);
    // libvirt parses every occurrence of a numeric parameter. For other repeated parameters, the last one wins.
    let is_last = uri.parameter(fact.name) == Some(parameter);
    let is_parsed = fact.kind == UriValueType::Number || is_last;
    if (is_used || fact.always_parsed) && is_parsed {
        let defect = check_value(uri, fact, parameter);
        if defect.is_some() {
            return defect;
        }
    }
    (!is_used && !fact.harmless).then(|| {
        let name = fact.name;
        let transport = uri.transport_name();
        ignored_parameter_defect(
            &parameter.name,
            format!("sets `{name}`, which libvirt ignores with the `{transport}` transport"),
            format!("remove `{name}` from <parameter>"),
        )
    })
}

fn ignored_parameter_defect(part: &UriPart<'_>, problem: String, help: String) -> Defect {
    let kind = DefectKind::UriParameterIgnored;
    Defect::fatal(kind, part.range.clone(), problem, help).not_fatal()
}

fn invalid_parameter_defect(part: &UriPart<'_>, problem: &str, help: String) -> Defect {
    let problem = format!("{problem}: libvirt rejects the URI");
    let kind = DefectKind::UriParameterInvalid;
    Defect::fatal(kind, part.range.clone(), problem, help)
}

/// Returns a defect that covers both the name and the value of a parameter, because the value may be empty.
fn invalid_value_defect(parameter: &UriParameter<'_>, problem: &str, help: String) -> Defect {
    let mut defect = invalid_parameter_defect(&parameter.value, problem, help);
    defect.range.start = parameter.name.range.start;
    defect
}

fn unknown_parameter_defect(
    parameter: &UriParameter<'_>,
    known: impl Iterator<Item = &'static str>,
) -> Defect {
    let name = &parameter.name;
    if name.text == "amp" || name.text.starts_with("amp;") {
        let problem = "has a double-escaped `&`: libvirt may ignore the parameter after it";
        return ignored_parameter_defect(
            name,
            problem.to_owned(),
            "remove `amp;` from <parameter>".to_owned(),
        );
    }

    let problem = format!(
        "sets unknown parameter {}, which libvirt ignores",
        quote_value(name.text)
    );
    match suggest(name.text, known) {
        Some(meant) => ignored_parameter_defect(
            name,
            problem,
            format!(
                "replace {} with `{meant}` in <parameter>",
                quote_value(name.text)
            ),
        )
        .with_replacement(meant),
        None => ignored_parameter_defect(
            name,
            problem,
            format!("remove {} from <parameter>", quote_value(name.text)),
        ),
    }
}

fn check_value(
    uri: &LibvirtUri<'_>,
    fact: &UriParameterFact,
    parameter: &UriParameter<'_>,
) -> Option<Defect> {
    let defect = match fact.kind {
        UriValueType::Number => check_number(fact, parameter),
        UriValueType::Word | UriValueType::Words => check_enum_value(fact, parameter),
        UriValueType::File | UriValueType::PrivateKey => check_file(uri, fact, parameter),
        UriValueType::Uri => check_opened_uri(uri, parameter),
        UriValueType::Program => check_program(uri, fact, parameter),
        UriValueType::Text => None,
    };
    let Some(at) = parameter.value.text.find('?') else {
        return defect;
    };

    let at = parameter.value.range.start + at;
    let problem = format!(
        "has a second `?`: everything after it becomes part of the `{}` value",
        fact.name
    );
    let is_fatal = defect.is_some_and(|defect| defect.is_fatal);
    let kind = DefectKind::UriParameterInvalid;
    let defect = Defect::fatal(
        kind,
        at..at + 1,
        problem,
        "use `&` instead of the second `?` in <parameter>",
    );
    Some(Defect { is_fatal, ..defect }.with_replacement("&"))
}

fn check_number(fact: &UriParameterFact, parameter: &UriParameter<'_>) -> Option<Defect> {
    if parameter.number().is_some() {
        return None;
    }

    let name = fact.name;
    let is_off = ["no", "false", "off"].contains(&&*parameter.value.text.to_ascii_lowercase());
    // Never advise to turn off the verification of the host.
    let number = if is_off || name == "no_verify" {
        "0"
    } else {
        "1"
    };
    let problem = format!("has a non-numeric `{name}` value");
    let defect = invalid_value_defect(
        parameter,
        &problem,
        format!("set `{name}={number}` in <parameter>"),
    );
    Some(defect.with_replacement(format!("{name}={number}")))
}

fn check_enum_value(fact: &UriParameterFact, parameter: &UriParameter<'_>) -> Option<Defect> {
    let value = parameter.value.decoded();
    let is_known = |word: &str| {
        // `auth=sasl.gssapi` also selects the mechanism.
        let word = match word.split_once('.') {
            Some((sasl, _)) if sasl.eq_ignore_ascii_case("sasl") => sasl,
            _ => word,
        };
        let mut values = fact.values.iter();
        values.any(|known| *known == word || (fact.any_case && known.eq_ignore_ascii_case(word)))
    };
    let is_valid = match fact.kind {
        UriValueType::Words => value.split(',').all(is_known),
        _ => is_known(&value),
    };
    if is_valid {
        return None;
    }

    let name = fact.name;
    let values = fact.values.join("`, `");
    let problem = format!("has an invalid `{name}` value");
    let help = format!("remove `{name}` from <parameter>, or set it to one of `{values}`");
    Some(invalid_value_defect(parameter, &problem, help))
}

/// Checks `name`, which the daemon opens instead of the driver and the path.
fn check_opened_uri(uri: &LibvirtUri<'_>, parameter: &UriParameter<'_>) -> Option<Defect> {
    let value = parameter.value.decoded();
    // The daemon then chooses a driver, but over ssh, virt-ssh-helper needs to know it.
    if value.is_empty() && !uri.is_ssh() {
        return None;
    }

    let problem = match LibvirtUri::parse(&value) {
        Err(_) => "sets `name` to something other than a URI",
        Ok(opened) if !opened.has_driver() => "has an unknown driver in its `name` parameter",
        Ok(opened) if opened.path_refused_by().is_some() => {
            "has the wrong path in its `name` parameter"
        }
        Ok(_) => return None,
    };
    let help = "remove `name` from <parameter>; a domain belongs in `hostlist`";
    Some(invalid_value_defect(parameter, problem, help.to_owned()))
}

/// Checks `command` or `netcat`. libvirt takes the whole value for the name of a program.
fn check_program(
    uri: &LibvirtUri<'_>,
    fact: &UriParameterFact,
    parameter: &UriParameter<'_>,
) -> Option<Defect> {
    let name = fact.name;
    let value = parameter.value.decoded();
    // `/opt/my tools/ssh` may exist, but `ssh -4` and `sudo nc` do not.
    let has_arguments = value.contains(" -") || (value.contains(' ') && !value.starts_with('/'));
    let problem = if has_arguments {
        format!("has arguments in its `{name}` parameter")
    } else if value.is_empty() && !uri.lacks_command() {
        format!("has an empty `{name}` parameter")
    } else {
        return None;
    };
    let help = format!("set `{name}` in <parameter> to just a program name or path");
    Some(invalid_value_defect(parameter, &problem, help))
}

/// Checks a path in a URI parameter. A bad path is fatal only for libssh's key: the ssh command and libvirt fall back
/// on defaults.
fn check_file(
    uri: &LibvirtUri<'_>,
    fact: &UriParameterFact,
    parameter: &UriParameter<'_>,
) -> Option<Defect> {
    if fact.name == "socket" && parameter.value.text.ends_with("-sock-ro") {
        return Some(read_only_socket_defect(&parameter.value));
    }

    let is_key = fact.kind == UriValueType::PrivateKey;
    // The ssh command expands `~` in the key, and the hypervisor's shell in the socket.
    let transport = uri.transport_name().to_ascii_lowercase();
    let expands_home =
        (is_key && transport == "ssh") || (fact.name == "socket" && transport != "unix");
    let check = |path: &str| {
        let is_expanded = expands_home && path.starts_with('~');
        let relative = file::check_path(path).filter(|_| !is_expanded);
        relative.or_else(|| file::check_key(path).filter(|_| is_key))
    };
    let mut defect = check_part(&parameter.value, check)?;
    defect.is_fatal = is_key && transport.starts_with("libssh");
    defect.problem = format!("has a `{}` that {}", fact.name, defect.problem);
    if defect.range.is_empty() {
        defect.range = parameter.name.range.clone();
    }
    Some(defect)
}

/// Describes a read-only socket. The monitor succeeds through it, but libvirt forbids `destroy` (tested with 9.0).
fn read_only_socket_defect(path: &UriPart<'_>) -> Defect {
    let writable = path.text.trim_end_matches("-ro");
    let defect = Defect::fatal(
        DefectKind::Value,
        path.range.clone(),
        "uses a read-only socket: the monitor succeeds, but libvirt refuses to stop a domain",
        format!(
            "use the read-write socket {} in <parameter>",
            quote_value(writable)
        ),
    );
    defect.with_replacement(writable)
}

/// Finds values that libvirt rejects only with ssh (`remoteGetUNIXSocket`, `virNetClientSSHHelperCommand`).
fn check_conflicts(uri: &LibvirtUri<'_>) -> Option<Defect> {
    if !uri.is_ssh() {
        return None;
    }

    let with_value = |name, value| uri.parameter(name).filter(|it| it.value.decoded() == value);
    if let Some(mode) = with_value("mode", "direct")
        && uri.parameter("socket").is_none()
    {
        let problem = "sets `mode=direct`, which works only with a local socket";
        return Some(invalid_parameter_defect(
            &mode.value,
            problem,
            "remove `mode` from <parameter>".to_owned(),
        ));
    }

    // virt-ssh-helper, which libvirt 6.9 and later prefer to netcat, needs to know the driver.
    let avoids_helper = ["name", "socket", "netcat"]
        .iter()
        .any(|name| uri.parameter(name).is_some())
        || with_value("proxy", "netcat").is_some();
    if uri.known_driver().is_some_and(|driver| driver.pseudo) && !avoids_helper {
        let problem = "has no specific driver, which ssh connections need in libvirt 6.9 and later";
        let help = "specify the guests' driver in <parameter>, such as `qemu` or `lxc`";
        return Some(invalid_parameter_defect(
            &uri.driver,
            problem,
            help.to_owned(),
        ));
    }

    let netcat = with_value("proxy", "native").and(uri.parameter("netcat"))?;
    let problem = "sets both `netcat` and `proxy=native`";
    Some(invalid_parameter_defect(
        &netcat.name,
        problem,
        "remove `netcat` from <parameter>".to_owned(),
    ))
}
