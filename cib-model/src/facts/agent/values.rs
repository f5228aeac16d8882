//! Checks parameter values the way that agents interpret them.

use super::{Agent, AgentParameter, ParameterKind};

/// An agent's interpretation of a value for a boolean parameter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReadBoolean {
    /// The agent reads the value as intended.
    AsWritten,
    /// The agent reads the value as false, even if true was intended.
    No,
    /// The agent ignores the value, as if the parameter were not set.
    Unset,
}

/// The reason why a value is invalid for an agent parameter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ParameterValueError {
    /// The value is not one of the allowed values.
    Word,
    /// The value is not an integer.
    Number,
    /// The value is not a number of seconds.
    Seconds,
    /// The agent does not recognize the value as a boolean, and treats it as the payload describes.
    Boolean(ReadBoolean),
}

impl Agent {
    /// Checks a value against the type of a parameter, and returns the error, if any. The check is best effort, because
    /// an agent may accept more than its metadata declares. An empty value counts as unset.
    ///
    /// ```
    /// use cib_model::facts::{ParameterValueError, self};
    ///
    /// let agent = facts::agent("stonith:fence_ipmilan").unwrap();
    /// let method = agent.parameter("method").unwrap();
    /// assert_eq!(agent.unfit(method, "ONOFF"), None);
    /// assert_eq!(agent.unfit(method, "offon"), Some(ParameterValueError::Word));
    /// let delay = agent.parameter("delay").unwrap();
    /// assert_eq!(agent.unfit(delay, "15s"), Some(ParameterValueError::Seconds));
    /// ```
    pub fn unfit(&self, parameter: &AgentParameter, value: &str) -> Option<ParameterValueError> {
        let value = self.unquoted(value).trim();
        if value.is_empty() {
            return None;
        }
        let unfit = self.type_error(parameter, value)?;
        // Do not trust the declared type if the parameter's own default violates it.
        let default = parameter.default.as_deref();
        let is_true = default.is_none_or(|default| self.type_error(parameter, default).is_none());
        is_true.then_some(unfit)
    }

    /// Returns whether the agent fails if a parameter has this kind of invalid value. All fence agents validate numbers
    /// and enums (`fencing.py`, `_validate_input`; tested, including the agents written in C).
    pub fn refuses(&self, parameter: &AgentParameter, unfit: ParameterValueError) -> bool {
        let is_checked = match unfit {
            // `fencing.py` replaces an invalid `verbose_level` with 0.
            ParameterValueError::Number => parameter.name != "verbose_level",
            ParameterValueError::Seconds => true,
            ParameterValueError::Word => parameter.otherwise.is_none(),
            ParameterValueError::Boolean(_) => false,
        };
        parameter.refuses || (is_checked && self.kind().starts_with("fence_"))
    }

    /// Removes the double quotes around a value if the agent does so (`fencing.py`, `_parse_input_stdin`; tested).
    pub(crate) fn unquoted<'v>(&self, value: &'v str) -> &'v str {
        let inside = value
            .strip_prefix('"')
            .and_then(|rest| rest.strip_suffix('"'));
        inside
            .filter(|_| self.uses_fencing_library())
            .unwrap_or(value)
    }

    fn type_error(&self, parameter: &AgentParameter, value: &str) -> Option<ParameterValueError> {
        match &parameter.kind {
            ParameterKind::String => None,
            ParameterKind::Boolean => match self.read_boolean(value) {
                ReadBoolean::AsWritten => None,
                otherwise => Some(ParameterValueError::Boolean(otherwise)),
            },
            ParameterKind::Integer => {
                (!self.is_number(value)).then_some(ParameterValueError::Number)
            }
            ParameterKind::Seconds => {
                (!self.is_number(value)).then_some(ParameterValueError::Seconds)
            }
            ParameterKind::Values(words) => {
                // The fence-agents library compares values in upper case (`_get_opts_with_invalid_choices`; tested).
                let is_fence_agent = self.kind().starts_with("fence_");
                let is = |word: &str| {
                    word == value || (is_fence_agent && word.eq_ignore_ascii_case(value))
                };
                (!words.iter().any(|word| is(word))).then_some(ParameterValueError::Word)
            }
        }
    }

    /// Returns whether the agent can read a value as a number. Fence agents accept only digits
    /// (`_get_opts_with_invalid_types`; tested); other agents may accept a unit suffix.
    fn is_number(&self, value: &str) -> bool {
        let unsigned = value.strip_prefix(['-', '+']).unwrap_or(value);
        let is_digit = |c: char| c.is_ascii_digit();
        if self.kind().starts_with("fence_") {
            !unsigned.is_empty() && unsigned.chars().all(is_digit)
        } else {
            unsigned.starts_with(is_digit)
        }
    }

    /// Returns how the agent interprets a value as a boolean.
    ///
    /// Shell agents accept a few case-sensitive words as true, and treat all others as false (`ocf-shellfuncs`,
    /// `ocf_is_true`). Fence agents accept case-insensitive words for both, and ignore all others (`fencing.py`,
    /// `_parse_input_stdin`). Both were tested.
    pub fn read_boolean(&self, value: &str) -> ReadBoolean {
        let lower = value.to_ascii_lowercase();
        let is_no = matches!(lower.as_str(), "0" | "no" | "off" | "false");
        let is_yes = if self.kind().starts_with("fence_") {
            matches!(lower.as_str(), "1" | "yes" | "on" | "true")
        } else {
            matches!(
                value,
                "yes" | "true" | "1" | "YES" | "TRUE" | "True" | "ja" | "on" | "ON"
            )
        };
        if is_yes || is_no {
            ReadBoolean::AsWritten
        } else if self.kind().starts_with("fence_") {
            ReadBoolean::Unset
        } else if matches!(lower.as_str(), "none" | "nein" | "n" | "f") {
            ReadBoolean::AsWritten
        } else {
            ReadBoolean::No
        }
    }
}
