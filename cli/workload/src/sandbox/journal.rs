//! The provider's ledger on disk: one JSON line for each answered idempotency key, with the payment in its
//! state at that time.
//!
//! Lines are written but not synced, because the file has to survive a crash of the process and not of the
//! machine. An incomplete last line belongs to a call that was not answered, and is truncated.

use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use payments::model::Payment;
use serde::{Deserialize, Serialize};

use super::Error;
use super::payments::{KeyRecord, Payments};

#[derive(Serialize, Deserialize)]
struct Line {
    key: String,
    record: KeyRecord,
    payment: Option<Payment>,
}

pub(super) struct Journal {
    file: File,
    path: PathBuf,
}

impl Journal {
    /// Opens or creates a ledger, and restores its payments.
    pub(super) fn open(path: &Path) -> Result<(Self, Payments), Error> {
        let failed = |source| Error::Ledger {
            path: path.to_owned(),
            source,
        };
        let text = match std::fs::read_to_string(path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => String::new(),
            read => read.map_err(failed)?,
        };
        let mut payments = Payments::default();
        let mut valid_bytes = 0;
        for (index, line) in text.split_inclusive('\n').enumerate() {
            match serde_json::from_str::<Line>(line) {
                Ok(line) => payments.restore(line.key, line.record, line.payment),
                Err(_) if !line.ends_with('\n') => break,
                Err(_) => {
                    return Err(Error::Damaged {
                        path: path.to_owned(),
                        line: index + 1,
                    });
                }
            }
            valid_bytes += line.len();
        }
        let open = OpenOptions::new().create(true).append(true).open(path);
        let file = open.map_err(failed)?;
        // The last line may be complete except for its line feed, which is added here.
        file.set_len(valid_bytes as u64).map_err(failed)?;
        let mut journal = Self {
            file,
            path: path.to_owned(),
        };
        if !text[..valid_bytes].is_empty() && !text[..valid_bytes].ends_with('\n') {
            journal.file.write_all(b"\n").map_err(failed)?;
        }
        Ok((journal, payments))
    }

    /// Writes the answer of a key. This must succeed before the answer is sent.
    pub(super) fn append(&mut self, payments: &Payments, key: &str) -> Result<(), Error> {
        let Some(record) = payments.key(key) else {
            return Ok(());
        };
        let line = Line {
            key: key.to_owned(),
            record: record.clone(),
            payment: record.payment.as_ref().and_then(|id| payments.payment(id)).cloned(),
        };
        let failed = |source| Error::Ledger {
            path: self.path.clone(),
            source,
        };
        let mut line = serde_json::to_vec(&line).map_err(|error| failed(error.into()))?;
        line.push(b'\n');
        self.file.write_all(&line).map_err(failed)
    }
}
