//! `timeout-chain-broken`: a timeout is too short for the timeouts it must cover

use cib_model::Span;
use cib_model::analysis::{TimeoutLink, TimerOrigin};
use cib_model::facts::{Harm, Timer};
use cib_model::input::FileId;
use cib_model::value::Duration;
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::corosync::effect_of_early_watchdog;
use crate::shared::sbd_advice::header_steps;
use crate::shared::timeouts::{TimeoutAdvice, in_own_unit};

pub(crate) const RULE: Rule = Rule {
    id: "timeout-chain-broken",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A timeout is too short for the timeouts it must cover",
    why: "The quorum device, the watchdog, SBD, the fence agent, Pacemaker and systemd each wait for the layer below. If \
          one gives up too early, fencing fails or a node does not rejoin. If it assumes too early that a node has \
          stopped, two nodes can write to the same data. `cib-lint fencing` shows the whole chain.",
    remedy: "Raise the timeout to the value in the help, which satisfies the whole chain. First raise the timeouts \
          that depend on it, which the help lists.",
    references: &[
        references::SBD,
        references::SBD_TIMEOUTS,
        references::FENCING,
    ],
    bad: &[
        Example::with_files(
            "`msgwait` is no longer than the watchdog timeout",
            "",
            &[(
                "sbd-dump.txt",
                "==Dumping header on disk /dev/mapper/sbd
Timeout (watchdog) : 60
Timeout (msgwait)  : «60»
",
            )],
        ),
        Example::new(
            "Pacemaker gives up before the agent does",
            r#"<primitive id="fence" class="stonith" type="fence_azure_arm">
  <instance_attributes id="fence-p">
    <nvpair id="fence-power" name="power_timeout" value="240"/>
    <nvpair id="fence-reboot" name="pcmk_reboot_timeout" value="«120»"/>
  </instance_attributes>
</primitive>
"#,
        ),
    ],
    good: &[Example::with_files(
        "`msgwait` is twice the watchdog timeout",
        "",
        &[(
            "sbd-dump.txt",
            "==Dumping header on disk /dev/mapper/sbd
Timeout (watchdog) : 60
Timeout (msgwait)  : 120
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info, Severity::Error],
    has_fix: true,
    is_about_timeout: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::SbdFails)
};

fn check(cx: &mut Context<'_>) {
    let advice = TimeoutAdvice::new(cx);
    let links = advice.chain.links();
    let mut found = Vec::new();
    // One setting can be too short for several others. The first inequality is the most basic one.
    let mut reported = HashSet::default();
    for link in links
        .iter()
        .filter(|it| !it.holds() && it.inequality.rule.is_none())
    {
        if let Some((severity, location)) = severity(link).zip(location(link))
            && reported.insert((link.longer.timer, link.longer.location.or(Some(location))))
        {
            let name = &link.longer.name;
            let needed = advice.value(name, link.needed);
            let own = format!(
                "set {name} to at least {}",
                in_own_unit(link.longer.timer, needed)
            );
            let help = match link.longer.timer {
                // Only the quorum device makes the watchdog too short.
                Timer::Watchdog => advice.watchdog_plan(link.needed),
                Timer::MessageWait => {
                    // Without `-1`, the command would reset the watchdog timeout to its default.
                    let watchdog = advice.chain.longest(Timer::DiskWatchdog).map(|it| it.value);
                    let steps = header_steps(watchdog, Some(needed));
                    advice.help(name, format!("{own}: {steps}"))
                }
                _ => advice.help(name, own),
            };
            let finding = finding(cx, link, location).severity(severity).help(help);
            // The edits of a fix belong to the file of its finding.
            found.push(match location.0 {
                FileId::Cib => advice.add_changes(finding, name),
                FileId::Companion(_) => finding,
            });
        }
    }
    cx.report_distinct(found);
}

fn severity(link: &TimeoutLink<'_>) -> Option<Severity> {
    if link.nearly_holds() {
        // A delay that is off is a choice. One that is on was meant to be long enough.
        return (link.longer.value > Duration::ZERO).then_some(Severity::Info);
    }
    Some(match link.inequality.harm {
        _ if link.longer.origin == TimerOrigin::Assumed => Severity::Info,
        Harm::Outage => Severity::Error,
        Harm::Advice => Severity::Info,
        _ => Severity::Warning,
    })
}

/// Returns the setting that is too short. For a default, a setting that is too long in the same file is more telling.
fn location(link: &TimeoutLink<'_>) -> Option<(FileId, Span)> {
    let own = link.longer.location;
    let terms = link
        .terms
        .iter()
        .filter(|it| it.origin == TimerOrigin::Set && link.longer.origin != TimerOrigin::Set);
    terms
        .filter_map(|it| it.location)
        .find(|it| own.is_none_or(|own| own.0 == it.0))
        .or(own)
}

fn finding(cx: &Context<'_>, link: &TimeoutLink<'_>, location: (FileId, Span)) -> Finding {
    let longer = &link.longer;
    let bound = link.bound();
    let origin = match longer.origin {
        TimerOrigin::Set => "",
        TimerOrigin::Assumed => " unless a drop-in changes it",
        _ => " by default",
    };
    // The usual value is `SBD_DELAY_START=no`, not `0s`.
    let value = if longer.timer == Timer::StartDelay && longer.value.milliseconds() == 0 {
        "off".to_owned()
    } else {
        longer.value.to_string()
    };
    let message = format!(
        "{} is {value}{origin}, but should be {bound} ({}): {}",
        longer.name,
        link.formula(),
        link.inequality.consequence
    );
    let mut finding = Finding::on_host(link.inequality.id, location, message)
        .falls_short(longer.value, link.needed);
    // `msgwait` should be twice the watchdog timeout. With less, but more than once, only the safety margin is too small.
    let lacks_only_margin = link.terms.iter().all(|term| longer.value > term.value);
    let waits_for_sbd = match longer.timer {
        Timer::MessageWait | Timer::WatchdogWait | Timer::AgentLimit => true,
        Timer::DeviceFencing => link.terms.iter().any(|term| term.timer == Timer::Delivery),
        _ => false,
    };
    finding = match longer.timer {
        _ if waits_for_sbd && lacks_only_margin => finding.uncertain(),
        _ if waits_for_sbd => finding,
        // The agent usually finishes long before its own timeout.
        Timer::DeviceFencing => finding.classified_as(CoreCheck::Fencing, FencingEffect::None),
        Timer::Watchdog
            if link
                .terms
                .iter()
                .any(|term| term.timer == Timer::QuorumDevice) =>
        {
            finding.classified_as(CoreCheck::Quorum, effect_of_early_watchdog(cx.cluster))
        }
        Timer::Watchdog => finding.classified_as(CoreCheck::Quorum, FencingEffect::None),
        _ => finding.not_core(),
    };

    let terms = link.terms.chunk_by(PartialEq::eq).map(|same| &same[0]);
    for value in terms.filter(|it| it.origin == TimerOrigin::Set) {
        if let Some((file, span)) = value.location.filter(|it| *it != location) {
            finding = finding.related_in(file, span, format!("{} is {}", value.name, value.value));
        }
    }
    finding
}
