//! Draws the timeline: one lane for each service, coloured by node. Quiet times are shortened, so that outages stay visible.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::internal::StableSort as _;

use super::event::{Certainty, Event};
use super::incident::Incident;
use super::timeline::Timeline;
use crate::picture::{Canvas, STYLE, TextStyle, to_i64};
use crate::status::wording;
use crate::text::phrases::{list, name};

const WIDTH: i64 = 960;
const MARGIN: i64 = 20;
const TOP: i64 = 78;
const LANE: i64 = 26;
const MAX_LANES: usize = 60;
/// The number of classes `nodeN` in the style sheet.
const COLOURS: usize = 6;

/// The x coordinate of each time at which something happens.
struct Axis {
    left: i64,
    positions: BTreeMap<i64, i64>,
}

impl Axis {
    fn new(times: &BTreeSet<i64>, left: i64) -> Self {
        let mut positions = BTreeMap::new();
        let mut total = 0;
        let mut previous = None;
        for &time in times {
            total += previous.replace(time).map_or(3, |previous: i64| {
                1 + i64::from((time - previous).ilog2().min(8))
            });
            positions.insert(time, total);
        }
        for x in positions.values_mut() {
            *x = left + *x * (WIDTH - MARGIN - left) / (total + 3);
        }
        Self { left, positions }
    }

    fn x(&self, time: i64) -> i64 {
        if self.positions.range(time..).next().is_none() {
            return WIDTH - MARGIN;
        }
        self.positions
            .range(..=time)
            .next_back()
            .map_or(self.left, |(_, x)| *x)
    }
}

/// Returns the timeline of the period of these incidents, or `None` without times.
pub(in crate::status) fn svg(timeline: &Timeline, incidents: &[Incident]) -> Option<String> {
    let events = || incidents.iter().flat_map(|incident| &incident.events);
    let lanes = &timeline.lanes[..timeline.lanes.len().min(MAX_LANES)];
    let phases = || lanes.iter().flat_map(|(_, phases)| phases);
    let mut times: BTreeSet<_> = events().filter_map(|event| event.seconds).collect();
    let period = *times.first()?..=*times.last()?;
    times.extend(
        phases()
            .map(|(time, _)| *time)
            .filter(|time| period.contains(time)),
    );
    let label_width = lanes
        .iter()
        .map(|(id, _)| TextStyle::NAME.width(&name(id)))
        .max()?
        .min(300);
    let axis = Axis::new(&times, 2 * MARGIN + label_width);
    let nodes: BTreeSet<_> = phases()
        .filter_map(|(_, nodes)| nodes.as_ref())
        .flatten()
        .collect();
    let classes: BTreeMap<_, _> = nodes
        .into_iter()
        .zip(0..)
        .map(|(node, at): (_, usize)| (node, format!("node{}", at % COLOURS)))
        .collect();
    let bottom = TOP + LANE * to_i64(lanes.len());

    let mut canvas = Canvas::new(WIDTH, bottom + 70, "Timeline of the services", STYLE);
    for ((id, phases), row) in lanes.iter().zip(0..) {
        let y = TOP + LANE * row;
        canvas.text(TextStyle::NAME, [MARGIN, y + 14], label_width, &name(id));
        let ends = phases
            .iter()
            .skip(1)
            .map(|(time, _)| *time)
            .chain([i64::MAX]);
        let mut bars: Vec<_> = phases
            .iter()
            .zip(ends)
            .filter(|((start, _), end)| start <= period.end() && end >= period.start())
            .collect();
        // Short outages are drawn last, on top.
        bars.stable_sort_by_key(|((_, nodes), _)| nodes.as_ref().is_some_and(Vec::is_empty));

        for ((start, nodes), end) in bars {
            let (class, state) = match nodes.as_deref() {
                None => ("box", "not known".to_owned()),
                Some([]) => ("down", "down".to_owned()),
                Some([node]) => (&*classes[node], format!("on {}", name(node))),
                Some(all) => ("several", format!("on {}", list(all))),
            };
            let bounds = [
                axis.x(*start),
                y,
                (axis.x(end) - axis.x(*start)).max(3),
                LANE - 6,
            ];
            canvas.group(
                &format!("{} {state} from {}", name(id), wording::time(*start)),
                |canvas| canvas.rectangle(class, bounds, 0),
            );
        }
    }

    let starts = incidents
        .iter()
        .filter_map(|incident| incident.events[0].seconds)
        .map(|time| (time, wording::time(time)));
    draw_marks(
        &mut canvas,
        &axis,
        starts,
        (TextStyle::FAINT, "line unsure"),
        [24, bottom],
    );
    let fenced = events().filter(|event| event.is_done_fencing());
    draw_marks(
        &mut canvas,
        &axis,
        fenced.filter_map(fencing_mark),
        (TextStyle::WRONG, "line dead"),
        [54, bottom],
    );
    draw_legend(&mut canvas, &classes, bottom);
    let note = format!(
        "{} of {} services. The scale is not linear. A promotable clone is shown where it is promoted.",
        lanes.len(),
        timeline.lanes.len()
    );
    canvas.text(TextStyle::FAINT, [MARGIN, bottom + 52], WIDTH, &note);
    Some(canvas.finish())
}

/// Returns the time and the label of a fencing.
fn fencing_mark(event: &Event) -> Option<(i64, String)> {
    let doubt = if event.certainty == Certainty::Inferred {
        "probably "
    } else {
        ""
    };
    let time = event.time.as_ref()?.get(11..19)?;
    let node = name(event.node.as_ref()?);
    Some((event.seconds?, format!("{time} {node} {doubt}fenced")))
}

/// Draws a vertical line at each time, with its label if there is room.
fn draw_marks(
    canvas: &mut Canvas,
    axis: &Axis,
    marks: impl Iterator<Item = (i64, String)>,
    (style, class): (TextStyle, &str),
    [y, bottom]: [i64; 2],
) {
    let mut free = 0;
    for (time, label) in marks {
        let x = axis.x(time);
        let width = style.width(&label);
        canvas.group(&label, |canvas| {
            canvas.path(class, format_args!("M{x} {}V{bottom}", y + 6));
        });
        let left = x.min(WIDTH - MARGIN - width);
        if left >= free {
            canvas.text(style, [left, y], width, &label);
            free = left + width + 8;
        }
    }
}

fn draw_legend(canvas: &mut Canvas, classes: &BTreeMap<&String, String>, bottom: i64) {
    let others = [
        ("several", "several nodes"),
        ("down", "down"),
        ("box", "not known"),
    ];
    let mut x = MARGIN;
    for (class, label) in classes
        .iter()
        .take(COLOURS)
        .map(|(node, class)| (&**class, &***node))
        .chain(others)
    {
        canvas.rectangle(class, [x, bottom + 14, 14, 14], 2);
        canvas.text(TextStyle::PLAIN, [x + 20, bottom + 26], 140, &name(label));
        x += TextStyle::PLAIN.width(&name(label)).min(140) + 34;
    }
}
