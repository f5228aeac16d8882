//! Inputs that trigger every `Problem` variant.

use cib_gen::internal::{FoundDomain, HypervisorDomains, Inventory, Naming};
use cib_gen::{
    Agent, ClusterContext, Encryption, Error, Format, Hypervisor, Note, ReviewOptions, Spec,
    generate_reviewed, recover,
};
use cib_model::{SourceFile, Version, facts};

use crate::advice::refused_bases;
use crate::bases::{
    MONITOR, ON, URI, WEB, cib, corosync_conf, device, generate, merged, nodes, online, output,
    pending, reviewed, with_status,
};

/// The inputs and outcome of one run of cib-gen.
pub(crate) struct Attempt {
    pub(crate) spec: String,
    pub(crate) base: Option<String>,
    pub(crate) pacemaker: Option<Version>,
    pub(crate) outcome: Result<Vec<Note>, Error>,
}

impl Attempt {
    pub(crate) fn new(spec: &str, base: Option<&str>, pacemaker: Option<Version>) -> Self {
        let source = base.map(|base| SourceFile::new("base", base));
        let context = ClusterContext {
            base: source.as_ref(),
            pacemaker,
            ..ClusterContext::default()
        };
        Self {
            spec: spec.to_owned(),
            base: base.map(str::to_owned),
            pacemaker,
            outcome: outcome(spec, &context),
        }
    }

    /// Wraps an error that was not caused by a specification.
    fn without_spec(error: Error) -> Self {
        Self {
            spec: String::new(),
            base: None,
            pacemaker: None,
            outcome: Err(error),
        }
    }
}

fn outcome(spec: &str, context: &ClusterContext<'_>) -> Result<Vec<Note>, Error> {
    let spec = Spec::from_toml(spec, Encryption::Required)?;
    Ok(generate(&spec, context)?.plan.notes)
}

pub(crate) fn all() -> Vec<Attempt> {
    let errors = domain_errors()
        .into_iter()
        .chain(recovery_errors())
        .chain(format_error())
        .chain(encoding_error());
    let errors = errors
        .chain(review_errors())
        .chain(prune_error())
        .chain(merge_errors())
        .chain(corosync_errors());
    let uris = uris()
        .into_iter()
        .map(|(uri, agent)| run_with_uri(&uri, agent));
    let tried = uris.chain(invalid_specs()).chain(refused_bases::all());
    let tried = tried.chain(unsupported_by_release());
    tried.chain(errors.map(Attempt::without_spec)).collect()
}

pub(crate) fn run_with_uri(uri: &str, agent: Agent) -> Attempt {
    let text = hypervisor(uri, &format!("agent = \"{}\"", agent.name()));
    Attempt::new(&text, None, None)
}

pub(crate) fn hypervisor(uri: &str, more: &str) -> String {
    format!("[[hypervisor]]\nuri = \"{uri}\"\nguests = [\"a\", \"b\"]\n{more}\n")
}

/// Returns combinations of every driver and transport with valid and invalid hosts and paths, for both URI-based
/// agents.
pub(crate) fn uris() -> Vec<(String, Agent)> {
    let mut uris = vec![("h1".to_owned(), Agent::Libvirt)];
    let drivers = facts::libvirt_drivers().iter().map(|driver| driver.name);
    let transports = facts::libvirt_transports().iter();
    let transports: Vec<_> = transports.map(|it| format!("+{}", it.name)).collect();
    let transports: Vec<_> = ["", "+x"]
        .into_iter()
        .chain(transports.iter().map(|it| &**it))
        .collect();
    for driver in drivers.chain(["nothing", "QEMU"]) {
        for transport in &transports {
            for rest in [
                "/",
                "/system",
                "/session",
                "h/",
                "h/system",
                "h/session",
                "h/x",
                "root:p@h/system",
                "224.0.0.1/system",
                "a_$b/system",
                "h/system?keyfile=",
            ] {
                let uri = format!("{driver}{transport}://{rest}");
                uris.extend([Agent::Libvirt, Agent::Virsh].map(|agent| (uri.clone(), agent)));
            }
        }
    }
    uris
}

/// Returns runs with specifications that are invalid for any cluster.
fn invalid_specs() -> Vec<Attempt> {
    let one = hypervisor("qemu+ssh://root@h1/system", "");
    let lxc = hypervisor(URI, "");
    let with = |more: &str| hypervisor("qemu+ssh://root@h1/system", more);
    let second = |table: &str| with(&format!("second-level = {table}"));
    let other = |uri: &str, more: &str| hypervisor(uri, more).replace("\"a\", \"b\"", "\"c\"");
    let both = |more: &str| with(more) + &other("qemu+ssh://root@h2/system", more);
    let texts = [
        "delay = ".to_owned(),
        cib(["", "", "", ""]),
        "<domain type='lxc'><name>a</name></domain>".to_owned(),
        "totem {\n  version: 2\n}\n".to_owned(),
        String::new(),
        one.replace("\"b\"", "\"b c\""),
        one.replace("\"b\"", "\"b:c:d\""),
        one.replace("\"b\"", "\"é\""),
        one.replace("\"b\"", "\"A\""),
        one.replace("\"b\"", "\"b:a\""),
        format!("delay = \"soon\"\n{one}"),
        format!("monitor-interval = \"0s\"\n{one}"),
        format!("priority-fencing-delay = \"1s\"\n{one}"),
        format!("no-quorum-policy = \"stopp\"\n{one}"),
        format!("delay = \"5s\"\ndelay-max = \"9s\"\n{one}"),
        one.replace(
            "\"a\", \"b\"",
            "{ node = \"a\", delay = \"5s\" }, { node = \"b\", delay = \"5s\" }",
        ),
        with("layout = \"hypervisor\"")
            .replace("\"b\"", "{ node = \"b\", monitor-timeout = \"9s\" }"),
        with("agent = \"fence_virsh\""),
        with("agent = \"fence_virsh\"\nparameters = { password = \"****\" }"),
        with("migrating = [\"c\"]"),
        with("parameters = { hostlist = \"a\" }"),
        with("parameters = { pcmk_delay_base = \"9s\" }"),
        with("agent = \"fence_virt\""),
        with("agent = \"fence_virt\"\nparameters = { ipaddr = \"h1\", vsock = \"2\" }"),
        both("agent = \"fence_xvm\""),
        both("agent = \"fence_virt\"\nparameters = { serial_device = \"/dev/ttyS1\" }"),
        with("layout = \"hypervisor\"")
            + &other("qemu+ssh://root@h1/system", "layout = \"hypervisor\""),
        second("{ agent = \"external/ipmi\" }"),
        second("{ agent = \"fence_virsh\" }"),
        second("{ agent = \"fence_ipmilann\" }"),
        second("{ agent = \"fence_ipmilan\", parameters = { username = \"u\" } }"),
        second(
            "{ agent = \"fence_apc\", plug = \"a:b\", parameters = { ip = \"p\", username = \"u\" } }",
        ),
        second("{ agent = \"fence_ipmilan\", parameters = { ip = \"bmc\" } }"),
        both("second-level = { agent = \"fence_ipmilan\", parameters = { ip = \"bmc\" } }"),
        format!("[sbd]\n{one}"),
        format!("[sbd]\ndevices = [\"/tmp/x\"]\n{one}"),
        format!("[sbd]\nwatchdog-timeout = \"10s\"\n{lxc}"),
        format!(
            "[sbd]\nwatchdog-timeout = \"10s\"\n{}",
            second("{ agent = \"fence_ipmilan\", parameters = { ip = \"bmc\" } }")
        ),
        format!("fencing-timeout = \"5s\"\n{one}"),
    ];
    let tried = texts.iter().map(|text| Attempt::new(text, None, None));
    tried.collect()
}

/// Returns the errors for a reversed pair, and for a character that the encoding of the base lacks.
fn merge_errors() -> [Error; 2] {
    let text = cib([ON, &nodes(&["a", "b"]), "", ""]);
    let declaration = r#"<?xml version="1.0" encoding="ISO-8859-1"?>"#;
    let base = SourceFile::decode(
        "base",
        [declaration.as_bytes(), b"<!--\xfc-->", text.as_bytes()].concat(),
    )
    .unwrap();
    let context = ClusterContext::of(&base);
    let mut result = generate_reviewed(
        &crate::bases::spec(&["a", "b"]),
        &context,
        ReviewOptions::default(),
    )
    .unwrap();
    result.generated.document.push_str("<!-- ★ -->");
    [
        generate(&crate::bases::spec(&["vm-a:a"]), &context).unwrap_err(),
        result.emit_for_file().unwrap_err(),
    ]
}

/// Returns the error for pruning a device that is still referenced.
fn prune_error() -> Option<Error> {
    let named = r#"<rsc_colocation id="u" rsc="fence-c" with-rsc="x" score="1"/>"#;
    let dummy = r#"<primitive id="x" class="ocf" provider="pacemaker" type="Dummy"/>"#;
    let own = device(
        "fence-c",
        &[("hostlist", "c"), ("hypervisor_uri", URI)],
        MONITOR,
    );
    let base = cib([ON, &nodes(&["a", "b", "c"]), &(own + dummy), named]);
    let base = SourceFile::new("base", base);
    let spec = crate::bases::spec(&["a", "b"]).pruning();
    generate(&spec, &ClusterContext::of(&base)).err()
}

fn corosync_errors() -> Vec<Error> {
    let of = |text: &str| {
        let file = SourceFile::new("corosync.conf", text);
        let context = ClusterContext {
            corosync: Some(&file),
            ..ClusterContext::default()
        };
        outcome(&hypervisor(URI, ""), &context).err()
    };
    let list = "totem {\n version: 2\n}\nnodelist {\n node {\n  ring0_addr: 10.0.0.1\n  name: c\n  nodeid: 1\n }\n}\n";
    [
        of("hello"),
        of("totem {\n version\n}\n"),
        of(list),
        online_node_error(),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Returns the error for a node that is online, but has left `corosync.conf`.
fn online_node_error() -> Option<Error> {
    let base = cib([ON, &nodes(&["a", "b", "c"]), "", ""]);
    let base = SourceFile::new("base", with_status(&base, &online(2, "c", "")));
    let file = SourceFile::new("corosync.conf", corosync_conf(&["a", "b"]));
    let context = ClusterContext {
        corosync: Some(&file),
        ..ClusterContext::of(&base)
    };
    outcome(&hypervisor(URI, ""), &context).err()
}

/// Returns runs with settings that the target release does not support.
fn unsupported_by_release() -> Vec<Attempt> {
    let one = hypervisor("qemu+ssh://root@h1/system", "");
    let texts = [
        (format!("no-quorum-policy = \"demote\"\n{one}"), [2, 0, 3]),
        (
            format!("priority-fencing-delay = \"30s\"\n{one}"),
            [2, 0, 3],
        ),
        (
            format!("layout = \"hypervisor\"\ndelay = \"12s\"\n{one}"),
            [2, 1, 1],
        ),
        (
            format!("fencing-timeout = \"25s\"\ndelay = \"50s\"\n{one}"),
            [2, 1, 5],
        ),
    ];
    let tried = texts.iter().map(|(text, [major, minor, patch])| {
        Attempt::new(text, None, Some(Version::new(*major, *minor, *patch)))
    });
    tried.collect()
}

/// Returns the errors for invalid domain files and mappings.
fn domain_errors() -> Vec<Error> {
    let read = |text: &str| {
        let file = SourceFile::new("d.xml", text);
        let on = Hypervisor::new(URI, Agent::Libvirt, None);
        let other = SourceFile::new("e.xml", text);
        Inventory::of_files(on, &[file, other]).err()
    };
    let files = [
        "<network/>",
        "<domstatus><domain type='lxc'><name>a</name></domain></domstatus>",
        "<domain type='lxc'/>",
        "<domain type='lcx'><name>a</name></domain>",
        "<domain type='kvm'><name>a</name></domain>",
        "<domain type='lxc'><name>a</name></domain>",
    ];
    let domain = |name: &str| FoundDomain {
        name: name.to_owned(),
        uuid: None,
        is_transient: name == "gone",
        place: None,
    };
    let on = |uri: &str, names: &[&str]| HypervisorDomains {
        hypervisor: Hypervisor::new(uri, Agent::Libvirt, None),
        domains: names.iter().copied().map(domain).collect(),
    };
    let one = |names: &[&str]| Inventory::new(vec![on(URI, names)]);
    let assigned = |inventory: &Inventory, mapping: &[&str], nodes: Option<&[&str]>| {
        let nodes: Option<Vec<_>> =
            nodes.map(|nodes| nodes.iter().map(|&it| it.to_owned()).collect());
        let naming = Naming {
            mapping,
            nodes: nodes.as_deref(),
            ..Naming::default()
        };
        inventory.spec(&naming).err()
    };
    let by_uuid = Naming {
        by: cib_gen::internal::CalledBy::Uuid,
        ..Naming::default()
    };
    let others = [
        one(&["a"]).matching("[").err(),
        one(&["a"]).matching("b*").err(),
        one(&["a"]).spec(&by_uuid).err(),
        assigned(&one(&[]), &[], None),
        assigned(&one(&["a"]), &["a"], None),
        assigned(&one(&["vm-a"]), &["a:vm-b"], None),
        assigned(&one(&["a"]), &["x:a", "y:a"], None),
        assigned(&one(&["WEB", "Web"]), &[], Some(&["web"])),
        assigned(&one(&["x"]), &[], Some(&["web"])),
        assigned(&one(&["gone"]), &[], Some(&["gone"])),
        assigned(&one(&["gone"]), &["a:gone"], None),
        assigned(
            &Inventory::new(vec![on(URI, &["a"]), on("lxc+ssh://x/", &["a"])]),
            &[],
            None,
        ),
        assigned(
            &Inventory::new(vec![on(URI, &["a"]), on(URI, &["b"])]),
            &[],
            None,
        ),
    ];
    files
        .into_iter()
        .map(read)
        .chain(others)
        .flatten()
        .collect()
}

/// Returns the errors for configurations from which no specification can be recovered.
fn recovery_errors() -> Vec<Error> {
    let local = device(
        "st-a",
        &[("hostlist", "a"), ("hypervisor_uri", "lxc:///")],
        "",
    );
    let bases = [cib([ON, "", "", ""]), cib([ON, "", &local, ""])];
    let recovered = bases
        .iter()
        .map(|base| recover(&SourceFile::new("base", base.as_str()), None));
    recovered.filter_map(Result::err).collect()
}

/// Returns the error for a change that an output format cannot express.
fn format_error() -> Option<Error> {
    let own = device(
        "fence-c",
        &[("hostlist", "c"), ("hypervisor_uri", URI)],
        MONITOR,
    );
    let base = SourceFile::new("base", cib([ON, &nodes(&["a", "b", "c"]), &own, ""]));
    let spec = crate::bases::spec(&["a", "b"]).pruning();
    output(Format::Crmsh, &spec, &ClusterContext::of(&base)).err()
}

/// Returns the error for a byte that is a control character for Pacemaker, and `€` for us.
fn encoding_error() -> Option<Error> {
    let start = b"<?xml version='1.0' encoding='ISO-8859-1'?><!-- \x80 -->";
    let bytes = [start, cib([ON, &nodes(&["a", "b"]), "", ""]).as_bytes()].concat();
    let base = SourceFile::from_bytes("base", bytes).ok()?;
    output(
        Format::Xml,
        &crate::bases::spec(&["a", "b"]),
        &ClusterContext::of(&base),
    )
    .err()
}

/// Returns the errors for a forgotten domain, a node that loses its fencing, a device that fakes success, and a start
/// in progress.
fn review_errors() -> [Error; 4] {
    let base = merged(
        &cib([ON, &nodes(&["a", "b", "c"]), "", ""]),
        &["a", "b", "c:vm"],
    )
    .document;
    let faked = base.replacen(
        "</instance_attributes>",
        r#"<nvpair id="x" name="reset_method" value="reboot"/></instance_attributes>"#,
        1,
    );
    let busy = with_status(
        &cib([ON, &nodes(&["a", "b"]), WEB, ""]),
        &(online(0, "a", &pending("start")) + &online(1, "b", "")),
    )
    .replace("<cib ", r#"<cib have-quorum="1" "#);
    [
        reviewed(&crate::bases::spec(&["c"]), &base),
        reviewed(&crate::bases::spec(&["a", "b"]).pruning(), &base),
        reviewed(&crate::bases::spec(&["a"]), &faked),
        reviewed(&crate::bases::spec(&["a", "b"]), &busy),
    ]
    .map(Result::unwrap_err)
}
