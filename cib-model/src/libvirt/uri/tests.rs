//! Tests of the libvirt URI parser: components and error positions.

use super::*;

#[track_caller]
fn parse_error(text: &str) -> (UriErrorKind, &str) {
    let error = LibvirtUri::parse(text).unwrap_err();
    (error.kind, &text[error.range])
}

#[test]
fn parses_all_uri_components() {
    let text = "qemu+libssh2://admin@[fe80::1]:2222/system?keyfile=/root/id&no_tty=1";
    let uri = LibvirtUri::parse(text).unwrap();
    let texts = |part: &Option<UriPart<'_>>| part.as_ref().map(|part| part.text.to_owned());
    assert_eq!(uri.driver.text, "qemu");
    assert_eq!(texts(&uri.written_transport).as_deref(), Some("libssh2"));
    assert_eq!(texts(&uri.user).as_deref(), Some("admin"));
    assert_eq!(texts(&uri.host).as_deref(), Some("fe80::1"));
    assert_eq!(texts(&uri.port).as_deref(), Some("2222"));
    assert_eq!(uri.path.text, "/system");
    let names: Vec<_> = uri
        .parameters
        .iter()
        .map(|p| (p.name.text, p.value.text))
        .collect();
    assert_eq!(names, [("keyfile", "/root/id"), ("no_tty", "1")]);
    assert_eq!(&text[uri.path.range], "/system");
}

#[test]
fn default_transport_depends_on_host() {
    let name = |text: &'static str| LibvirtUri::parse(text).unwrap().transport_name().to_owned();
    assert_eq!(name("lxc://host/"), "tls");
    assert_eq!(name("lxc:///"), "unix");
    assert_eq!(name("lxc+tcp://host/"), "tcp");
    let uri = LibvirtUri::parse("lxc+TCP://host/").unwrap();
    assert!(
        uri.transport()
            .is_some_and(|transport| transport.name == "tcp")
    );
}

#[test]
fn distinguishes_local_from_hostless_uris() {
    let uri = |text: &'static str| LibvirtUri::parse(text).unwrap();
    assert!(uri("lxc:///").is_local());
    assert!(uri("qemu:/system").is_local());
    assert!(uri("lxc+ssh://127.0.0.1/").is_local());
    assert!(uri("lxc+tcp://[::1]/").is_local());
    assert!(!uri("lxc+tcp://host/").is_local());
    assert!(!uri("lxc+tcp:///").is_local());
    assert!(uri("lxc+tcp:///").lacks_host());
    assert!(uri("lxc+tcp://").lacks_host());
    assert!(!uri("lxc:///").lacks_host());
    assert!(uri("esx:///").lacks_host() && !uri("esx:///").is_local());
}

#[test]
fn reports_each_error_with_its_range() {
    use UriErrorKind as Kind;
    assert_eq!(parse_error(""), (Kind::Empty, ""));
    assert_eq!(parse_error("lxc+ssh://a b/"), (Kind::Blank, " "));
    assert_eq!(parse_error("lxc+ssh://hôte/"), (Kind::Character, "ô"));
    assert_eq!(parse_error("lxc+ssh://h/?k=%4"), (Kind::Escape, "%"));
    assert_eq!(parse_error("my-host"), (Kind::Alias, "my-host"));
    assert_eq!(parse_error("lxc+ssh//h/"), (Kind::NoScheme, "lxc+ssh//h/"));
    assert_eq!(
        parse_error("lxc+ssh//h:22/"),
        (Kind::NoScheme, "lxc+ssh//h")
    );
    assert_eq!(parse_error("lxc//h:22/"), (Kind::NoScheme, "lxc//h"));
    assert_eq!(parse_error("://h/"), (Kind::Driver, ""));
    assert_eq!(parse_error("1xc://h/"), (Kind::Driver, "1xc"));
    assert_eq!(parse_error("root@h:22/"), (Kind::Driver, "root@h"));
    assert_eq!(parse_error("lxc_x+ssh://h/"), (Kind::Scheme, "_"));
    assert_eq!(parse_error("lxc+s_h://h/"), (Kind::Scheme, "_"));
    assert_eq!(parse_error("lxc+://h/"), (Kind::Transport, "+"));
    assert_eq!(parse_error("lxc+ssh:host/"), (Kind::NoAuthority, ":host/"));
    assert_eq!(parse_error("lxc:system"), (Kind::NoAuthority, ":system"));
    assert_eq!(parse_error("lxc+ssh://root@x@h/"), (Kind::At, "@"));
    assert_eq!(parse_error("lxc+ssh://root:a@b/c@h/"), (Kind::At, "@"));
    assert_eq!(parse_error("lxc+ssh://@h/"), (Kind::EmptyUser, "@"));
    assert_eq!(parse_error("lxc+libssh://:pw@h/"), (Kind::EmptyUser, "@"));
    assert_eq!(parse_error("lxc+ssh://[h]/"), (Kind::StrayBracket, "[h]"));
    assert_eq!(parse_error("lxc+unix://h/"), (Kind::SocketHost, "h"));
    assert_eq!(parse_error("lxc+UNIX://[::1]/"), (Kind::SocketHost, "::1"));
    assert_eq!(parse_error("lxc+ssh://h[x/"), (Kind::StrayBracket, "["));
    assert_eq!(parse_error("lxc+ssh://ro]ot@h/"), (Kind::StrayBracket, "]"));
    assert_eq!(
        parse_error("lxc+ssh://[::1]/[x]"),
        (Kind::StrayBracket, "[")
    );
    assert_eq!(parse_error("lxc+ssh://h/?a=[b]"), (Kind::StrayBracket, "["));
    assert_eq!(parse_error("lxc+ssh://h/#a#b"), (Kind::Character, "#"));
    assert_eq!(parse_error("lxc://[::1/"), (Kind::Bracket, "[::1"));
    assert_eq!(parse_error("lxc://h:x/"), (Kind::Port, "x"));
    assert_eq!(parse_error("lxc://h:/"), (Kind::Port, ":"));
    assert_eq!(parse_error("lxc://h:70000/"), (Kind::Port, "70000"));
}

#[test]
fn finds_password_in_uri() {
    let text = "lxc+ssh://root:hunter2@h/";
    let uri = LibvirtUri::parse(text).unwrap();
    assert_eq!(uri.password().map(|range| &text[range]), Some("hunter2"));
}

#[test]
fn accepts_unusual_uris_that_libvirt_accepts() {
    for text in [
        "lxc:",
        "lxc:?a=b",
        "lxc:/",
        "lxc+ssh:",
        "lxc+ssh://h:0/",
        "lxc+ssh://h:00022/",
        "lxc+ssh://root@h/a@b",
        "lxc+ssh://h/?a@b",
        "lxc+ssh://h/#[a]",
        "lxc+tcp://@h/",
        "lxc+unix://root@/",
        "l.x-c2+a.b-c://h/",
    ] {
        assert!(LibvirtUri::parse(text).is_ok(), "{text}");
    }
}

#[test]
fn driver_only_uri_is_local() {
    let uri = LibvirtUri::parse("lxc:").unwrap();
    assert!(uri.is_local());
    assert_eq!(uri.path.text, "");
}

#[test]
fn transport_starts_after_first_plus() {
    let uri = LibvirtUri::parse("lxc+ssh+x://h/").unwrap();
    assert_eq!(uri.transport_name(), "ssh+x");
    assert!(uri.transport().is_none());
}

#[test]
fn ext_transport_is_neither_local_nor_hostless() {
    let uri = |text: &'static str| LibvirtUri::parse(text).unwrap();
    assert!(!uri("lxc+ext:///?command=x").is_local());
    assert!(!uri("lxc+ext://localhost/?command=x").is_local());
    assert!(!uri("lxc+ext:///?command=x").lacks_host());
}

#[test]
fn recognizes_loopback_names_and_addresses() {
    for host in [
        "localhost",
        "LOCALHOST.",
        "ip6-localhost",
        "127.0.0.1",
        "127.255.0.9",
        "127.1",
        "127.0.1",
        "2130706433",
        "0x7f.1",
        "0177.0.0.1",
        "0",
        "0.0.0.0",
        "::",
        "::1",
        "::1%25lo",
        "::ffff:127.0.0.1",
    ] {
        assert!(is_loopback(host), "{host}");
    }

    for host in [
        "",
        "h",
        "127",
        "127.",
        "127.x",
        "127.0.0.0.1",
        "127..1",
        "127.0.0x",
        "10.1",
        "1.127",
        "256.1",
        "127.16777216",
        "192.168.122.1",
        "::ffff:10.0.0.1",
        "fe80::1",
        "localhost.example.org",
        "127.0.0.1.example.org",
    ] {
        assert!(!is_loopback(host), "{host}");
    }
}

#[test]
fn mistaken_driver_names_map_to_real_drivers() {
    assert_eq!(facts::libvirt_driver_meant("KVM"), Some("qemu"));
    assert_eq!(facts::libvirt_driver_meant("qemu"), None);
    for (name, meant) in facts::MISTAKEN_LIBVIRT_DRIVERS {
        assert!(facts::libvirt_driver(name).is_none(), "{name}");
        assert!(
            facts::libvirt_driver(meant).is_some_and(|driver| driver.supported),
            "{meant}"
        );
    }
}
