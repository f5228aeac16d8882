//! The periods in which a constraint or a cluster option applies.

/// The moment that all verdicts describe: noon on a Tuesday.
pub(crate) const NOW: &str = "2027-01-05T12:00:00Z";

/// A night on a Sunday. Each [`Period`] that applies [`NOW`] has ended, and each that has not expired applies.
pub(crate) const LATER: &str = "2027-03-07T02:30:00Z";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Period {
    Always,
    Expired,
    /// Until tomorrow, as after `crm_resource --ban --lifetime`.
    UntilTomorrow,
    ThisHour,
    Future,
    WorkingDays,
    SundayNights,
}

impl Period {
    /// The periods that need a date rule.
    pub(crate) const DATED: [Self; 6] = [
        Self::Expired,
        Self::UntilTomorrow,
        Self::ThisHour,
        Self::Future,
        Self::WorkingDays,
        Self::SundayNights,
    ];

    /// Returns whether a rule with this period can have another result [`LATER`] than [`NOW`].
    pub(crate) fn changes_later(self) -> bool {
        !matches!(self, Self::Always | Self::Expired)
    }

    /// Returns whether a rule with this period can never be true again at [`NOW`] or [`LATER`].
    pub(crate) fn has_ended(self, time: &str) -> bool {
        match self {
            Self::Expired => true,
            Self::UntilTomorrow | Self::ThisHour => time == LATER,
            _ => false,
        }
    }

    /// Returns the `date_expression` with this id, or `None` if the period needs no rule.
    pub(crate) fn expression(self, id: &str) -> Option<String> {
        let range = |attributes| format!(r#"<date_expression id="{id}" {attributes}/>"#);
        let recurring = |attributes| {
            format!(
                r#"<date_expression id="{id}" operation="date_spec"><date_spec id="{id}-spec" {attributes}/></date_expression>"#
            )
        };
        Some(match self {
            Self::Always => return None,
            Self::Expired => range(r#"operation="lt" end="2020-01-01 00:00:00Z""#),
            Self::UntilTomorrow => range(r#"operation="lt" end="2027-01-06 12:00:00Z""#),
            Self::ThisHour => range(
                r#"operation="in_range" start="2027-01-05 11:30:00Z" end="2027-01-05 12:30:00Z""#,
            ),
            Self::Future => range(
                r#"operation="in_range" start="2027-03-07 00:00:00Z" end="2027-03-08 00:00:00Z""#,
            ),
            Self::WorkingDays => recurring(r#"weekdays="1-5""#),
            Self::SundayNights => recurring(r#"weekdays="7" hours="2-3""#),
        })
    }
}

/// Returns whether a message names one of the periods that have not expired, by its date or by its days.
pub(crate) fn is_named_in(message: &str) -> bool {
    let message = message.to_lowercase();
    ["2027-0", "weekday", "sunday", "monday"]
        .iter()
        .any(|word| message.contains(word))
}
