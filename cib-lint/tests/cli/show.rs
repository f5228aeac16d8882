//! `cib-lint show`, and the table of several clusters.

use std::fmt::Write as _;

use cib_lint::show::{self, Overview};
use cib_lint::{Config, Project, SourceFile};
use cib_tests::text::Assertions as _;
use regex_lite::Regex;

use crate::support::sandbox::Sandbox;

const NFS: &str = "\
node 1: a
node 2: b
primitive vip IPaddr2 params ip=192.0.2.10
primitive fs Filesystem params device=/dev/drbd/by-res/r0 directory=/srv fstype=xfs
primitive r0 ocf:linbit:drbd params drbd_resource=r0
group nfs fs vip
clone disks r0 meta promotable=true
order first Mandatory: disks:promote nfs:start
property cib-bootstrap-options: stonith-enabled=false cluster-name=files
";

fn run(text: &str, arguments: &[&str]) -> String {
    let ran = Sandbox::new(&[("c.crm", text.as_bytes())])
        .run(&[&["show"], arguments, &["c.crm"]].concat());
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.stdout
}

#[test]
fn shows_start_order_and_unensured_dependency() {
    let text = run(NFS, &[]);
    let parts = [
        "disks (promotable clone)",
        "/srv",
        "192.0.2.10",
        "starts after disks is promoted",
        "fs NEEDS r0",
    ];
    assert!(
        parts.map(|part| text.find(part).expect(&text)).is_sorted(),
        "{text}"
    );
    for format in ["svg", "dot", "mermaid"] {
        run(NFS, &["--format", format]).assert_has("promote, then start");
    }
}

#[test]
fn draws_missing_order_as_order() {
    let text = NFS.replace(
        "order first Mandatory: disks:promote nfs:start",
        "colocation with inf: nfs disks:Promoted",
    );
    let svg = run(&text, &["--format", "svg"]);
    let column = |label: &str| -> u32 {
        let pattern = Regex::new(&format!(r#" x="(\d+)"[^>]*>{label}<"#)).unwrap();
        pattern.captures(&svg).expect(&svg)[1].parse().unwrap()
    };
    assert!(column("missing: promote, then start") < column("r0"));
    assert!(column("r0") < column("with promoted"));
    svg.assert_lacks("missing: with");
    let mermaid = run(&text, &["--format", "mermaid"]);
    let order_arrow = Regex::new(r"u0_\d -\.->\|\x22missing: promote").unwrap();
    assert!(order_arrow.is_match(&mermaid), "{mermaid}");
}

#[test]
fn shows_what_stops_with_a_resource() {
    let text = run(NFS, &["fs"]);
    text.assert_has("needs        disks\n");
    text.assert_has("also stops vip\n");
}

#[test]
fn folds_alike_stacks_but_not_a_disabled_one() {
    let mut text = NFS.to_owned();
    for n in 0..150 {
        let meta = if n == 99 {
            "meta target-role=Stopped"
        } else {
            ""
        };
        writeln!(
            text,
            "primitive a{n} Dummy {meta}\nprimitive b{n} Dummy\norder o{n} Mandatory: a{n} b{n}"
        )
        .unwrap();
    }
    let text = run(&text, &[]);
    assert!(
        text.lines().count() < 35 && text.contains("148 more like this") && text.contains("a99 "),
        "{text}"
    );
}

#[test]
fn several_clusters_start_with_the_worst() {
    let better = "node 1: x\nprimitive f stonith:fence_sbd\n";
    let sandbox = Sandbox::new(&[("a/c.crm", better.as_bytes()), ("b/c.crm", NFS.as_bytes())]);
    for format in ["text", "markdown", "html"] {
        let text = sandbox.run(&["--format", format, "a", "b"]).stdout;
        // The result line names the files in the order of the arguments.
        let text = text.replace("a/c.crm and b/c.crm", "");
        assert!(
            ["b/c.crm", "a/c.crm", "fencing-disabled"]
                .map(|part| text.find(part).unwrap())
                .is_sorted(),
            "{text}"
        );
    }
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn pictures_have_no_overlaps_or_cut_text() {
    let boxes = Regex::new(r#"y="(\d+)" width="\d+" height="(\d+)" rx"#).unwrap();
    for file in cib_tests::corpus::files("the pictures of real clusters")
        .unwrap()
        .unwrap_or_default()
    {
        let source = SourceFile::from_bytes("cib.xml", file.bytes).unwrap();
        let overview = Project::load(&[source], &Config::default(), Overview::of).unwrap();
        let svg = show::svg(&overview);
        let edges = boxes.captures_iter(&svg).flat_map(|found| {
            let [y, height] = found.extract().1.map(|it| it.parse::<u32>().unwrap());
            [y, y + height]
        });
        assert!(
            edges.is_sorted() && !svg.contains('…'),
            "{}",
            file.path.display()
        );
    }
}

const GUESTS: &str = "\
node 1: a utilization memory=48
node 2: b utilization memory=48
primitive git systemd:git utilization memory=16
primitive documents systemd:documents
primitive a-long-name-in-a-stack systemd:db
primitive app systemd:app
order first Mandatory: a-long-name-in-a-stack app
property cib-bootstrap-options: stonith-enabled=false placement-strategy=balanced
";

#[test]
fn independent_resources_share_one_column() {
    let text = run(GUESTS, &[]);
    let column = |agent: &str| text.lines().find_map(|line| line.find(agent)).unwrap();
    assert_eq!(column("systemd:git"), column("systemd:documents"), "{text}");
    // A stack has its own width.
    assert!(column("systemd:git") < column("systemd:app"), "{text}");
}

#[test]
fn shows_capacity_only_if_it_affects_placement() {
    let text = run(GUESTS, &[]);
    text.assert_has("capacity  memory=48 on a, b\n");
    text.assert_has("systemd:git · uses memory=16\n");
    let text = run(&GUESTS.replace("balanced", "default"), &[]);
    text.assert_lacks("memory");
}
