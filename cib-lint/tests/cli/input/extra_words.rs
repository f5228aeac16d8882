//! A word too many in a crm constraint is named as such.

use crate::support::sandbox::Sandbox;

/// Returns the column, message and help of the finding about a constraint on the resources `vip` and `db`.
fn rejection(constraint: &str) -> String {
    let text = format!("node 1: a\nprimitive vip Dummy\nprimitive db Dummy\n{constraint}\n");
    let (_, report) = Sandbox::new(&[("cib.crm", text.as_bytes())]).report(&["cib.crm"]);
    let mut findings = report["findings"].as_array().unwrap().iter();
    let finding = findings.find(|it| it["rule"] == "line-unreadable");
    finding.map_or_default(|it| {
        format!(
            "{} {} {}",
            it["primary"]["start"]["column"], it["message"], it["help"]
        )
    })
}

#[test]
fn names_the_extra_word() {
    for (constraint, column, help) in [
        ("location l extra vip -inf: a", 12, "remove `extra`"),
        ("location l vip extra -inf: a", 16, "remove `extra`"),
        (
            "location l extra vip rule 5: #uname eq a",
            12,
            "remove `extra`",
        ),
        ("location l vip db 100: a", 16, "write `{ vip db }`"),
        (
            "location l one other 100: a",
            16,
            "remove the word that is not the resource",
        ),
        ("colocation c extra inf: vip db", 14, "remove `extra`"),
        ("order o extra Mandatory: vip db", 9, "remove `extra`"),
        ("rsc_ticket t extra site: vip", 14, "remove `extra`"),
    ] {
        let found = rejection(constraint);
        assert!(
            found.starts_with(&format!("{column} ")) && found.contains(help),
            "{constraint}: {found}"
        );
    }
}

#[test]
fn removes_no_misplaced_or_misspelt_word() {
    for constraint in [
        "location l-1 vip a",
        "location l-1 vip 100 a",
        "location l-1 vip Promoted inf: a",
        "location l-1 vip rules 5: #uname eq a",
        "colocation c-1 vip inf: db",
        "colocation c-1 elsewhere inf: db",
        "order o-1 vip Mandatory: db vip",
    ] {
        let found = rejection(constraint);
        assert!(
            !found.is_empty() && !found.contains("remove"),
            "{constraint}: {found}"
        );
    }
}
