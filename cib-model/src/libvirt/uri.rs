//! Parses libvirt connection URIs.
//!
//! Grammar: libvirt `docs/uri.rst` and `docs/remote.rst`; `src/remote/remote_sockets.c` for the transports.
//! Undocumented behavior was tested with virsh and libvirtd 9.0.

mod loopback;
mod query;

use std::net::Ipv6Addr;
use std::ops::Range;

pub use loopback::is_loopback;
pub(crate) use loopback::short_ipv4;

use crate::facts::{self, DirectDriver, LibvirtDriver, LibvirtTransport};

/// A libvirt connection URI: `driver[+transport]://[user@][host][:port]/[path][?name=value&...]`.
///
/// ```
/// use cib_model::libvirt::LibvirtUri;
///
/// let uri = LibvirtUri::parse("lxc+ssh://root@192.168.122.1/")?;
/// assert_eq!(uri.driver.text, "lxc");
/// assert_eq!(uri.host.as_ref().unwrap().text, "192.168.122.1");
/// assert!(uri.transport().is_some_and(|transport| transport.encrypted));
///
/// let error = LibvirtUri::parse("lxc+ssh//192.168.122.1/").unwrap_err();
/// assert_eq!(error.to_string(), "has no `:` after the driver");
/// # Ok::<(), cib_model::libvirt::UriError>(())
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LibvirtUri<'a> {
    /// The hypervisor driver, such as `lxc` or `qemu`.
    pub driver: UriPart<'a>,
    /// The explicit transport after the `+`, if any.
    pub written_transport: Option<UriPart<'a>>,
    /// The user information before the `@`.
    pub user: Option<UriPart<'a>>,
    /// The host, without the brackets of an IPv6 address. `None` if it is empty.
    pub host: Option<UriPart<'a>>,
    /// The port number after the host.
    pub port: Option<UriPart<'a>>,
    /// The path, including its leading `/`.
    pub path: UriPart<'a>,
    /// The query parameters, still percent-encoded.
    pub parameters: Vec<UriParameter<'a>>,
}

/// A component of a URI, with its position.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UriPart<'a> {
    /// The text as written, still percent-encoded.
    pub text: &'a str,
    /// The byte range within the URI.
    pub range: Range<usize>,
}

/// A `name=value` query parameter of a URI.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UriParameter<'a> {
    /// The text before the `=`.
    pub name: UriPart<'a>,
    /// The text after the `=`.
    pub value: UriPart<'a>,
}

/// A syntax error in a libvirt URI, with its position.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{kind}")]
pub struct UriError {
    /// The kind of syntax error.
    pub kind: UriErrorKind,
    /// The byte range of the error within the URI.
    pub range: Range<usize>,
}

/// The kinds of syntax errors in a libvirt URI.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum UriErrorKind {
    /// The URI is empty.
    #[error("is empty")]
    Empty,
    /// Whitespace, at which the agent's shell would split the URI.
    #[error("contains a space")]
    Blank,
    /// A character that is not allowed in a URI.
    #[error("contains a character that must be encoded as %XX")]
    Character,
    /// A `%` without two hexadecimal digits.
    #[error("has a `%` that is not followed by two hexadecimal digits")]
    Escape,
    /// A bare word: libvirt looks it up in the `uri_aliases` of the node's own libvirt.conf.
    #[error("is an alias, which only the node's own libvirt.conf can resolve")]
    Alias,
    /// The `:` after the driver is missing.
    #[error("has no `:` after the driver")]
    NoScheme,
    /// The driver's name is missing or malformed.
    #[error("has no driver before the `:`")]
    Driver,
    /// The driver or transport contains an invalid character, such as an underscore.
    #[error("has an invalid character in the driver or transport")]
    Scheme,
    /// The transport after `+` is missing.
    #[error("has no transport after the `+`")]
    Transport,
    /// The driver is followed by neither `//` nor a path. libvirt then connects locally, and the local daemon treats
    /// the text as a host.
    #[error("has no `//` after the driver")]
    NoAuthority,
    /// A second `@`. libvirt either rejects the URI or treats the end of a password as the host.
    #[error("has more than one `@`; encode any in the user name as %40")]
    At,
    /// A host is given with the transport `unix`.
    #[error("has a host, which the `unix` transport does not allow")]
    SocketHost,
    /// A `[` without `]`.
    #[error("has an IPv6 address with an unclosed `[`")]
    Bracket,
    /// A `[` or `]` that is not around a host.
    #[error("has a `[` or `]` that does not enclose an IPv6 address")]
    StrayBracket,
    /// The port is not a number from 0 to 65535. libvirt treats 0 as the default port.
    #[error("has a port that is not a number from 1 to 65535")]
    Port,
    /// Quotation marks around the URI, which the agent passes on to libvirt.
    #[error("is wrapped in quotation marks")]
    Quoted,
    /// A placeholder such as `<host>` or `${HOST}`.
    #[error("has a placeholder that was not filled in")]
    Placeholder,
    /// An IPv6 address that is not in brackets.
    #[error("has an IPv6 address without brackets")]
    UnbracketedAddress,
    /// Nothing is before the `@` of an ssh login, as from an unset variable. libvirt does not use the default user then.
    #[error("has no user before the `@`")]
    EmptyUser,
}

impl UriError {
    /// Returns the text to write instead of [`UriError::range`], if there is an obvious one. `uri` is the text that was
    /// parsed.
    pub fn replacement(&self, uri: &str) -> Option<String> {
        let wrong = uri.get(self.range.clone())?;
        match self.kind {
            UriErrorKind::Quoted => Some(wrong.trim_matches(QUOTES).to_owned()),
            // `2001:db8::1:22` may be an address with the port of ssh.
            UriErrorKind::UnbracketedAddress => {
                let without_port = wrong.strip_suffix(":22").unwrap_or_default();
                without_port
                    .parse::<Ipv6Addr>()
                    .is_err()
                    .then(|| format!("[{wrong}]"))
            }
            _ => None,
        }
    }
}

impl UriErrorKind {
    /// Returns advice for this kind of error, if there is any more specific than the general URI syntax.
    pub fn help(self) -> Option<&'static str> {
        match self {
            Self::Quoted => Some("remove the quotation marks around the URI"),
            Self::Placeholder => Some("replace the placeholder with its value"),
            Self::UnbracketedAddress => Some("put the address in brackets, as in `[2001:db8::1]`"),
            Self::EmptyUser => Some("add a user name before the `@`, such as `root`"),
            _ => None,
        }
    }
}

/// Straight and typographic quotation marks.
const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];

impl<'a> LibvirtUri<'a> {
    /// Parses a URI into its components.
    ///
    /// Only the syntax is checked. Use [`LibvirtUri::known_driver`] and [`LibvirtUri::transport`] to check that libvirt
    /// supports the driver and the transport. `Hypervisor::check` of the crate `cib-gen` checks a URI completely.
    ///
    /// # Errors
    ///
    /// Returns [`UriError`], with the offending byte range, if the syntax is invalid.
    pub fn parse(text: &'a str) -> Result<Self, UriError> {
        check_characters(text)?;
        let Some(colon) = text.find(':') else {
            return Err(missing_scheme_error(text));
        };

        let (driver, written_transport) = parse_scheme(text, colon)?;
        let (authority, path_start) = parse_authority(text, colon + 1)?;
        let path_end = find(text, path_start, &['?', '#']);
        let path = part(text, path_start..path_end);

        // Only a fragment can follow `end`.
        let end = if text[path_end..].starts_with('?') {
            find(text, path_end + 1, &['#'])
        } else {
            path_end
        };
        let parameters = query::parse_parameters(text, (path_end + 1).min(end)..end);

        let (user, authority) = parse_user(text, authority)?;
        check_brackets(text, &authority, end)?;
        let (host, port) = parse_host_and_port(text, authority)?;
        let uri = Self {
            driver,
            written_transport,
            user,
            host,
            port,
            path,
            parameters,
        };
        if let Some(user) = &uri.user
            && uri.is_ssh()
            && (user.text.is_empty() || user.text.starts_with(':'))
        {
            let at = user.range.end;
            return Err(error(UriErrorKind::EmptyUser, at..at + 1));
        }
        match &uri.host {
            Some(host) if uri.is_socket() => {
                Err(error(UriErrorKind::SocketHost, host.range.clone()))
            }
            _ => Ok(uri),
        }
    }

    /// Looks up the driver among libvirt's current and former drivers.
    pub fn known_driver(&self) -> Option<&'static LibvirtDriver> {
        facts::libvirt_driver(self.driver.text)
    }

    /// Returns the transport that libvirt would use: the explicit one, else `tls` if there is a host, else `unix`.
    /// Returns `None` if the explicit transport is unknown, or if the driver connects directly
    /// ([`LibvirtUri::direct`]).
    pub fn transport(&self) -> Option<&'static LibvirtTransport> {
        let name = self.transport_name();
        facts::libvirt_transport(name).filter(|_| self.direct().is_none())
    }

    /// Returns the driver's facts if it connects to the host directly instead of through a transport, as `esx` does.
    pub fn direct(&self) -> Option<&'static DirectDriver> {
        facts::direct_driver(self.driver.text)
    }

    /// Returns the name of the explicit or default transport. Not meaningful for drivers that connect directly.
    pub fn transport_name(&self) -> &str {
        match (&self.written_transport, &self.host) {
            (Some(written), _) => written.text,
            (None, Some(_)) => "tls",
            (None, None) => "unix",
        }
    }

    /// Returns whether the URI connects to the local machine, through the default socket or a loopback address.
    pub fn is_local(&self) -> bool {
        (self.is_socket() && self.local_socket().is_none())
            || (!self.is_command()
                && self
                    .host
                    .as_ref()
                    .is_some_and(|host| is_loopback(host.text)))
    }

    /// Returns the `socket` parameter of a URI with the transport `unix`. A container can have its host's socket there.
    pub fn local_socket(&self) -> Option<&UriParameter<'a>> {
        self.parameter("socket").filter(|_| self.is_socket())
    }

    /// Returns whether the transport is `unix`, a local socket.
    fn is_socket(&self) -> bool {
        self.direct().is_none() && self.transport_name().eq_ignore_ascii_case("unix")
    }

    /// Returns whether the transport is `ext`: an external command, whose destination is unknown.
    pub fn is_command(&self) -> bool {
        self.direct().is_none() && self.transport_name().eq_ignore_ascii_case("ext")
    }

    /// Returns whether a required host is missing, as in `lxc+tcp:///` or `esx:///`.
    ///
    /// libvirt then either rejects the URI or uses `localhost`, which is hardly intended with a network transport.
    pub fn lacks_host(&self) -> bool {
        let is_network = self.transport().is_some_and(|transport| transport.network);
        self.host.is_none() && (is_network || self.direct().is_some())
    }

    /// Returns whether libvirt supports the driver. Unlike [`LibvirtUri::known_driver`], this is case-sensitive and
    /// excludes removed drivers.
    pub fn has_driver(&self) -> bool {
        // `virsh -c LXC:///` of libvirt 9.0: "no connection driver available for LXC:///".
        self.known_driver()
            .is_some_and(|driver| driver.supported && driver.name == self.driver.text)
    }

    /// Returns the explicit transport if it is unknown, or if the driver supports no transports, as in `esx+ssh`.
    pub fn unknown_transport(&self) -> Option<&UriPart<'a>> {
        let written = self.written_transport.as_ref();
        written.filter(|_| self.transport().is_none())
    }

    /// Returns whether the transport is `ext` and the `command` parameter is missing or empty.
    pub fn lacks_command(&self) -> bool {
        let command = self.parameter("command");
        self.is_command() && command.is_none_or(|command| command.value.text.is_empty())
    }

    /// Returns the driver if it rejects the path, or if the path selects only one user's session.
    ///
    /// Exceptions: the parameter `name` overrides the path, and `socket` selects a session daemon on purpose. Root has
    /// no session, and reaches the domains of the system with either path.
    pub fn path_refused_by(&self) -> Option<&'static LibvirtDriver> {
        let path = &*self.path.decoded();
        let has = |name| self.effective_parameter(name).is_some();
        self.known_driver().filter(|driver| {
            let accepts = driver.paths.contains(&path)
                || driver.late_paths.contains(&path)
                || (driver.session.contains(&path) && has("socket"))
                || (driver.session.contains(&path)
                    && path == "/session"
                    && self.is_served_as_root())
                || has("name");
            driver.hypervisor && !driver.paths.is_empty() && !accepts
        })
    }

    /// Returns whether the transport is `ssh`, `libssh` or `libssh2`.
    pub(crate) fn is_ssh(&self) -> bool {
        self.transport()
            .is_some_and(|transport| transport.name.contains("ssh"))
    }

    /// Returns whether a fence agent, which runs as root, reaches root's daemon. Only ssh logs in as another user.
    pub(super) fn is_served_as_root(&self) -> bool {
        match &self.user {
            Some(user) if self.is_ssh() => user.decoded().split(':').next() == Some("root"),
            _ => !self.is_command(),
        }
    }

    /// Returns the byte range of the scheme: the driver and the transport before `://`.
    pub fn scheme(&self) -> Range<usize> {
        let transport = self.written_transport.as_ref();
        self.driver.range.start..transport.map_or(self.driver.range.end, |part| part.range.end)
    }

    /// Returns the path that the driver expects, regardless of the actual path.
    pub fn expected_path(&self) -> &'static str {
        let known = self.known_driver().and_then(|driver| driver.paths.first());
        known.copied().unwrap_or("/")
    }

    /// Returns the byte range of the password in `user:password@`. A libvirt URI should never contain one.
    pub fn password(&self) -> Option<Range<usize>> {
        let user = self.user.as_ref()?;
        let colon = user.text.find(':')?;
        Some(user.range.start + colon + 1..user.range.end)
    }
}

/// Parses the `hypervisor_uri` of a fence device. The ranges refer to the whole value.
///
/// `external/libvirt` passes the value to `virsh` without quotes, so its shell drops the blanks at both ends.
pub fn parse_hypervisor_uri(value: &str) -> Result<LibvirtUri<'_>, UriError> {
    const BLANKS: [char; 2] = [' ', '\t'];
    let offset = value.len() - value.trim_start_matches(BLANKS).len();
    let shift = |range: &Range<usize>| range.start + offset..range.end + offset;

    let mut uri = LibvirtUri::parse(value.trim_matches(BLANKS))
        .map_err(|wrong| error(wrong.kind, shift(&wrong.range)))?;
    let mut parts = vec![&mut uri.driver, &mut uri.path];
    for optional in [
        &mut uri.written_transport,
        &mut uri.user,
        &mut uri.host,
        &mut uri.port,
    ] {
        parts.extend(optional);
    }
    for parameter in &mut uri.parameters {
        parts.extend([&mut parameter.name, &mut parameter.value]);
    }
    for part in parts {
        part.range = shift(&part.range);
    }
    Ok(uri)
}

/// Returns the byte range of a driver that only simulates domains, in the scheme or in the parameter `name`.
pub fn simulating_driver(uri: &LibvirtUri<'_>) -> Option<Range<usize>> {
    let simulates =
        |uri: &LibvirtUri<'_>| uri.known_driver().is_some_and(|driver| !driver.hypervisor);
    if simulates(uri) {
        return Some(uri.driver.range.clone());
    }

    // For `qemu+ssh://kvm1/system?name=test:///default`, the daemon opens `test:///default`.
    let name = &uri.effective_parameter("name")?.value;
    let decoded = name.decoded();
    let opened = LibvirtUri::parse(&decoded).ok()?;
    let start = name.range.start;
    simulates(&opened).then(|| start..start + opened.driver.text.len())
}

fn error(kind: UriErrorKind, range: Range<usize>) -> UriError {
    UriError { kind, range }
}

fn part(text: &str, range: Range<usize>) -> UriPart<'_> {
    UriPart {
        text: &text[range.clone()],
        range,
    }
}

/// Returns the offset of the first of `ends` at or after `from`, or the length of the text.
fn find(text: &str, from: usize, ends: &[char]) -> usize {
    text[from..].find(ends).map_or(text.len(), |at| from + at)
}

fn check_characters(text: &str) -> Result<(), UriError> {
    if text.is_empty() {
        return Err(error(UriErrorKind::Empty, 0..0));
    }
    if text.starts_with(QUOTES) || text.ends_with(['"', '”', '’']) {
        return Err(error(UriErrorKind::Quoted, 0..text.len()));
    }

    for (open, close) in [("<", '>'), ("${", '}'), ("{", '}')] {
        if let Some(end) = text.rfind(close)
            && let Some(start) = text.find(open).filter(|start| *start < end)
        {
            return Err(error(UriErrorKind::Placeholder, start..end + 1));
        }
    }

    let mut fragment = false;
    for (at, c) in text.char_indices() {
        let range = at..at + c.len_utf8();
        if c.is_whitespace() {
            return Err(error(UriErrorKind::Blank, range));
        }
        if !c.is_ascii_graphic()
            || matches!(c, '"' | '<' | '>' | '\\' | '^' | '`' | '{' | '|' | '}')
            || (c == '#' && fragment)
        {
            return Err(error(UriErrorKind::Character, range));
        }

        fragment |= c == '#';
        if c == '%' {
            let digits = text.as_bytes().get(at + 1..at + 3);
            if !digits.is_some_and(|digits| digits.iter().all(u8::is_ascii_hexdigit)) {
                return Err(error(UriErrorKind::Escape, range));
            }
        }
    }
    Ok(())
}

fn missing_scheme_error(text: &str) -> UriError {
    let word = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    let kind = if text.chars().all(word) {
        UriErrorKind::Alias
    } else {
        UriErrorKind::NoScheme
    };
    error(kind, 0..text.len())
}

fn parse_scheme(text: &str, colon: usize) -> Result<(UriPart<'_>, Option<UriPart<'_>>), UriError> {
    let written = &text[..colon];
    // The colon may belong to a port, as in `lxc+ssh//host:22/`.
    if written.contains('/') {
        return Err(error(UriErrorKind::NoScheme, 0..colon));
    }

    let plus = written.find('+');
    let driver = part(text, 0..plus.unwrap_or(colon));
    if !driver.text.starts_with(|c: char| c.is_ascii_alphabetic()) || written.contains('@') {
        return Err(error(UriErrorKind::Driver, driver.range));
    }

    let is_wrong = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '+' | '.' | '-');
    if let Some(at) = written.find(is_wrong) {
        return Err(error(UriErrorKind::Scheme, at..at + 1));
    }

    let transport = plus.map(|plus| part(text, plus + 1..colon));
    match &transport {
        Some(transport) if transport.text.is_empty() => {
            Err(error(UriErrorKind::Transport, colon - 1..colon))
        }
        _ => Ok((driver, transport)),
    }
}

/// Returns the range of the authority (between `//` and the path) and the offset at which the path starts.
fn parse_authority(text: &str, from: usize) -> Result<(Range<usize>, usize), UriError> {
    if text[from..].starts_with("//") {
        let start = from + 2;
        let end = find(text, start, &['/', '?', '#']);
        Ok((start..end, end))
    } else if text[from..].is_empty() || text[from..].starts_with(['/', '?', '#']) {
        Ok((from..from, from))
    } else {
        Err(error(UriErrorKind::NoAuthority, from - 1..text.len()))
    }
}

fn parse_user(
    text: &str,
    authority: Range<usize>,
) -> Result<(Option<UriPart<'_>>, Range<usize>), UriError> {
    let Some(at) = text[authority.clone()].find('@') else {
        return Ok((None, authority));
    };

    let at = authority.start + at;
    let user = part(text, authority.start..at);
    // libvirt parses `root:a@b/c@host` as the host `b`, although `b` is part of the password.
    let has_password = user.text.contains(':');
    let end = if has_password {
        text.len()
    } else {
        authority.end
    };
    if text[at + 1..end].contains('@') {
        return Err(error(UriErrorKind::At, at..at + 1));
    }
    Ok((Some(user), at + 1..authority.end))
}

/// Rejects square brackets outside the host and the fragment, as libvirt's parser does.
fn check_brackets(text: &str, host: &Range<usize>, end: usize) -> Result<(), UriError> {
    let brackets = ['[', ']'];
    let literal = text[host.clone()].starts_with('[').then(|| {
        let close = find(text, host.start, &[']']);
        host.start..(close + 1).min(host.end)
    });
    let literal = literal.unwrap_or(host.start..host.start);
    for checked in [0..literal.start, literal.end..end] {
        if let Some(at) = text[checked.clone()].find(brackets) {
            let at = checked.start + at;
            return Err(error(UriErrorKind::StrayBracket, at..at + 1));
        }
    }
    Ok(())
}

type HostAndPort<'a> = (Option<UriPart<'a>>, Option<UriPart<'a>>);

fn parse_host_and_port(text: &str, authority: Range<usize>) -> Result<HostAndPort<'_>, UriError> {
    let whole = &text[authority.clone()];
    if whole.parse::<Ipv6Addr>().is_ok() {
        return Err(error(UriErrorKind::UnbracketedAddress, authority));
    }

    let (host, rest) = if whole.starts_with('[') {
        let Some(close) = whole.find(']') else {
            return Err(error(UriErrorKind::Bracket, authority));
        };

        let close = authority.start + close;
        // libvirt keeps the brackets of `[192.0.2.1]` and `[kvm1]`, and cannot resolve the result.
        if !whole[1..close - authority.start].contains(':') {
            return Err(error(
                UriErrorKind::StrayBracket,
                authority.start..close + 1,
            ));
        }
        (authority.start + 1..close, close + 1)
    } else {
        let end = whole
            .find(':')
            .map_or(authority.end, |colon| authority.start + colon);
        (authority.start..end, end)
    };
    let port = match text[rest..authority.end].strip_prefix(':') {
        Some(number) => {
            let range = rest + 1..authority.end;
            if number.parse::<u16>().is_err() || number.starts_with('+') {
                let from = if range.is_empty() { rest } else { range.start };
                return Err(error(UriErrorKind::Port, from..range.end));
            }
            Some(part(text, range))
        }
        None if rest < authority.end => {
            return Err(error(UriErrorKind::Port, rest..authority.end));
        }
        None => None,
    };
    let host = Some(part(text, host)).filter(|host| !host.text.is_empty());
    Ok((host, port))
}

#[cfg(test)]
mod tests;
