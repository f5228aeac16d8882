//! cib-lint for a browser, as WebAssembly. Bytes go in and out: the page finds functions and memory, and nothing else.
//!
//! For each file it writes the name and the bytes to where [`room`] says, and calls [`add`]. Then it calls [`check`], and reads
//! the [`answer`]; and then [`drill`], which takes longer, and reads another one.

#![expect(
    unsafe_code,
    reason = "the page finds functions by their names, and an attribute for that is unsafe"
)]

mod answer;

use std::sync::{Mutex, MutexGuard, PoisonError};

use cib_model::SourceFile;
use cib_model::value::DateTime;

/// What the page writes, and what it reads.
static ROOM: Mutex<Vec<u8>> = Mutex::new(Vec::new());
static ANSWER: Mutex<Vec<u8>> = Mutex::new(Vec::new());
/// The files of the cluster, with their names.
static FILES: Mutex<Vec<(String, Vec<u8>)>> = Mutex::new(Vec::new());
/// Those that were checked.
static SOURCES: Mutex<Vec<SourceFile>> = Mutex::new(Vec::new());

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Where the page may write so many bytes.
#[unsafe(no_mangle)]
pub extern "C" fn room(length: usize) -> *mut u8 {
    let mut room = locked(&ROOM);
    *room = vec![0; length];
    room.as_mut_ptr()
}

/// Adds a file: so many of the bytes in the room are its name, and the rest is in it.
#[unsafe(no_mangle)]
pub extern "C" fn add(length_of_name: usize) {
    let mut name = std::mem::take(&mut *locked(&ROOM));
    let bytes = name.split_off(length_of_name.min(name.len()));
    let name = String::from_utf8_lossy(&name).into_owned();
    locked(&FILES).push((name, bytes));
}

/// Checks the files that were added. `now` is in seconds since 1970. The answer has so many bytes.
#[unsafe(no_mangle)]
pub extern "C" fn check(now: f64) -> usize {
    let files = std::mem::take(&mut *locked(&FILES));
    #[expect(clippy::cast_possible_truncation, reason = "it is a time of today")]
    let now = DateTime::from_epoch_seconds(now as i64);
    let (sources, answer) = answer::about(files, now);
    *locked(&SOURCES) = sources;
    keep(answer)
}

/// Works out what happens when something fails, for the files that were checked. The answer has so many bytes.
#[unsafe(no_mangle)]
pub extern "C" fn drill() -> usize {
    keep(answer::drills(&locked(&SOURCES)))
}

fn keep(answer: Vec<u8>) -> usize {
    let length = answer.len();
    *locked(&ANSWER) = answer;
    length
}

/// Where the answer is.
#[unsafe(no_mangle)]
pub extern "C" fn answer() -> *const u8 {
    locked(&ANSWER).as_ptr()
}
