//! The scans on disk, one line of JSON each. A line is durable before its phone gets an answer.

use std::fs::{File, OpenOptions};
use std::io::{self, BufRead, BufReader, Seek, SeekFrom, Write};
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::{Error, ScanRequest};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Line {
    pub door: String,
    pub scan: ScanRequest,
}

pub struct Journal {
    file: File,
    /// Length of the complete lines.
    end: u64,
}

impl Journal {
    /// Opens the journal and returns its lines. A last line without its end was not answered, and is removed.
    pub fn open(directory: &Path) -> Result<(Self, Vec<Line>), Error> {
        let path = directory.join("scans.jsonl");
        let fails = |source| Error::File {
            path: path.clone(),
            source,
        };
        let mut options = OpenOptions::new();
        let file = options.create(true).read(true).append(true).open(&path);
        let mut file = file.map_err(fails)?;
        let (mut lines, mut end) = (Vec::new(), 0);
        let mut reader = BufReader::new(&mut file);
        loop {
            let mut line = String::new();
            let length = reader.read_line(&mut line).map_err(fails)?;
            if !line.ends_with('\n') {
                break;
            }
            let read = serde_json::from_str(&line).map_err(|error| Error::Damaged {
                path: path.clone(),
                what: format!("line {}: {error}", lines.len() + 1),
            })?;
            lines.push(read);
            end += length as u64;
        }
        file.set_len(end).map_err(fails)?;
        file.seek(SeekFrom::End(0)).map_err(fails)?;
        File::open(directory)
            .and_then(|folder| folder.sync_all())
            .map_err(fails)?;
        Ok((Self { file, end }, lines))
    }

    /// Adds lines and waits for the disk.
    ///
    /// # Errors
    /// The lines may be missing, and have to be added again.
    pub fn add(&mut self, lines: &[Line]) -> io::Result<()> {
        let mut text = Vec::new();
        for line in lines {
            serde_json::to_writer(&mut text, line)?;
            text.push(b'\n');
        }
        // Removes what an earlier attempt has left.
        self.file.set_len(self.end)?;
        self.file.write_all(&text)?;
        self.file.sync_data()?;
        self.end += text.len() as u64;
        Ok(())
    }
}
