//! The file system that Nocturne keeps for each node.

use crate::wire::{decode, fail};
use crate::Context;
use serde::{de::DeserializeOwned, Deserialize, Serialize};
use serde_json::{json, Value};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom, Write};

/// The most bytes of one read or write on the wire.
const MAX_CHUNK: usize = 1 << 20;

/// An open file or folder. A node can keep it between steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Descriptor(u64);

/// A [`Descriptor`] during one step. Dropping it does not close it.
pub struct File<'a> {
    pub descriptor: Descriptor,
    ctx: &'a mut Context,
}

/// A flag of [`Context::open`], as in POSIX.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Open {
    Read,
    Write,
    Create,
    Exclusive,
    Truncate,
    Append,
    Sync,
    Folder,
}

/// The result of [`Context::stat`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub struct FileStatus {
    pub inode: u64,
    pub size: u64,
    pub links: u64,
    pub folder: bool,
}

/// Files. The system must set `files`. The text of an error is the name of its `errno`.
impl Context {
    /// Opens a file or a folder.
    pub fn open(&mut self, path: &str, flags: &[Open]) -> io::Result<File<'_>> {
        let descriptor = self.call(json!(["open", path, flags]))?;
        Ok(self.file(descriptor))
    }

    /// Returns a file that is already open.
    pub fn file(&mut self, descriptor: Descriptor) -> File<'_> {
        File { descriptor, ctx: self }
    }

    /// Returns the kind and the size of a file or a folder.
    pub fn stat(&mut self, path: &str) -> io::Result<FileStatus> {
        self.call(json!(["stat", path]))
    }

    /// Returns a folder's names, in an order that the seed decides.
    pub fn read_dir(&mut self, path: &str) -> io::Result<Vec<String>> {
        self.call(json!(["listdir", path]))
    }

    /// Makes a folder.
    pub fn create_dir(&mut self, path: &str) -> io::Result<()> {
        self.call(json!(["mkdir", path]))
    }

    /// Removes an empty folder.
    pub fn remove_dir(&mut self, path: &str) -> io::Result<()> {
        self.call(json!(["rmdir", path]))
    }

    /// Removes a file's name.
    pub fn remove_file(&mut self, path: &str) -> io::Result<()> {
        self.call(json!(["unlink", path]))
    }

    /// Replaces a name atomically. To make that durable, open the folder and sync it.
    pub fn rename(&mut self, old: &str, new: &str) -> io::Result<()> {
        self.call(json!(["rename", old, new]))
    }

    fn call<T: DeserializeOwned>(&mut self, call: Value) -> io::Result<T> {
        let after = self.step.effects.len();
        let answer = self.wire.ask(&json!({"seq": self.step.seq, "file": call, "after": after}));
        self.step.ticket += decode::<u64>(&answer["tickets"]);
        match answer["error"].as_str() {
            Some(errno) => Err(io::Error::new(error_kind(errno), errno)),
            None => Ok(decode(&answer["result"])),
        }
    }
}

fn error_kind(errno: &str) -> ErrorKind {
    match errno {
        "ENOENT" => ErrorKind::NotFound,
        "EEXIST" => ErrorKind::AlreadyExists,
        "EINVAL" => ErrorKind::InvalidInput,
        "EPERM" => ErrorKind::PermissionDenied,
        "EAGAIN" => ErrorKind::WouldBlock,
        // Older releases of Rust have no name for this kind.
        "ENOSPC" => io::Error::from_raw_os_error(28).kind(),
        _ => ErrorKind::Other,
    }
}

impl File<'_> {
    /// Sets the file's length.
    pub fn set_len(&mut self, size: u64) -> io::Result<()> {
        self.ctx.call(json!(["ftruncate", self.descriptor, size]))
    }

    /// Makes a file's content or a folder's names durable.
    pub fn sync_all(&mut self) -> io::Result<()> {
        self.ctx.call(json!(["fsync", self.descriptor]))
    }

    /// Frees the descriptor. It does not sync.
    pub fn close(self) -> io::Result<()> {
        self.ctx.call(json!(["close", self.descriptor]))
    }
}

impl Read for File<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = buffer.len().min(MAX_CHUNK);
        let hex: String = self.ctx.call(json!(["read", self.descriptor, count]))?;
        for (byte, at) in buffer.iter_mut().zip((0..hex.len()).step_by(2)) {
            *byte = u8::from_str_radix(&hex[at..at + 2], 16).unwrap_or_else(|error| fail(error));
        }
        Ok(hex.len() / 2)
    }
}

impl Write for File<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let digits = bytes.iter().take(MAX_CHUNK).flat_map(|byte| [byte >> 4, byte & 15]);
        let hex: String = digits.filter_map(|digit| char::from_digit(digit.into(), 16)).collect();
        // A full disk takes only a part.
        let count: Option<usize> = self.ctx.call(json!(["write", self.descriptor, hex]))?;
        Ok(count.unwrap_or(hex.len() / 2))
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Seek for File<'_> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.ctx.call(match to {
            SeekFrom::Start(distance) => json!(["lseek", self.descriptor, distance, "start"]),
            SeekFrom::Current(distance) => json!(["lseek", self.descriptor, distance, "current"]),
            SeekFrom::End(distance) => json!(["lseek", self.descriptor, distance, "end"]),
        })
    }
}
