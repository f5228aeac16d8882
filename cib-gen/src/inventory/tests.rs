use super::*;
use crate::agent::Agent;
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;

const LXC: &str = "lxc+ssh://root@h1/";
const UUID: &str = "4dea22b3-1d52-d8f3-2516-782e98ab3fa0";

fn domain(name: &str) -> FoundDomain {
    FoundDomain {
        name: name.to_owned(),
        uuid: None,
        is_transient: false,
        place: None,
    }
}

fn hypervisor_with(uri: &str, domains: impl IntoIterator<Item = FoundDomain>) -> HypervisorDomains {
    HypervisorDomains {
        hypervisor: Hypervisor::new(uri, Agent::Libvirt, None),
        domains: domains.into_iter().collect(),
    }
}

fn inventory(names: &[&str]) -> Inventory {
    Inventory::new(vec![hypervisor_with(
        LXC,
        names.iter().copied().map(domain),
    )])
}

/// Returns an inventory of two hypervisors with one domain each.
fn two_hypervisors(one: FoundDomain, other: FoundDomain) -> Inventory {
    Inventory::new(vec![
        hypervisor_with(LXC, [one]),
        hypervisor_with("qemu+ssh://h2/system", [other]),
    ])
}

fn nodes(names: &[&str]) -> Vec<String> {
    names.iter().map(|&name| name.to_owned()).collect()
}

/// Returns each guest as `node:domain`, and the notes.
#[track_caller]
fn guests(
    inventory: &Inventory,
    mapping: &[&str],
    nodes: Option<&[String]>,
) -> (Vec<String>, Vec<Note>) {
    let naming = Naming {
        mapping,
        nodes,
        ..Naming::default()
    };
    let spec = inventory.spec(&naming).unwrap();
    let guests = spec
        .guests()
        .iter()
        .map(|guest| format!("{}:{}", guest.node, guest.domain));
    (guests.collect(), spec.notes)
}

#[track_caller]
fn problem(inventory: &Inventory, mapping: &[&str], nodes: Option<&[String]>) -> Problem {
    let naming = Naming {
        mapping,
        nodes,
        ..Naming::default()
    };
    inventory.spec(&naming).unwrap_err().problem
}

#[track_caller]
fn help(problem: &Problem) -> String {
    problem.help().unwrap()
}

#[test]
fn every_domain_is_node_without_node_list() {
    let (all, notes) = guests(&inventory(&["Web1", "db"]), &["db1:db"], None);
    assert_eq!((all, notes), (nodes(&["Web1:Web1", "db1:db"]), Vec::new()));
}

#[test]
fn matches_domains_to_nodes_ignoring_case() {
    let known = nodes(&["web1", "db1", "away"]);
    let (all, notes) = guests(
        &inventory(&["WEB1", "other", "vm-db"]),
        &["db1:vm-db"],
        Some(&known),
    );
    assert_eq!(all, ["web1:WEB1", "db1:vm-db"]);
    let domains = nodes(&["other"]);
    assert_eq!(notes, [Note::DomainsLeftOut { domains }]);
    let (all, _) = guests(&inventory(&["WEB1", "web1"]), &[], Some(&known));
    assert_eq!(all, ["web1:web1"]);
    // An explicit mapping takes precedence over a domain with the node's name.
    let (all, _) = guests(&inventory(&["web1", "x"]), &["web1:x"], Some(&known));
    assert_eq!(all, ["web1:x"]);
}

#[test]
fn rejects_ambiguous_or_invalid_mappings() {
    let known = nodes(&["web1"]);
    let alike = problem(&inventory(&["WEB1", "Web1"]), &[], Some(&known));
    assert_eq!(
        alike.to_string(),
        "several domains match node `web1`: `WEB1`, `Web1`"
    );
    let none = problem(&inventory(&["a", "b"]), &[], Some(&known));
    assert!(
        help(&none).contains("nodes: `web1`; domains: `a`, `b`"),
        "{none:?}"
    );
    let twice = problem(&inventory(&["a"]), &["x:a", "y:a"], None);
    assert_eq!(twice.to_string(), "`x` and `y` both use domain `a`");
    let twice = problem(&inventory(&["a", "b"]), &["x:a", "X:b"], None);
    assert_eq!(twice, Problem::GuestTwice("X".to_owned()));
    assert!(help(&problem(&inventory(&["a"]), &["a"], None)).contains("`NODE:DOMAIN`"));
    let empty = problem(&inventory(&[]), &[], None);
    assert_eq!(
        empty.to_string(),
        format!("no domain is defined on `{LXC}`")
    );
    assert!(matches!(
        problem(&inventory(&["a b"]), &[], None),
        Problem::Name { what: "domain", .. }
    ));
}

#[test]
fn suggests_similar_name_for_missing_domain() {
    let problem = problem(&inventory(&["vm-web1", "vm-db"]), &["web1:vm-wbe1"], None);
    assert_eq!(
        problem.to_string(),
        "domain `vm-wbe1` for node `web1` does not exist"
    );
    assert_eq!(help(&problem), "did you mean `vm-web1`?");
    let other = tests::problem(&inventory(&["vm-web1", "vm-db"]), &["web1:vm-web2"], None);
    assert_eq!(
        help(&other),
        "use one of the existing domains: `vm-web1`, `vm-db`"
    );
}

#[test]
fn rejects_domain_on_two_hypervisors() {
    let known = nodes(&["web1"]);
    let same = |nodes| problem(&two_hypervisors(domain("web1"), domain("web1")), &[], nodes);
    for problem in [same(None), same(Some(&known))] {
        assert_eq!(
            problem.to_string(),
            "domain `web1` for node `web1` exists on several hypervisors: `lxc+ssh://root@h1/`, `qemu+ssh://h2/system`"
        );
    }

    let with = |name: &str, uuid: &str| FoundDomain {
        uuid: Some(uuid.to_owned()),
        ..domain(name)
    };
    let renamed = two_hypervisors(with("a", UUID), with("b", &UUID.to_uppercase()));
    assert!(
        problem(&renamed, &[], None)
            .to_string()
            .contains(" exists on ")
    );
    // UUIDs distinguish two domains with the same name. Duplicates that are not nodes are ignored.
    let other = UUID.replace('4', "5");
    let namesakes = two_hypervisors(with("vm", UUID), with("vm", &other));
    let mapping = [format!("n1:{UUID}"), format!("n2:{other}")];
    let (all, _) = guests(&namesakes, &[&mapping[0], &mapping[1]], None);
    assert_eq!(all, mapping);
    let mut apart = two_hypervisors(domain("x"), domain("x"));
    apart.found[0].domains.push(domain("web1"));
    assert_eq!(guests(&apart, &[], Some(&known)).0, ["web1:web1"]);
    let twice = Inventory::new(vec![
        hypervisor_with(LXC, [domain("a")]),
        hypervisor_with("lxc+ssh://h1", [domain("b")]),
    ]);
    assert!(
        problem(&twice, &[], None)
            .to_string()
            .contains("is listed twice")
    );
}

#[test]
fn skips_or_rejects_transient_domains() {
    let mut some = inventory(&["a", "b", "c"]);
    some.found[0].domains[1].is_transient = true;
    let domains = nodes(&["b"]);
    let (all, notes) = guests(&some, &[], None);
    assert_eq!(
        (all, notes),
        (
            nodes(&["a:a", "c:c"]),
            vec![Note::TransientLeftOut { domains }]
        )
    );
    assert!(
        problem(&some, &["x:b"], None)
            .to_string()
            .contains("is transient")
    );
    // A transient domain that is not a node is not reported.
    let (_, notes) = guests(&some, &[], Some(&nodes(&["a"])));
    assert_eq!(
        notes,
        [Note::DomainsLeftOut {
            domains: nodes(&["c"])
        }]
    );
    let all = problem(&some, &[], Some(&nodes(&["b"])));
    assert!(
        matches!(all, Problem::Inventory(InventoryProblem::AllTransient(_))),
        "{all:?}"
    );
}

#[test]
fn filters_domains_by_pattern() {
    let names = |pattern: &str| {
        inventory(&["web1", "web2", "db1"])
            .matching(pattern)
            .map(|it| it.names())
    };
    assert_eq!(names("web*").unwrap(), ["web1", "web2"]);
    assert_eq!(names("*[!1]").unwrap(), ["web2"]);
    let nothing = names("wbe*").unwrap_err();
    assert_eq!(nothing.to_string(), "no domain matches `wbe*`");
    assert_eq!(
        help(&nothing.problem),
        "use one of the existing domains: `web1`, `web2`, `db1`"
    );
    assert!(
        names("[")
            .unwrap_err()
            .to_string()
            .contains("(character 1)")
    );
}

#[test]
fn identifies_domains_by_uuid_on_request() {
    let mut some = inventory(&["a"]);
    let naming = Naming {
        by: CalledBy::Uuid,
        ..Naming::default()
    };
    let unknown = some.spec(&naming).unwrap_err().to_string();
    assert_eq!(unknown, "domain `a` has no known UUID");
    some.found[0].domains[0].uuid = Some(UUID.to_owned());
    assert_eq!(some.spec(&naming).unwrap().guests()[0].domain, UUID);
    let mapping = [&*format!("n:{UUID}")];
    assert_eq!(guests(&some, &mapping, None).0, mapping);
}

/// Returns the error message for a domain file, and the text that it points at.
#[track_caller]
fn file_error(uri: &str, text: &str) -> (String, String) {
    let file = SourceFile::new("d.xml", text);
    let hypervisor = Hypervisor::new(uri, Agent::Libvirt, None);
    let error = Inventory::of_files(hypervisor, std::slice::from_ref(&file)).unwrap_err();
    let span = error.place.unwrap().span;
    (error.to_string(), file.slice(span).to_owned())
}

#[test]
fn reads_domain_files_of_each_driver() {
    for (uri, kind) in [
        (LXC, "lxc"),
        ("qemu+ssh://h/system", "kvm"),
        ("qemu+ssh://h/system", "qemu"),
        ("xen+ssh://h/", "xen"),
    ] {
        let uuid = UUID.replace('-', "").to_uppercase();
        let text =
            format!("<domain type='{kind}' id='7'><name>a</name><uuid>{uuid}</uuid></domain>");
        let hypervisor = Hypervisor::new(uri, Agent::Libvirt, None);
        let file = SourceFile::new("a.xml", text);
        let inventory = Inventory::of_files(hypervisor, &[file]).unwrap();
        let domain = &inventory.found[0].domains[0];
        assert_eq!(
            (&*domain.name, domain.uuid.as_deref()),
            ("a", Some(UUID)),
            "{kind}"
        );
    }
}

#[test]
fn rejects_invalid_domain_file_with_span() {
    let pair = |error: &str, place: &str| (error.to_owned(), place.to_owned());
    assert_eq!(
        file_error(LXC, " <network/>"),
        pair("the file does not describe a libvirt domain", "")
    );
    assert_eq!(
        file_error(LXC, "hello").0,
        "the file does not describe a libvirt domain"
    );
    assert_eq!(
        file_error(LXC, "<domain type='kvm'><name>a</name></domain>"),
        pair(
            "the domain has type `kvm`, which the URI's `lxc` driver does not manage",
            "kvm"
        )
    );
    assert_eq!(
        file_error(LXC, "<domain type='lcx'><name>a</name></domain>"),
        pair(
            "the domain has type `lcx`, which libvirt does not support",
            "lcx"
        )
    );
    assert_eq!(
        file_error(LXC, "<domain><name>a</name></domain>"),
        pair("the domain has no type", "domain")
    );

    for nameless in [
        "<domain type='lxc'/>",
        "<domain type='lxc'><name></name></domain>",
    ] {
        assert_eq!(
            file_error(LXC, nameless),
            pair("the domain has no name", "domain")
        );
    }

    let state = "<domstatus state='running'><domain type='lxc'><name>a</name></domain></domstatus>";
    assert!(
        file_error(LXC, state)
            .0
            .contains("state of a running domain")
    );
    assert!(
        !file_error(LXC, "<domain type='lxc'><name>a</domain>")
            .1
            .is_empty()
    );
}

#[test]
fn reports_duplicate_domain_in_second_file() {
    let file = |name: &str| {
        let text = format!("<domain type='lxc'><name>{name}</name><uuid>{UUID}</uuid></domain>");
        SourceFile::new(name, text)
    };
    for (second, message) in [
        ("a", "domain `a` is listed twice"),
        ("b", "domain `b` has the same UUID as `a`"),
    ] {
        let hypervisor = Hypervisor::new(LXC, Agent::Libvirt, None);
        let error = Inventory::of_files(hypervisor, &[file("a"), file(second)]).unwrap_err();
        assert_eq!(error.to_string(), message);
        assert_eq!(
            error.place.unwrap().input,
            crate::diagnostic::error::Input::Domain(1)
        );
    }
}

#[test]
fn malformed_domain_files_give_located_errors() {
    let whole = format!("<domain type='lxc'><name>é</name><uuid>{UUID}</uuid></domain>");
    let starts = (0..whole.len()).filter_map(|end| whole.get(..end));
    let odd = [
        "<domain type='lxc'><name>&#x0;</name></domain>",
        "<domain xmlns='u' type='lxc'/>",
        "<domstatus/>",
    ];

    for text in starts.chain(odd) {
        let file = SourceFile::new("d.xml", text);
        let hypervisor = Hypervisor::new(LXC, Agent::Libvirt, None);
        let error = Inventory::of_files(hypervisor, &[file]).unwrap_err();
        assert!(error.place.is_some(), "{text}");
    }

    // An invalid UUID is ignored.
    for uuid in ["", "x", "4dea"] {
        let text = format!("<domain type='lxc'><name>a</name><uuid>{uuid}</uuid></domain>");
        let hypervisor = Hypervisor::new(LXC, Agent::Libvirt, None);
        let inventory = Inventory::of_files(hypervisor, &[SourceFile::new("d.xml", text)]).unwrap();
        assert_eq!(inventory.found[0].domains[0].uuid, None, "{uuid}");
    }
}
