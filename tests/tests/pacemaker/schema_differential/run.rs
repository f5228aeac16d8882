//! Validates many documents in parallel, and reports the disagreements.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use cib_model::facts::Schema;
use cib_tests::random::Random;

use crate::schema_differential::document::Document;
use crate::schema_differential::documents::Source;
use crate::schema_differential::verdict::{self, Verdict};

/// The number of documents for each xmllint call.
const BATCH: usize = 200;

/// The maximum number of disagreements to report.
const SHOWN: usize = 10;

/// The seed of a document with U+FEFF in an id. libxml2 2.15 accepts it; we reject it, as 2.9 does.
const SEED_OF_WIDER_ID: u64 = 15_140_331_666_916_662_140;

pub(crate) struct Plan {
    pub(crate) documents: usize,
    pub(crate) seed: u64,
}

/// The results for the documents of one schema.
#[derive(Default)]
pub(crate) struct Tally {
    pub(crate) documents: usize,
    /// The number of documents that libxml2 accepts.
    pub(crate) valid: usize,
    pub(crate) disagreements: Vec<Disagreement>,
}

pub(crate) struct Disagreement {
    schema: &'static Schema,
    seed: u64,
    how: String,
    document: Document,
    libxml2: bool,
    /// The first words of the rejecting side's message, which distinguish kinds of disagreement.
    kind: String,
}

impl Plan {
    /// Runs the comparison, and returns one tally for each schema.
    pub(crate) fn run(&self, source: &Source, schemas: &[&'static Schema]) -> Vec<Tally> {
        let each = self.documents.div_ceil(schemas.len());
        let batches = each.div_ceil(BATCH);
        let tallies: Vec<Mutex<Tally>> = schemas.iter().map(|_| Mutex::default()).collect();
        let next = AtomicUsize::new(0);
        let work = || {
            loop {
                let batch = next.fetch_add(1, Ordering::Relaxed);
                let Some(schema) = schemas.get(batch / batches) else {
                    return;
                };
                let first = batch % batches * BATCH;
                let seeds = (first..each.min(first + BATCH)).map(|at| self.seed_of(schema, at));
                let tally = compare_batch(seeds.collect(), source, schema, schemas);
                tallies[batch / batches].lock().unwrap().add(tally);
            }
        };
        thread::scope(|scope| {
            for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
                scope.spawn(work);
            }
        });
        let mut tallies: Vec<Tally> = tallies
            .into_iter()
            .map(|it| it.into_inner().unwrap())
            .collect();
        for tally in &mut tallies {
            // Batches finish in a nondeterministic order.
            tally.disagreements.sort_by_key(|it| it.seed);
        }
        tallies
    }

    fn seed_of(&self, schema: &Schema, at: usize) -> u64 {
        let version = u64::from(schema.version.major) << 16 | u64::from(schema.version.minor);
        let mut random = Random::new(self.seed);
        let of_schema = random.number() ^ version;
        let mut random = Random::new(of_schema);
        random.number().wrapping_add(at as u64)
    }
}

impl Tally {
    fn add(&mut self, other: Self) {
        self.documents += other.documents;
        self.valid += other.valid;
        self.disagreements.extend(other.disagreements);
    }
}

fn compare_batch(
    seeds: Vec<u64>,
    source: &Source,
    schema: &'static Schema,
    schemas: &[&Schema],
) -> Tally {
    let made: Vec<_> = seeds
        .iter()
        .map(|seed| source.make(*seed, schema, schemas))
        .collect();
    let texts: Vec<String> = made.iter().map(|made| made.document.text()).collect();
    let libxml2 = verdict::libxml2(&texts, schema);
    let mut tally = Tally {
        documents: seeds.len(),
        valid: libxml2.iter().filter(|verdict| verdict.is_valid).count(),
        disagreements: Vec::new(),
    };
    for (((seed, made), text), libxml2) in seeds.into_iter().zip(made).zip(&texts).zip(libxml2) {
        let Verdict { is_valid, messages } = libxml2;
        assert!(
            is_valid || !made.is_as_generated,
            "the generator is wrong about {}\n{text}\n{messages}",
            schema.validate_with
        );
        let ours = verdict::ours(text, schema);
        let is_known = seed == SEED_OF_WIDER_ID && is_valid && text.contains("id=\"\u{feff}");
        if ours.is_valid != is_valid && !is_known {
            tally.disagreements.push(Disagreement {
                schema,
                seed,
                how: made.how,
                document: made.document,
                libxml2: is_valid,
                kind: disagreement_kind(if is_valid { &ours.messages } else { &messages }),
            });
        }
    }
    tally
}

fn disagreement_kind(messages: &str) -> String {
    let said = messages
        .split_once(" error : ")
        .map_or(messages, |(_, said)| said);
    let words: Vec<&str> = said.split_whitespace().take(3).collect();
    words.join(" ")
}

/// Formats the first disagreement of each kind, minimized.
pub(crate) fn report(disagreements: &[Disagreement]) -> String {
    let mut report = format!("{} disagreements; some of them:\n", disagreements.len());
    let mut kinds = BTreeSet::new();
    let first = disagreements.iter().filter(|it| kinds.insert(&it.kind));
    for disagreement in first.take(SHOWN) {
        let text = disagreement.minimize().text();
        let schema = disagreement.schema;
        let ours = verdict::ours(&text, schema);
        let libxml2 = verdict::libxml2(std::slice::from_ref(&text), schema).remove(0);
        let word = |verdict: &Verdict| if verdict.is_valid { "valid" } else { "invalid" };
        write!(
            report,
            "\n{} seed {}: {}\n{text}\nlibxml2: {} {}\nwe: {} {}\n",
            schema.validate_with,
            disagreement.seed,
            disagreement.how,
            word(&libxml2),
            libxml2.messages,
            word(&ours),
            ours.messages,
        )
        .unwrap();
    }
    report
}

impl Disagreement {
    /// Minimizes the document while both validators keep their results.
    fn minimize(&self) -> Document {
        let mut smallest = self.document.clone();
        loop {
            let parts = smallest.parts();
            let still = parts.chunks(BATCH).find_map(|some| {
                let texts: Vec<String> = some
                    .iter()
                    .map(|part| smallest.without(part).text())
                    .collect();
                let libxml2 = verdict::libxml2(&texts, self.schema);
                let stays = |at: &usize| {
                    libxml2[*at].is_valid == self.libxml2
                        && verdict::ours(&texts[*at], self.schema).is_valid != self.libxml2
                };
                (0..some.len())
                    .find(stays)
                    .map(|at| smallest.without(&some[at]))
            });
            match still {
                Some(smaller) => smallest = smaller,
                None => return smallest,
            }
        }
    }
}
