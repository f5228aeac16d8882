//! Edits a file as the first remedy of a help says, without looking at the fix of the finding.

use std::ops::Range;

use regex_lite::{Regex, escape};

/// What a reader sees of a finding.
#[derive(Debug)]
pub struct Advice<'a> {
    /// The help.
    pub help: &'a str,
    /// The id of the object that the message names.
    pub subject: &'a str,
    /// The underlined bytes.
    pub span: Range<usize>,
}

impl Advice<'_> {
    /// Returns the edited text, or `None` if the remedy needs a decision, such as an address, or has other words.
    pub fn follow(&self, text: &str) -> Option<String> {
        let help = self.help.lines().next()?.trim_end_matches(':');
        // The reader takes the example that the help offers.
        let help = match groups(r"(remove .*) \(for example, (`[^`]*`)\).*", help) {
            Some([step, example]) => format!("{step} {example}"),
            None => help.to_owned(),
        };
        // An alternative, a reason or a further step ends the remedy, except within backticks.
        let [remedy] = groups(
            r"((?:`[^`]*`|[^`])*?)(?:(?:, or |,? so | and let |, as |, unless |, which |, the |, too|; |: |\?| \().*)?",
            &help,
        )?;

        let mut text = text.to_owned();
        for step in remedy
            .replace(", replacing constraint", ", and remove location constraint")
            .split(", and ")
        {
            if let Some(value) = new_value(step) {
                // The class of an agent has an attribute of its own.
                text.replace_range(self.span.clone(), value.trim_start_matches("stonith:"));
            } else if let Some([old, new]) = groups(
                "(?:replace|rename) `([^`]*)` (?:with|to) `([^`]*)`(?: in `[^`]*`)?",
                step,
            ) {
                text = replaced_within(&text, self.span.clone(), old, new)?;
            } else if text.trim_start().starts_with('<') {
                text = self.edit_cib(step, &text)?;
            } else {
                text = edit_conf(step, &text)?;
            }
        }
        Some(text)
    }

    fn edit_cib(&self, step: &str, text: &str) -> Option<String> {
        if let Some([name, owners, value]) = groups(
            "set `([^`]*)`((?: o[fn] .*)?) to (?:at least )?(`[^`]*`|[0-9]+s?)",
            step,
        ) {
            let owners = if owners.is_empty() {
                vec![self.subject]
            } else {
                names(owners).collect()
            };
            return owners.iter().try_fold(text.to_owned(), |text, owner| {
                set(
                    &text,
                    owner,
                    "instance_attributes",
                    name,
                    value.trim_matches('`'),
                )
            });
        }
        if let Some([name, value, owner]) = groups("set `([^`=]*)=([^`]*)`((?: on `[^`]*`)?)", step)
        {
            let owner = names(owner).next().unwrap_or(self.subject);
            return set(text, owner, "instance_attributes", name, value);
        }
        if let Some([name, value, owner]) = groups(
            "set the meta-attribute `([^`=]*)=([^`]*)` on `([^`]*)`",
            step,
        ) {
            return set(text, owner, "meta_attributes", name, value);
        }
        if let Some([id, old, new]) = moved_ban(step) {
            let [old, new] = [old, new].map(|node| format!(r#""{node}""#));
            return replaced_within(text, element(text, id)?, &old, &new);
        }
        if let Some([ids]) = groups(
            "remove (?:location|the expired) constraints? (.*?)(?: with `.*)?",
            step,
        ) {
            return names(ids).try_fold(text.to_owned(), |text, id| {
                Some(replaced(&text, element(&text, id)?, ""))
            });
        }
        if let Some([name, owner]) = groups("remove `([^`]*)`((?: from .*`)?)", step) {
            let owner = names(owner).last().unwrap_or(self.subject);
            return Some(replaced(text, pair(text, owner, name)?, ""));
        }

        let [device, nodes, score] = groups(
            "(?:ban|allow) `([^`]*)` (?:from|on) (.*) with a (?:score of )?(-INFINITY|0)(?: location constraint)?",
            step,
        )?;
        let mut text = text.replace("<constraints/>", "<constraints></constraints>");
        for node in names(nodes) {
            let location = format!(
                r#"<rsc_location id="new-{device}-{node}" rsc="{device}" node="{node}" score="{score}"/>"#
            );
            text.insert_str(text.find("</constraints>")?, &location);
        }
        Some(text)
    }
}

/// Returns what a step puts in the place of the underlined bytes.
fn new_value(step: &str) -> Option<&str> {
    let patterns = [
        "(?:did you mean|write) `([^`= ]*)`",
        "use (?:port |the private key, |the read-write socket )?`([^`= ]*)`(?: in `[^`]*`)?",
        "map `[^`]*` to its own domain, `([^`]*)`",
    ];
    let [value] = patterns.iter().find_map(|pattern| groups(pattern, step))?;
    Some(value)
}

/// Returns the id of the constraint that a step moves to another node, with the old and the new node.
fn moved_ban(step: &str) -> Option<[&str; 3]> {
    if let Some([old, new, id]) = groups("replace `(.*)` with `(.*)` in constraint `([^`]*)`", step)
    {
        return Some([id, old, new]);
    }
    if let Some([id, new, old]) = groups(
        "change constraint `(.*)` to ban `.*` from `(.*)` instead of `([^`]*)`",
        step,
    ) {
        return Some([id, old, new]);
    }
    groups(
        "change the node in constraint `(.*)` from `(.*)` to `([^`]*)`",
        step,
    )
}

/// Edits `corosync.conf`, or another file with one setting on each line.
fn edit_conf(step: &str, text: &str) -> Option<String> {
    let line = |key: &str| {
        let pattern = Regex::new(&format!(r"(?m)^\s*{}\s*[:=].*", escape(key))).unwrap();
        pattern.find(text).map(|found| found.range())
    };
    if let Some([key]) = groups("remove `([a-z_]*)`(?: from the quorum device)?", step) {
        return Some(replaced(text, line(key)?, ""));
    }

    if let Some([key, value]) = groups("set `([a-z_]*)` to `([^`]*)`", step) {
        let old = line(key)?;
        let start = old.start + text[old.clone()].find([':', '='])? + 1;
        return Some(replaced(text, start..old.end, &format!(" {value}")));
    }

    let [setting, key, place] = groups(
        "set `(([a-z_]*): [^`]*)`((?: in the `[a-z]*` section| for the quorum device)?)",
        step,
    )?;
    if let Some(old) = line(key) {
        return Some(replaced(text, old, setting));
    }
    let section = match key {
        "votes" | "model" => "device",
        "wait_for_all" | "auto_tie_breaker" => "quorum",
        _ => names(place).next()?,
    };
    let start = format!("{section} {{");
    text.contains(&start)
        .then(|| text.replacen(&start, &format!("{start}\n{setting}"), 1))
}

/// Sets a value of a resource, or a cluster option if no resource has this id.
fn set(text: &str, owner: &str, tag: &str, name: &str, value: &str) -> Option<String> {
    let new = format!(r#"<nvpair id="new-{owner}-{name}" name="{name}" value="{value}"/>"#);
    if let Some(old) = pair(text, owner, name) {
        return Some(replaced(text, old, &new));
    }
    // Only the names of cluster options have hyphens.
    let (end, tag) = if name.contains('-') {
        (text.find("</crm_config>")?, "cluster_property_set")
    } else {
        let resource = element(text, owner)?;
        (resource.start + text[resource].rfind("</primitive>")?, tag)
    };
    Some(replaced(
        text,
        end..end,
        &format!(r#"<{tag} id="set-{owner}-{name}">{new}</{tag}>"#),
    ))
}

/// Finds the pair with this name in the element with this id, or else among the cluster options.
fn pair(text: &str, owner: &str, name: &str) -> Option<Range<usize>> {
    let document = roxmltree::Document::parse(text).ok()?;
    let mut pairs = document
        .descendants()
        .filter(|node| node.has_tag_name("nvpair") && node.attribute("name") == Some(name));
    let found = pairs.find(|pair| {
        // The parent of the set is its owner.
        pair.ancestors()
            .take(3)
            .any(|node| node.attribute("id") == Some(owner) || node.has_tag_name("crm_config"))
    })?;
    Some(found.range())
}

fn element(text: &str, id: &str) -> Option<Range<usize>> {
    let document = roxmltree::Document::parse(text).ok()?;
    let found = document
        .descendants()
        .find(|node| node.attribute("id") == Some(id))?;
    Some(found.range())
}

fn replaced(text: &str, range: Range<usize>, new: &str) -> String {
    [&text[..range.start], new, &text[range.end..]].concat()
}

/// Replaces the first `old` in a range.
fn replaced_within(text: &str, range: Range<usize>, old: &str, new: &str) -> Option<String> {
    let start = range.start + text.get(range)?.find(old)?;
    Some(replaced(text, start..start + old.len(), new))
}

/// Returns the words in backticks.
fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// Returns the groups of a pattern that matches the whole text.
fn groups<'t, const N: usize>(pattern: &str, text: &'t str) -> Option<[&'t str; N]> {
    let captures = Regex::new(&format!("^{pattern}$"))
        .unwrap()
        .captures(text)?;
    Some(captures.extract().1)
}

/// Returns whether a finding about `two_node` or the quorum device advises a reload, after which diskless sbd resets nodes.
pub fn reloads_quorum_aid(message: &str, help: &str) -> bool {
    let is_named = |name: &&str| message.contains(name) || help.contains(name);
    help.contains("corosync-cfgtool")
        && ["two_node", "quorum device", "qdevice"]
            .iter()
            .any(is_named)
}
