//! A user who does what a help says. They know their hypervisor and the domain of each node, and nothing about Pacemaker.

use std::ops::Range;

use serde_json::Value;

use super::tutorial::{HOST, Tutorial, location, nvpair};

fn quoted(text: &str) -> Vec<&str> {
    text.split('`').skip(1).step_by(2).collect()
}

fn replaced(text: &str, range: Range<usize>, new: &str) -> String {
    [&text[..range.start], new, &text[range.end..]].concat()
}

/// Returns the range between the two delimiters around an offset.
fn enclosed(text: &str, offset: usize, delimiter: char) -> Option<Range<usize>> {
    Some(text[..offset].rfind(delimiter)? + 1..offset + text[offset..].find(delimiter)?)
}

fn offset(value: &Value) -> usize {
    usize::try_from(value.as_u64().unwrap()).unwrap()
}

impl Tutorial {
    /// Returns the true `node:domain` for a suggested pair, which is a question, and can have a placeholder.
    fn checked_pair(&self, pair: &str) -> Option<(&str, String)> {
        let (named, suggested) = pair.split_once(':')?;
        let (node, domain) = self.nodes.iter().find(|(node, domain)| {
            *domain == suggested || (suggested == "DOMAIN" && *node == named)
        })?;
        Some((node, format!("{node}:{domain}")))
    }

    /// Follows the help of a finding of cib-lint. `None` if it names no edit of an existing object.
    pub(super) fn edit_cib(&self, cib: &str, finding: &Value) -> Option<String> {
        if let Some(edits) = finding["fix"]["edits"]
            .as_array()
            .filter(|edits| !edits.is_empty())
        {
            let apply = |text: String, edit: &Value| {
                replaced(
                    &text,
                    offset(&edit["start"])..offset(&edit["end"]),
                    edit["text"].as_str().unwrap(),
                )
            };
            return Some(edits.iter().rev().fold(cib.to_owned(), apply));
        }

        let help = finding["help"].as_str()?;
        let names = quoted(help);
        // The check of the machine fails, and no advice says which domain is right.
        if help.starts_with("check that")
            && help.ends_with("otherwise correct its target")
            && !self.wrong_machines(cib).is_empty()
        {
            return None;
        }
        let range =
            |place: &Value| offset(&place["start"]["offset"])..offset(&place["end"]["offset"]);
        let span = range(&finding["primary"]);
        if let Some(uri) = names.iter().find(|name| name.contains("://")) {
            return Some(replaced(
                cib,
                enclosed(cib, span.start, '"')?,
                &uri.replace("HOST", HOST),
            ));
        }
        if help.ends_with("and keep the constraints") {
            return Some(replaced(cib, span, names[1]));
        }
        if help == "give each node its own domain" {
            let other = range(finding["related"].as_array()?.last()?);
            return self
                .correct_domain(cib, span)
                .or_else(|| self.correct_domain(cib, other));
        }
        if let Some((_, rest)) = help.split_once(", replace `")
            && let [_, " with ", new, " in ", _, ""] = rest.split('`').collect::<Vec<_>>()[..]
        {
            let target = finding["related"].as_array()?.last().map_or(span, range);
            let entry = self.checked_pair(new).map(|(_, pair)| pair);
            return Some(match entry {
                Some(pair) => replaced(cib, enclosed(cib, target.start, '"')?, &pair),
                None => replaced(cib, target, new),
            });
        }
        if let Some((node, pair)) = names.iter().find_map(|name| self.checked_pair(name)) {
            if names.contains(&"hostlist") {
                return Some(replaced(cib, span, &pair));
            }
            let renamed = if names.contains(&"pcmk_host_list") {
                replaced(cib, span, node)
            } else {
                cib.to_owned()
            };
            return add_to_map(&renamed, finding["subject"]["id"].as_str()?, &pair);
        }
        if let Some((_, rest)) = help.split_once("ban `")
            && let [device, " from ", node, ..] = rest.split('`').collect::<Vec<_>>()[..]
        {
            let line = enclosed(cib, cib.find(&format!("rsc=\"{device}\""))?, '\n')?;
            return Some(replaced(cib, line, &location(device, node, "-INFINITY")));
        }
        if help.starts_with("map `") && help.contains("` to the domain it runs in") {
            let (_, domain) = self.nodes.iter().find(|(node, _)| *node == names[0])?;
            return Some(replaced(cib, span, domain));
        }
        None
    }

    /// Corrects the domain of a `node:domain`. `None` if it is right.
    fn correct_domain(&self, cib: &str, span: Range<usize>) -> Option<String> {
        let before = cib[..span.start].strip_suffix(':')?;
        let (_, domain) = self.nodes.iter().find(|(node, _)| before.ends_with(node))?;
        (cib[span.clone()] != **domain).then(|| replaced(cib, span, domain))
    }

    /// Writes the list of guests anew.
    fn rewrite_guests(&self, spec: &str) -> Option<String> {
        let start = spec.find("guests = [")?;
        let end = start + spec[start..].find(']')? + 1;
        let guests: Vec<_> = self
            .nodes
            .iter()
            .map(|(node, domain)| format!("{node}:{domain}"))
            .collect();
        Some(replaced(spec, start..end, &format!("guests = {guests:?}")))
    }

    /// Follows a help of cib-gen that asks for a ban, if the user agrees with the host list.
    pub(super) fn edit_ban(&self, cib: &str, help: &str) -> Option<String> {
        let [domain, _, _, _, device, node] = quoted(help)[..] else {
            return None;
        };
        if !help.contains("correct the constraints") || !self.nodes.contains(&(node, domain)) {
            return None;
        }
        let ban = location(device, node, "-INFINITY");
        Some(match cib.find(&format!("rsc=\"{device}\"")) {
            Some(offset) => replaced(cib, enclosed(cib, offset, '\n')?, &ban),
            None => cib.replace("</constraints>", &format!("{ban}\n</constraints>")),
        })
    }

    /// Replaces the placeholder beside a node or a domain.
    fn complete_guest(&self, spec: &str, name: &str, placeholder: &str) -> Option<String> {
        let (node, domain) = *self.nodes.iter().find(|(node, domain)| {
            name == if placeholder == "NODE" {
                *domain
            } else {
                *node
            }
        })?;
        let forms = |node: &str, domain: &str| {
            [
                format!("\"{node}:{domain}\""),
                format!("node = {node:?}, domain = {domain:?}"),
            ]
        };
        let [text, table] = if placeholder == "NODE" {
            forms("NODE", domain)
        } else {
            forms(node, "DOMAIN")
        };
        let [right_text, right_table] = forms(node, domain);
        Some(
            spec.replace(&text, &right_text)
                .replace(&table, &right_table),
        )
    }

    /// Follows a help of cib-gen. `None` if it names no edit of the specification.
    pub(super) fn edit_spec(&self, spec: &str, help: &str) -> Option<String> {
        let names = quoted(help);
        let set = |key: &str, line: &str| {
            let lines = spec
                .lines()
                .map(|old| if old.starts_with(key) { line } else { old });
            lines.collect::<Vec<_>>().join("\n") + "\n"
        };
        let edited = if help.contains("and replace its `") {
            self.complete_guest(spec, names[0], names[1])?
        } else if help.starts_with("give each node its own domain")
            || help.contains("list it only once")
        {
            self.rewrite_guests(spec)?
        } else if let Some(line) = names
            .iter()
            .find(|name| name.starts_with("no-quorum-policy = "))
        {
            set("no-quorum-policy", line)
        } else if help.contains("in the specification's `parameters`") {
            spec.replace(
                &format!("{} = \"reboot\"", names[0]),
                &format!("{} = {:?}", names[0], names[1]),
            )
        } else if let Some(uri) = names.iter().find(|name| name.contains("://")) {
            set(
                "uri = ",
                &format!("uri = \"{}\"", uri.replace("HOST", HOST)),
            )
        } else if help.starts_with("set the URI's path to ") {
            spec.replace(&format!("{HOST}\""), &format!("{HOST}{}\"", names[0]))
        } else if help.ends_with(" in the URI") {
            spec.replace(&format!("\"{}", names[0]), &format!("\"{}", names.get(1)?))
        } else {
            let (_, pair) = names.iter().find_map(|name| self.checked_pair(name))?;
            spec.replacen(
                names.iter().find(|name| name.starts_with("NODE:"))?,
                &pair,
                1,
            )
        };
        (edited != spec).then_some(edited)
    }
}

fn add_to_map(cib: &str, device: &str, pair: &str) -> Option<String> {
    let empty = nvpair(device, "pcmk_host_map", "");
    let start = empty.strip_suffix("\"/>\n")?;
    if cib.contains(start) {
        return Some(cib.replace(start, &format!("{start}{pair};")));
    }
    let set = format!("id=\"{device}-instance_attributes\">\n");
    Some(cib.replace(
        &set,
        &(set.clone() + &nvpair(device, "pcmk_host_map", pair)),
    ))
}
