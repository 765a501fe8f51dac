//! The field `panic` of a reply: the type and the frames that tell one failure from another.

use serde_json::{json, Value};
use std::{any::Any, cell::Cell, fs, panic, sync::Once};

#[derive(Default)]
struct Frame {
    function: String,
    /// The return address. It is 0 for the place that the panic itself names.
    address: usize,
    /// Empty without debug information.
    file: String,
    line: usize,
}

thread_local! {
    /// The place of the last panic, as ` (node.rs:4)`, and its frames.
    static LAST_PANIC: Cell<(String, Vec<Frame>)> = Cell::default();
}

/// The stack is gone when a panic is caught, so a hook records it.
pub(crate) fn record_stacks() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let print = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            if let Some(place) = info.location() {
                let file = place.file().to_string();
                let line = place.line() as usize;
                let name = file.rsplit('/').next().unwrap_or_default().to_string();
                let text = format!(" ({name}:{line})");
                let mut frames = users_frames();
                // The optimiser can merge two panics into one call. Only their own places differ then.
                if !frames.iter().any(|frame| frame.line == line && frame.file.ends_with(&name)) {
                    frames.insert(0, Frame { function: name, address: 0, file, line });
                }
                LAST_PANIC.with(|last| last.set((text, frames)));
            }
            print(info);
        }));
    });
}

/// Describes the panic that was just caught.
pub(crate) fn describe(cause: &(dyn Any + Send)) -> Value {
    let formatted = cause.downcast_ref::<String>().map(String::as_str);
    let message = formatted.or_else(|| cause.downcast_ref().copied()).unwrap_or("a panic");
    let (place, frames) = LAST_PANIC.with(Cell::take);
    // The words serve as the type, because many different errors reach the same `unwrap`.
    let words = message.lines().next().unwrap_or_default();
    let words = words.split(|letter: char| letter != '_' && !letter.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty() && !word.contains(char::is_numeric));
    let frames = frames.iter().take(3).map(|frame| json!([frame.function, frame.statement()]));
    json!({
        "text": format!("{message}{place}"),
        "type": words.collect::<Vec<_>>().join(" "),
        "frames": frames.collect::<Value>(),
    })
}

/// The frames of the current step, innermost first. The standard library offers them only as text.
fn users_frames() -> Vec<Frame> {
    #[cfg(has_backtrace)]
    let stack = format!("{:#}", std::backtrace::Backtrace::force_capture());
    #[cfg(not(has_backtrace))]
    let stack = String::new();
    let mut frames: Vec<Frame> = Vec::new();
    for text in stack.lines().map(str::trim) {
        if let (Some(place), Some(frame)) = (text.strip_prefix("at "), frames.last_mut()) {
            let mut parts = place.split(':');
            frame.file = parts.next().unwrap_or_default().into();
            frame.line = parts.next().and_then(|line| line.parse().ok()).unwrap_or(0);
        } else if let Some((start, symbol)) = text.split_once(" - ") {
            let digits = start.rsplit("0x").next().unwrap_or_default();
            let address = usize::from_str_radix(digits, 16).unwrap_or(0);
            frames.push(Frame { function: without_hashes(symbol), address, ..Frame::default() });
        }
    }
    let step = frames.into_iter().take_while(|it| !it.function.starts_with("nocturne::serve::"));
    step.filter(Frame::is_users).collect()
}

/// A symbol can end in `::h` and a hash, and a crate's name can have a hash in brackets.
fn without_hashes(symbol: &str) -> String {
    let is_hash = |text: &str| text.len() > 8 && text.bytes().all(|it| it.is_ascii_hexdigit());
    let symbol = symbol.rsplit_once("::h").filter(|it| is_hash(it.1)).map_or(symbol, |it| it.0);
    let mut parts = symbol.split('[');
    let mut name = parts.next().unwrap_or_default().to_string();
    for part in parts {
        match part.split_once(']') {
            Some((hash, rest)) if is_hash(hash) => name += rest,
            _ => name += &format!("[{part}"),
        }
    }
    name
}

impl Frame {
    fn is_users(&self) -> bool {
        // In `<T as Trait>::method`, either of the two can be the user's.
        let is_users_path = |path: &str| {
            let name = path.trim_start_matches(['<', '&']).split_once("::").map(|it| it.0);
            name.map_or(false, |it| {
                !it.contains(['<', '>'])
                    && !["core", "std", "alloc", "__rustc", "nocturne"].contains(&it)
            })
        };
        !self.file.starts_with("/rustc/") && self.function.splitn(2, " as ").any(is_users_path)
    }

    /// The text if the source is there. Otherwise a number, which more edits change.
    fn statement(&self) -> String {
        extern "C" {
            fn _Unwind_FindEnclosingFunction(address: usize) -> usize;
        }
        if self.line == 0 {
            // SAFETY: the call only looks the address up in the program's tables.
            let start = unsafe { _Unwind_FindEnclosingFunction(self.address) };
            return format!("byte {}", self.address.wrapping_sub(start));
        }
        let source = fs::read_to_string(&self.file).unwrap_or_default();
        let lines: Vec<_> = source.lines().take(self.line).map(without_comment).collect();
        let statement = match lines.get(self.line - 1) {
            Some(statement) => *statement,
            None => return format!("line {}", self.line),
        };
        let short_name = self.function.rsplit("::").find(|part| !part.starts_with(['{', '<']));
        let header = format!("fn {}", short_name.unwrap_or_default());
        let start = lines.iter().rposition(|line| line.contains(&header)).unwrap_or(0);
        match lines[start..].iter().filter(|line| **line == statement).count() {
            1 => statement.into(),
            count => format!("{statement} #{count}"),
        }
    }
}

fn without_comment(line: &str) -> &str {
    let is_outside_string = |at: &usize| line[..*at].matches('"').count() % 2 == 0;
    let comment = line.match_indices("//").map(|it| it.0).find(is_outside_string);
    line[..comment.unwrap_or(line.len())].trim()
}
