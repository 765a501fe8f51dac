//! The lines between Nocturne and this process.

use serde::{de::DeserializeOwned, Serialize};
use serde_json::Value;
use std::io::{self, BufRead, Write};
use std::time::Duration;

pub struct Wire {
    pub input: Box<dyn BufRead>,
    pub output: Box<dyn Write>,
}

impl Wire {
    /// Returns the next line, or `None` at the end of the input.
    pub fn read(&mut self) -> io::Result<Option<String>> {
        self.input.as_mut().lines().next().transpose()
    }

    pub fn write(&mut self, value: &Value) -> io::Result<()> {
        io::stdout().flush()?; // An unfinished line of `print!` belongs to this step.
        let mut line = serde_json::to_vec(value)?;
        line.push(b'\n');
        self.output.write_all(&line)?;
        self.output.flush()
    }

    pub fn ask(&mut self, question: &Value) -> Value {
        match self.write(question).and_then(|()| self.read()) {
            Ok(Some(line)) => parse(&line),
            Ok(None) => fail("the input has ended during a choice or a file call"),
            Err(error) => fail(error),
        }
    }
}

/// The payload of a panic that ends the process, because the fault is not that of a node's step.
pub struct Failure(pub String);

pub fn fail(reason: impl ToString) -> ! {
    std::panic::resume_unwind(Box::new(Failure(reason.to_string())))
}

pub fn parse<T: DeserializeOwned>(line: &str) -> T {
    serde_json::from_str(line).unwrap_or_else(|error| fail(format!("cannot read {line}: {error}")))
}

pub fn decode<T: DeserializeOwned>(value: &Value) -> T {
    T::deserialize(value).unwrap_or_else(|error| fail(format!("cannot read {value}: {error}")))
}

#[track_caller]
pub fn encode(value: impl Serialize) -> Value {
    serde_json::to_value(value).expect("the value has no JSON form")
}

pub fn micros(time: Duration) -> u64 {
    time.as_micros().try_into().unwrap_or(u64::MAX)
}

/// SipHash-2-4, in 16 hexadecimal digits.
#[allow(deprecated)] // Its successor may change with the compiler, and saved runs hold signatures.
pub fn digest(bytes: &[u8]) -> String {
    use std::hash::{Hasher, SipHasher};
    let mut hasher = SipHasher::new();
    hasher.write(bytes);
    format!("{:016x}", hasher.finish())
}
