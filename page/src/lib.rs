//! cib-lint as a WebAssembly module for the web page. Its interface is only exported functions and bytes in linear
//! memory.
//!
//! For each file, the page writes the name and content to the buffer from [`room`], and calls [`add`]. It then calls
//! [`kinds`], [`compare`] or [`check`], and reads the [`answer`]. After a check, it calls the slower [`drill`], and reads a
//! second answer.

#![expect(
    unsafe_code,
    reason = "the page finds functions by their names, and an attribute for that is unsafe"
)]

mod answer;

use std::sync::{Mutex, MutexGuard, PoisonError};

use answer::Checked;
use cib_model::value::DateTime;

/// The input buffer, which the page writes to. It reads the response from `ANSWER`.
static ROOM: Mutex<Vec<u8>> = Mutex::new(Vec::new());
static ANSWER: Mutex<Vec<u8>> = Mutex::new(Vec::new());
/// The name and content of each file that was added.
static FILES: Mutex<Vec<(String, Vec<u8>)>> = Mutex::new(Vec::new());
/// The result of the last check, kept for the failure simulation.
static CHECKED: Mutex<Option<Checked>> = Mutex::new(None);

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Allocates an input buffer of `length` bytes, and returns its address.
#[unsafe(no_mangle)]
pub extern "C" fn room(length: usize) -> *mut u8 {
    let mut room = locked(&ROOM);
    *room = vec![0; length];
    room.as_mut_ptr()
}

/// Adds the file in the input buffer. The first `length_of_name` bytes are its name, and the rest is its content.
#[unsafe(no_mangle)]
pub extern "C" fn add(length_of_name: usize) {
    let mut name = std::mem::take(&mut *locked(&ROOM));
    let bytes = name.split_off(length_of_name.min(name.len()));
    let name = String::from_utf8_lossy(&name).into_owned();
    locked(&FILES).push((name, bytes));
}

/// Lints the added files, and returns the length of the JSON response. `now` is in seconds since the Unix epoch.
#[unsafe(no_mangle)]
pub extern "C" fn check(now: f64) -> usize {
    let files = std::mem::take(&mut *locked(&FILES));
    #[expect(clippy::cast_possible_truncation, reason = "it is a time of today")]
    let now = DateTime::from_epoch_seconds(now as i64);
    keep(locked(&CHECKED).insert(Checked::new(files, now)).answer())
}

/// Compares the first `old_count` added files with the others, and returns the length of the JSON response.
#[unsafe(no_mangle)]
pub extern "C" fn compare(old_count: usize, now: f64) -> usize {
    let mut old = std::mem::take(&mut *locked(&FILES));
    let new = old.split_off(old_count.min(old.len()));
    #[expect(clippy::cast_possible_truncation, reason = "it is a time of today")]
    let now = DateTime::from_epoch_seconds(now as i64);
    keep(answer::compare(old, new, now))
}

/// Adds the simulated failures to the last check, and returns the length of the JSON response.
#[unsafe(no_mangle)]
pub extern "C" fn drill() -> usize {
    let Some(mut checked) = locked(&CHECKED).take() else {
        return 0;
    };
    checked.add_drills();
    keep(checked.answer())
}

/// Detects the kinds of the added files, and returns the length of the JSON response.
#[unsafe(no_mangle)]
pub extern "C" fn kinds() -> usize {
    keep(answer::kinds(std::mem::take(&mut *locked(&FILES))))
}

fn keep(answer: Vec<u8>) -> usize {
    let length = answer.len();
    *locked(&ANSWER) = answer;
    length
}

/// Returns the address of the last JSON response.
#[unsafe(no_mangle)]
pub extern "C" fn answer() -> *const u8 {
    locked(&ANSWER).as_ptr()
}
