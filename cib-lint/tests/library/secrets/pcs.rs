//! Secrets in pcs output and pcs commands.

use super::assert_no_leak;
use super::marked::{SECRET, names};

fn assert_no_leak_in_text(title: &str, text: &str) {
    assert_no_leak(title, &[("cluster.txt", text)]);
}

/// Formats pairs for one fifth of the names that are valid before `=`. The five parts together cover every name.
fn pairs(pair: &str, place: usize, between: &str) -> String {
    let names = names().into_iter().skip(place).step_by(5);
    let names = names.filter(|name| !name.contains(|c: char| c.is_whitespace() || c == '='));
    let pairs = names.map(|name| pair.replace("SECRET", SECRET).replace("NAME", &name));
    pairs.collect::<Vec<_>>().join(between)
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_pairs_in_pcs_output_and_commands() {
    for pair in [
        "NAME=SECRET",
        "NAME=\"SECRET and SECRET\"",
        "NAME='a \"SECRET\"'",
    ] {
        let lines = [0, 1]
            .map(|place| pairs(pair, place, "\n      "))
            .join("\n      ");
        let one = [2, 3].map(|place| pairs(pair, place, " ")).join(" ");
        let command = pairs(pair, 4, " ");
        assert_no_leak_in_text(
            pair,
            &format!(
                "Stonith Devices:\n  Resource: f (class=stonith type=fence_ipmilan)\n    Attributes: f-ia\n      {lines}\n"
            ),
        );
        assert_no_leak_in_text(
            pair,
            &format!(
                "Stonith Devices:\n Resource: f (class=stonith type=fence_ipmilan)\n  Attributes: {one}\n"
            ),
        );
        assert_no_leak_in_text(
            pair,
            &format!("pcs stonith create f fence_ipmilan {command} op monitor interval=60s\n"),
        );
    }
}

#[test]
fn redacts_secret_wrapped_by_terminal() {
    let half = SECRET.len() / 2;
    let (start, end) = SECRET.split_at(half);
    let text = format!(
        "Stonith Devices:\n  Resource: f (class=stonith type=fence_ipmilan)\n    Attributes: f-ia\n      passwd=x{start}\n          {end}{SECRET}\n      ipp=1\n"
    );
    assert_no_leak_in_text("broken", &text);
}

#[test]
fn redacts_secret_in_pcs_json() {
    let text = format!(
        "{{\"primitives\": [{{\"id\": \"f\", \"agent_name\": {{\"standard\": \"stonith\", \"type\": \"fence_ipmilan\"}},\n\
         \"instance_attributes\": [{{\"id\": \"a\", \"nvpairs\": [\n{{\"id\": \"b\",\n\"name\": \"passwd\",\n\"value\": \"{SECRET}\"}},\n{{\"name\": \"x\", \"value\": \"1\"}}]}}]}}]}}\n"
    );
    assert_no_leak_in_text("JSON", &text);
}
