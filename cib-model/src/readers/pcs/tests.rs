//! Tests the translation of pcs texts into XML.

use crate::input::Translation;
use crate::text::SourceFile;

fn translate(source: &SourceFile) -> Translation {
    Translation::of(source).unwrap_or_else(|| panic!("{}", source.text()))
}

fn translate_to_xml(text: &str) -> String {
    let source = SourceFile::new("pcs", text);
    let translation = translate(&source);
    assert_eq!(translation.unread(), [], "{text}");
    translation.parse().unwrap();
    translation.source().text().to_owned()
}

fn section_xml(text: &str, name: &str) -> String {
    let xml = translate_to_xml(text);
    let start = xml
        .find(&format!("<{name}>"))
        .unwrap_or_else(|| panic!("{xml}"));
    let end = xml.find(&format!("</{name}>")).unwrap();
    let lines = xml[start..end].lines().skip(1).map(str::trim);
    lines.collect()
}

#[test]
fn reads_location_format_of_all_releases() {
    let expected =
        "<rsc_location rsc=\"ip\" node=\"n2\" score=\"-INFINITY\" role=\"Started\" id=\"ban\"/>";
    for text in [
        "Location Constraints:\n  Resource: ip\n    Disabled on: n2 (score:-INFINITY) (role: Started) (id:ban)\n",
        "Location Constraints:\n  Resource: ip\n    Disabled on:\n      Node: n2 (score:-INFINITY) (role:Started) (id:ban)\n",
    ] {
        assert_eq!(section_xml(text, "constraints"), expected, "{text}");
    }
    let text = "Location Constraints:\n  Started resource 'ip' avoids node 'n2' with score INFINITY (id: ban)\n";
    let expected =
        "<rsc_location rsc=\"ip\" role=\"Started\" node=\"n2\" score=\"-INFINITY\" id=\"ban\"/>";
    assert_eq!(section_xml(text, "constraints"), expected);
}

#[test]
fn reads_level_format_of_all_releases() {
    let expected = "<fencing-level id=\"fl-n1-2\" target=\"n1\" index=\"2\" devices=\"a,b\"/>";
    for text in [
        "Fencing Levels:\n Node: n1\n  Level 2 - a,b\n",
        "Fencing Levels:\n  Target: n1\n    Level 2 - a,b\n",
        "Fencing Levels:\n  Target (node): n1\n    Level 2: a b\n",
    ] {
        assert_eq!(section_xml(text, "fencing-topology"), expected, "{text}");
    }
}

#[test]
fn ignores_text_around_output() {
    let output = "Cluster Name: web\nCorosync Nodes:\n a b\nPacemaker Nodes:\n a b\n\nResources:\n  Resource: ip (class=ocf \
                  provider=heartbeat type=IPaddr2)\n    Attributes: ip-ia\n      ip=192.0.2.1\n\nCluster Properties:\n \
                  stonith-enabled: false\n";
    let whole = translate_to_xml(output);
    let quoted = format!("> {}\n", output.trim_end().replace('\n', "\n> "));
    for text in [
        format!("[root@a ~]# pcs config\n{output}[root@a ~]# pcs status\nCluster name: web\n"),
        format!("Hello,\nhere it is:\n```\n{output}```\nBye!\n"),
        format!("Warning: x\n{output}"),
        output.replace("\n ", "\n  ").replace("\nP", "\n P"),
        quoted,
    ] {
        let found = translate_to_xml(&text);
        assert_eq!(found, whole, "{text}");
    }
}

#[test]
fn reports_unreadable_lines() {
    for (text, span) in [
        (
            "Resources:\n  Resource: a (class=ocf type=Dummy)\n    Atributes: x\n",
            "Atributes: x",
        ),
        ("Order Constraints:\n  a the b (id:x)\n", "a the b (id:x)"),
        (
            "Resources:\nResource: a (class=ocf type=Dummy)\nAttributes: x\nip=1\n",
            "Resources:",
        ),
    ] {
        let source = SourceFile::new("pcs", text);
        let translation = translate(&source);
        let unread = translation.unread().iter();
        let spans: Vec<_> = unread.map(|error| source.slice(error.span)).collect();
        assert_eq!(spans, [span], "{text}");
        translation.parse().unwrap();
    }
}

#[test]
fn always_produces_well_formed_xml() {
    for name in ["a b", "<x>", "-5", "é", "\"", "a:b", "1", ""] {
        for line in [
            format!(
                "  Resource: {name} (class=ocf {name}=x type={name})\n    {name}: {name}={name}\n"
            ),
            format!("  {name} with {name} ({name}:{name}) ({name})\n    {name}={name}\n"),
            format!("  Target: {name}\n    Level 1 - {name}\n"),
            format!("  Rule: {name}={name}\n    Expression: {name} eq {name}\n"),
        ] {
            for heading in [
                "Resources",
                "Colocation Constraints",
                "Fencing Levels",
                "Cluster Properties",
                "Alerts",
                "Tags",
            ] {
                let source = SourceFile::new("pcs", format!("{heading}:\n{line}"));
                assert!(Translation::of(&source).is_none_or(|it| it.parse().is_ok()));
            }

            let command =
                format!("pcs resource create {line} op {name} {name}={name} meta {line}\n");
            let source = SourceFile::new("pcs", command);
            assert!(Translation::of(&source).is_none_or(|it| it.parse().is_ok()));
        }
    }
}

#[test]
fn reads_score_of_option_set() {
    let xml = section_xml(
        "Cluster Properties: first score=5\n  batch-limit=3\n",
        "crm_config",
    );
    assert!(xml.contains(r#"id="first" score="5""#), "{xml}");
}

#[test]
fn skips_rules_of_location_set() {
    let text = "Location Set Constraints:\n  Set Constraint: c\n    Resource Set: s\n      Resources: 'a', 'b'\n    \
                Rules:\n      Rule: score=INFINITY\n        Expression: defined x\n";
    assert!(!translate_to_xml(text).contains("rsc_location"));
}

#[test]
fn restores_space_before_utc_offset() {
    let text = "Location Constraints:\n  resource 'ip' (id: l)\n    Rules:\n      Rule: score=INFINITY\n        \
                Expression: date in_range 2019-09-20T15:10:52+02:00 to 2030-01-01\n";
    let xml = section_xml(text, "constraints");
    assert!(
        xml.contains(r#"start="2019-09-20T15:10:52 +02:00" end="2030-01-01""#),
        "{xml}"
    );
}

#[test]
fn reads_secrets_inside_their_set() {
    for secret in ["password", "password=opened (id: p)"] {
        let text = format!(
            "Resource: f (class=stonith type=fence_apc)\n  Attributes: f-p\n    ip=a\n    Secret Attributes:\n      {secret}\n"
        );
        let xml = section_xml(&text, "resources");
        assert!(xml.contains("name=\"password\" value=\"lrm://\""), "{xml}");
    }
}

#[test]
fn reads_exported_node_attributes_and_descriptions() {
    let text = "pcs -- node attribute n1 rack=1 site=a;\npcs -- node attribute n1 rack=2;\n\
                pcs -- node utilization n1 cpu=4;\npcs cib element description ip 'an address'\n";
    let xml = section_xml(text, "nodes");
    assert_eq!(xml.matches("<node ").count(), 1, "{xml}");
    assert!(
        xml.contains("name=\"rack\" value=\"2\"") && xml.contains("<utilization"),
        "{xml}"
    );
    let source = SourceFile::new("pcs", text);
    let translation = translate(&source);
    let parsed = translation.parse().unwrap();
    assert!(parsed.has_gap(crate::cib::gap::Gap::Nodes));
}
