//! Draws an overview: the resources in one column in start order, with orders on their left and colocations on their right.
//! A column cannot overlap, and fits a printed page.

use cib_model::internal::{StableSort as _, in_key_order};
use foldhash::HashMap;

use super::{Link, LinkKind, Overview, Stack, Unit};
use crate::picture::{Canvas, STYLE, TextStyle, to_i64};

const MARGIN: i64 = 20;
const PADDING: i64 = 10;
const LINE: i64 = 19;
/// The distance between two vertical lines.
const LANE: i64 = 10;
const MIN_BOX_WIDTH: i64 = 520;
const LEGEND: [(&str, &str); 4] = [
    ("line", "order"),
    ("line together", "colocation"),
    ("line second", "not mandatory"),
    ("line dead second", "missing"),
];

/// Returns the overview as an SVG document.
pub fn svg(overview: &Overview) -> String {
    draw(&overview.title, &overview.facts, &overview.stacks)
}

/// A text with its indentation.
type Text = (TextStyle, i64, String);

/// The arrows on one side of a stack. Those from the same primary share a vertical line.
struct Side<'s> {
    links: Vec<&'s Link>,
    /// The lane of each primary.
    lanes: HashMap<usize, i64>,
    label_width: i64,
}

impl<'s> Side<'s> {
    fn new(stack: &'s Stack, has_orders: bool) -> Self {
        let mut links: Vec<_> = stack
            .links
            .iter()
            .filter(|it| it.kind.is_order() == has_orders && it.primary != it.dependent)
            .collect();
        links.stable_sort();
        links.dedup_by_key(|it| (it.dependent, it.primary, it.is_mandatory, it.label.clone()));

        let mut spans = HashMap::default();
        for link in &links {
            let (first, last) = spans
                .entry(link.primary)
                .or_insert((link.primary, link.primary));
            (*first, *last) = (link.dependent.min(*first), link.dependent.max(*last));
        }

        let mut spans = in_key_order(spans);
        spans.stable_sort_by_key(|(_, span)| *span);
        let mut ends = Vec::new();
        let mut lanes = HashMap::default();
        for (primary, (first, last)) in spans {
            let lane = ends
                .iter()
                .position(|end| *end < first)
                .unwrap_or(ends.len());
            ends.resize(ends.len().max(lane + 1), 0);
            ends[lane] = last;
            lanes.insert(primary, to_i64(lane));
        }

        let label_width = links
            .iter()
            .map(|it| TextStyle::FAINT.width(&it.label) + 24)
            .max()
            .unwrap_or_default();
        Self {
            links,
            lanes,
            label_width,
        }
    }

    fn width(&self) -> i64 {
        self.label_width + LANE * self.lanes.values().max().unwrap_or(&0)
    }

    fn ports(&self, unit: usize) -> usize {
        self.links
            .iter()
            .filter(|link| link.dependent == unit)
            .count()
            + usize::from(self.lanes.contains_key(&unit))
    }

    /// `edge` is the x coordinate of the boxes, `outwards` is -1 or 1, and `boxes` has their top and bottom.
    fn draw(&self, canvas: &mut Canvas, edge: i64, outwards: i64, boxes: &[(i64, i64)]) {
        for (link, port) in self
            .links
            .chunk_by(|one, other| one.dependent == other.dependent)
            .flat_map(|links| links.iter().zip(1..))
        {
            let from = boxes[link.primary].1 - PADDING;
            let to = boxes[link.dependent].0 + LINE * port;
            let lane = edge + outwards * (self.label_width + LANE * self.lanes[&link.primary]);
            let (class, style, tip) = match link.kind {
                LinkKind::Order => ("line", TextStyle::FAINT, to),
                LinkKind::Together | LinkKind::Apart => ("line together", TextStyle::FAINT, from),
                LinkKind::MissingOrder => ("line dead", TextStyle::WRONG, to),
                LinkKind::MissingColocation => ("line dead", TextStyle::WRONG, from),
            };
            canvas.group(&link.text, |canvas| {
                let dashes = if link.is_mandatory { "" } else { " second" };
                canvas.path(
                    &format!("{class}{dashes}"),
                    format_args!("M{edge} {from}H{lane}V{to}H{edge}"),
                );
                canvas.path(
                    class,
                    format_args!(
                        "M{} {}L{edge} {tip}l{} 4",
                        edge + 8 * outwards,
                        tip - 4,
                        8 * outwards
                    ),
                );
                let style = if outwards < 0 {
                    style.right_aligned()
                } else {
                    style
                };
                canvas.text(
                    style,
                    [edge + PADDING * outwards, to - 5],
                    i64::MAX,
                    &link.label,
                );
            });
        }
    }
}

/// Returns the lines of a box, each with one or two texts.
fn lines(unit: &Unit, inner_links: &[&Link], width: i64) -> Vec<Vec<Text>> {
    let mut lines = Vec::from_iter(
        unit.heading()
            .map(|heading| vec![(TextStyle::FAINT, 0, heading)]),
    );
    let indent = unit
        .rows
        .iter()
        .map(|row| TextStyle::NAME.width(&row.id))
        .max()
        .unwrap_or_default()
        + PADDING;
    let mut add = |style: TextStyle, indent: i64, text: &str, mut id: Option<Text>| {
        for words in style.wrap(text, (width - indent) * 9 / 10) {
            lines.push(
                id.take()
                    .into_iter()
                    .chain([(style, indent, words)])
                    .collect(),
            );
        }
    };

    for row in &unit.rows {
        add(
            if row.is_down {
                TextStyle::WRONG
            } else {
                TextStyle::PLAIN
            },
            indent,
            &row.details(),
            Some((TextStyle::NAME, 0, row.id.clone())),
        );
    }

    for link in inner_links {
        add(
            if link.kind.is_missing() {
                TextStyle::WRONG
            } else {
                TextStyle::FAINT
            },
            0,
            &link.text,
            None,
        );
    }

    for note in &unit.notes {
        add(TextStyle::FAINT, 0, note, None);
    }
    lines
}

/// Returns a width at which no word of a unit is cut.
fn min_width(unit: &Unit) -> i64 {
    let longest_word = |text: &str| {
        text.split(' ')
            .map(|word| TextStyle::NAME.width(word))
            .max()
            .unwrap_or_default()
    };
    let ids = unit
        .rows
        .iter()
        .map(|row| TextStyle::NAME.width(&row.id))
        .max()
        .unwrap_or_default();
    let details = unit
        .rows
        .iter()
        .map(|row| ids + 2 * PADDING + longest_word(&row.details()));
    let notes = unit.notes.iter().map(|note| longest_word(note));
    details
        .chain(notes)
        .chain(unit.heading().map(|it| TextStyle::FAINT.width(&it)))
        .fold(MIN_BOX_WIDTH, i64::max)
}

pub(super) fn draw(title: &str, facts: &[(&str, String)], stacks: &[Stack]) -> String {
    let sides: Vec<_> = stacks
        .iter()
        .map(|stack| [true, false].map(|has_orders| Side::new(stack, has_orders)))
        .collect();
    let [left, right] = [0, 1].map(|side| {
        sides
            .iter()
            .map(|pair| pair[side].width())
            .fold(120, i64::max)
            + MARGIN
    });
    let inner = stacks
        .iter()
        .flat_map(|stack| &stack.units)
        .map(min_width)
        .fold(MIN_BOX_WIDTH, i64::max);
    let box_width = inner + 2 * PADDING;
    let width = left + inner + 2 * PADDING + right;
    let mut texts = Vec::new();
    let mut frames = Vec::new();
    let mut y = 0;
    if !facts.is_empty() {
        y = 44;
        texts.push((TextStyle::TITLE, [MARGIN, 36], title.to_owned()));
    }

    for (label, text) in facts {
        texts.push((TextStyle::FAINT, [MARGIN, y + LINE], (*label).to_owned()));
        for words in TextStyle::PLAIN.wrap(text, width - 100 - MARGIN) {
            y += LINE;
            texts.push((TextStyle::PLAIN, [100, y], words));
        }
    }

    for (stack, sides) in stacks.iter().zip(&sides) {
        let mut boxes = Vec::new();
        y += MARGIN;
        for (at, unit) in stack.units.iter().enumerate() {
            let inner_links: Vec<_> = stack
                .links
                .iter()
                .filter(|link| link.dependent == at && link.primary == at)
                .collect();
            let lines = lines(unit, &inner_links, inner);
            let height = LINE * to_i64(lines.len().max(sides[0].ports(at)).max(sides[1].ports(at)))
                + PADDING;

            for (line, number) in lines.into_iter().zip(1..) {
                texts.extend(line.into_iter().map(|(style, indent, words)| {
                    (style, [left + PADDING + indent, y + LINE * number], words)
                }));
            }

            boxes.push((y, y + height));
            y += height + PADDING;
        }
        frames.push(boxes);
    }

    let has_legend = stacks.iter().any(|stack| !stack.links.is_empty());
    let mut canvas = Canvas::new(
        width,
        y + if has_legend { 40 } else { PADDING },
        title,
        STYLE,
    );

    for ((stack, [orders, colocations]), boxes) in stacks.iter().zip(&sides).zip(&frames) {
        for (unit, (top, bottom)) in stack.units.iter().zip(boxes) {
            let class = if unit.rows.iter().any(|row| row.is_down) {
                "faulty"
            } else if unit.kind.is_empty() {
                "box"
            } else {
                "endpoint"
            };
            canvas.rectangle(class, [left, *top, box_width, bottom - top], 6);
        }

        orders.draw(&mut canvas, left, -1, boxes);
        colocations.draw(&mut canvas, left + box_width, 1, boxes);
    }

    for (style, position, words) in texts {
        canvas.text(style, position, width - position[0], &words);
    }

    if has_legend {
        for ((class, words), x) in LEGEND.into_iter().zip((left..).step_by(140)) {
            canvas.path(class, format_args!("M{x} {}h30", y + 16));
            canvas.text(TextStyle::FAINT, [x + 36, y + 20], 104, words);
        }
    }
    canvas.finish() + "\n"
}
