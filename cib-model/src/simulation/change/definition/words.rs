//! Converts the parts of an element that crm and pcs write alike to quoted words.

use crate::simulation::change::{Element, Inexpressible};
use crate::text::{crm_word, shell_word};

pub(in crate::simulation::change) type Result<T> = std::result::Result<T, Inexpressible>;

/// The tool for which words are quoted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tool {
    Crm,
    Pcs,
}

impl Tool {
    /// Quotes a text of `element` as one word.
    pub(in crate::simulation::change) fn quote(
        self,
        element: Element<'_>,
        text: &str,
    ) -> Result<String> {
        let has_control = text.contains(char::is_control);
        let what = match self {
            // crmsh would store `é` literally as `&#233;`.
            Self::Crm if has_control || !text.is_ascii() => {
                "a letter that is not ASCII, or a line end,"
            }
            Self::Crm if !survives_quoting(text) => {
                "a backslash before a quote or at the end of a value,"
            }
            Self::Pcs if has_control => "a line end, or another control character,",
            Self::Crm => return Ok(crm_word(text)),
            Self::Pcs => return Ok(shell_word(text)),
        };
        Err(element.inexpressible(what))
    }

    /// Returns the value of a required attribute.
    pub(in crate::simulation::change) fn word(
        self,
        element: Element<'_>,
        name: &str,
    ) -> Result<String> {
        self.quote(element, element.required(name)?)
    }

    /// Returns `name=value`. pcs would remove a setting with an empty value.
    fn pair(self, element: Element<'_>, name: &str, value: &str) -> Result<String> {
        if self == Self::Pcs && value.is_empty() {
            return Err(element.inexpressible(&format!("the empty `{name}`")));
        }
        let name = plain_name(element, name)?;
        Ok(format!("{name}={}", self.quote(element, value)?))
    }

    /// Returns an `nvpair` of `set` as `name=value`.
    pub(in crate::simulation::change) fn nvpair(
        self,
        set: Element<'_>,
        pair: Element<'_>,
    ) -> Result<String> {
        pair.allow_only(&["name", "value"], &[])?;
        let value = pair.attribute("value");
        let value = value.ok_or_else(|| pair.inexpressible("a missing `value`"))?;
        self.pair(set, pair.required("name")?, value)
    }

    /// Returns the pairs of an nvset. Fails if it has a rule, score or reference.
    pub(in crate::simulation::change) fn nvpairs(self, set: Element<'_>) -> Result<Vec<String>> {
        set.allow_only(&[], &["nvpair"])?;
        set.children().map(|pair| self.nvpair(set, pair)).collect()
    }

    /// Returns the pairs of the only child with this tag, or none without such a child.
    pub(in crate::simulation::change) fn only_set(
        self,
        parent: Element<'_>,
        tag: &str,
    ) -> Result<Vec<String>> {
        let mut sets = parent.children_named(tag);
        match (sets.next(), sets.next()) {
            (_, Some(second)) => Err(second.inexpressible("a second set,")),
            (first, None) => first.map_or(Ok(Vec::new()), |set| self.nvpairs(set)),
        }
    }

    /// Returns the attributes other than `id` and `except`, as `name=value`.
    pub(in crate::simulation::change) fn options(
        self,
        element: Element<'_>,
        except: &[&str],
    ) -> Result<Vec<String>> {
        let options = element.attributes();
        let options = options.filter(|(name, _)| *name != "id" && !except.contains(name));
        options
            .map(|(name, value)| self.pair(element, name, value))
            .collect()
    }

    /// Returns the name and options of an operation, such as `monitor interval=10s`.
    pub(in crate::simulation::change) fn operation(self, op: Element<'_>) -> Result<String> {
        op.allow_children(&["instance_attributes"])?;
        let mut words = self.options(op, &["name"])?;
        for set in op.children() {
            // Both tools store this one option as a parameter of the operation.
            if set
                .children()
                .any(|pair| pair.attribute("name") != Some("OCF_CHECK_LEVEL"))
            {
                return Err(op.unsupported(set));
            }
            words.extend(self.nvpairs(set)?);
        }
        words.insert(0, plain_name(op, op.required("name")?)?.to_owned());
        Ok(words.join(" "))
    }

    /// Returns the agent of a primitive, such as `ocf:heartbeat:IPaddr2`.
    pub(in crate::simulation::change) fn agent(self, primitive: Element<'_>) -> Result<String> {
        let class = primitive.required("class")?;
        let kind = primitive.required("type")?;
        let parts = [Some(class), primitive.attribute("provider"), Some(kind)];
        let parts: Vec<_> = parts.into_iter().flatten().collect();
        self.quote(primitive, &parts.join(":"))
    }

    /// Returns the condition of a rule, such as `#uname eq node1`. Dates are written only for crm.
    pub(in crate::simulation::change) fn condition(self, rule: Element<'_>) -> Result<String> {
        let test = |test: Element<'_>| {
            match (self, test.tag()) {
                (_, "expression") => {}
                (Self::Crm, "date_expression") => return crm_date(test),
                _ => return Err(rule.unsupported(test)),
            }
            test.allow_only(&["attribute", "operation", "value", "type"], &[])?;
            let name = test.required("attribute")?;
            let name = match name.strip_prefix('#') {
                // `#` starts a comment for crmsh only at the start of a line.
                Some(rest) if self == Self::Crm && crm_word(rest) == rest => name.to_owned(),
                _ => self.quote(test, name)?,
            };
            let mut operation = self.word(test, "operation")?;
            if test.attribute("type").is_some() {
                let kind = self.word(test, "type")?;
                operation = if self == Self::Crm {
                    format!("{kind}:{operation}")
                } else {
                    format!("{operation} {kind}")
                };
            }
            Ok(match test.attribute("value") {
                Some(value) if self == Self::Crm => {
                    check_crm_rule_value(test, value)?;
                    format!("{name} {operation} {}", self.quote(test, value)?)
                }
                Some(value) => format!("{name} {operation} {}", self.quote(test, value)?),
                None => format!("{operation} {name}"),
            })
        };
        let tests: Vec<_> = rule.children().map(test).collect::<Result<_>>()?;
        if tests.is_empty() {
            return Err(rule.inexpressible("a missing expression"));
        }

        let operator = self.quote(rule, rule.attribute("boolean-op").unwrap_or("and"))?;
        Ok(tests.join(&format!(" {operator} ")))
    }

    /// Returns a resource of a constraint with its role or action: `db:promote` for crm, `promote db` for pcs.
    pub(in crate::simulation::change) fn qualified(
        self,
        constraint: Element<'_>,
        name: &str,
        suffix: &str,
    ) -> Result<String> {
        let resource = self.word(constraint, name)?;
        let Some(qualifier) = constraint.attribute(&format!("{name}-{suffix}")) else {
            return Ok(resource);
        };
        let qualifier = self.quote(constraint, qualifier)?;
        Ok(match self {
            Self::Crm => format!("{resource}:{qualifier}"),
            Self::Pcs => format!("{qualifier} {resource}"),
        })
    }

    /// Returns the target of a fencing level: a node name, a pattern or a node attribute.
    pub(in crate::simulation::change) fn level_target(self, level: Element<'_>) -> Result<String> {
        const TARGETS: [&str; 4] = [
            "target",
            "target-pattern",
            "target-attribute",
            "target-value",
        ];
        level.allow_only(&[&TARGETS[..], &["index", "devices"]].concat(), &[])?;
        let target = match (self, TARGETS.map(|name| level.attribute(name))) {
            (Self::Crm, [Some(node), None, None, None]) => {
                return Ok(self.quote(level, node)? + ":");
            }
            (Self::Pcs, [Some(node), None, None, None]) => node.to_owned(),
            (Self::Crm, [None, Some(pattern), None, None]) => format!("pattern:{pattern}"),
            (Self::Pcs, [None, Some(pattern), None, None]) => format!("regexp%{pattern}"),
            (_, [None, None, Some(name), Some(value)]) => match self {
                Self::Crm if is_crm_id(name) && is_crm_id(value) => format!("attr:{name}={value}"),
                Self::Crm => return Err(level.inexpressible("the node attribute")),
                Self::Pcs => format!("attrib%{name}={value}"),
            },
            _ => return Err(level.inexpressible("no target, or several")),
        };
        self.quote(level, &target)
    }

    /// Returns the members of a tag or resource set, separated by spaces.
    pub(in crate::simulation::change) fn child_ids(self, parent: Element<'_>) -> Result<String> {
        let ids: Result<Vec<_>> = parent
            .children()
            .map(|child| self.word(child, "id"))
            .collect();
        Ok(ids?.join(" "))
    }

    /// Returns the devices of a fencing level.
    pub(in crate::simulation::change) fn level_devices(
        self,
        level: Element<'_>,
    ) -> Result<Vec<String>> {
        let devices = level
            .required("devices")?
            .split(',')
            .map(str::trim)
            .filter(|device| !device.is_empty());
        devices.map(|device| self.quote(level, device)).collect()
    }
}

/// Returns a date expression in the syntax of crm, such as `date spec hours=9-16`.
fn crm_date(date: Element<'_>) -> Result<String> {
    const PARTS: [&str; 7] = [
        "hours",
        "monthdays",
        "weekdays",
        "months",
        "weeks",
        "years",
        "weekyears",
    ];
    date.allow_only(&["operation", "start", "end"], &["date_spec", "duration"])?;

    let mut fields = Tool::Crm.options(date, &["operation"])?;
    for parts in date.children() {
        parts.allow_only(&PARTS, &[])?;
        fields.extend(Tool::Crm.options(parts, &[])?);
    }

    match (date.required("operation")?, fields.len()) {
        ("lt", 1) => Ok(format!("date lt {}", Tool::Crm.word(date, "end")?)),
        ("gt", 1) => Ok(format!("date gt {}", Tool::Crm.word(date, "start")?)),
        ("in_range", 2..) => Ok(format!("date in {}", fields.join(" "))),
        ("date_spec", 1..) => Ok(format!("date spec {}", fields.join(" "))),
        _ => Err(date.inexpressible("the dates")),
    }
}

/// Returns whether crmsh can read a value again. It prints and parses each object that it loads, and escapes quotes but
/// not backslashes then.
pub(in crate::simulation::change) fn survives_quoting(text: &str) -> bool {
    let mut parts = text.split('"');
    parts.all(|part| (part.len() - part.trim_end_matches('\\').len()) % 2 == 0)
}

/// Quotes a text that crmsh prints without quotes, such as the pattern of a location.
pub(in crate::simulation::change) fn bare_crm_word(
    element: Element<'_>,
    text: &str,
) -> Result<String> {
    if text.is_empty() || text.contains(|c: char| c.is_whitespace() || "\"'".contains(c)) {
        return Err(element.inexpressible("a value that is empty or has a space or quote,"));
    }
    Tool::Crm.quote(element, text)
}

/// Fails for the value of an expression that crmsh cannot read again. `param{NAME}` would name a parameter.
pub(in crate::simulation::change) fn check_crm_rule_value(
    expression: Element<'_>,
    value: &str,
) -> Result<()> {
    if value.contains(['{', '}']) {
        return Err(expression.inexpressible("a value with a brace,"));
    }
    bare_crm_word(expression, value).map(drop)
}

/// Returns the operations of a resource. Fails if an `operations` element is a reference.
pub(in crate::simulation::change) fn operations(resource: Element<'_>) -> Result<Vec<Element<'_>>> {
    let mut operations = Vec::new();
    for list in resource.children_named("operations") {
        list.allow_only(&[], &["op"])?;
        operations.extend(list.children());
    }
    Ok(operations)
}

/// Returns whether crmsh accepts the text as the id of an option set, or in a node attribute target.
pub(in crate::simulation::change) fn is_crm_id(text: &str) -> bool {
    let fits = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    !text.is_empty() && text.chars().all(fits)
}

/// Accepts only plain names: crmsh and pcs split at `=`, and give special meaning to symbols before it. For
/// `#health-disk`, crmsh 4.4 generates an invalid id.
pub(in crate::simulation::change) fn plain_name<'n>(
    element: Element<'_>,
    name: &'n str,
) -> Result<&'n str> {
    let fits = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.');
    let starts = name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_');
    if starts && name.bytes().all(fits) {
        return Ok(name);
    }
    Err(element.inexpressible(&format!("the name `{name}`")))
}
