//! The log of a simulated run. It is a crate of its own, so that its generic formatting code can be optimized while the
//! simulator is not.

use std::io::{BufWriter, Stdout, Write};
use std::sync::Mutex;

use tracing_subscriber::fmt::MakeWriter;

/// The log of a run. It has millions of lines, and is written in blocks; the last one when this is dropped, also by a
/// panic.
pub struct Log(&'static Mutex<BufWriter<Stdout>>);

impl Log {
    /// Logs what `RUST_LOG` selects to the standard output.
    pub fn begin() -> Self {
        let blocks = BufWriter::with_capacity(1 << 15, std::io::stdout());
        let blocks: &Mutex<_> = Box::leak(Box::new(Mutex::new(blocks)));
        tracing_subscriber::fmt()
            .with_env_filter(tracing_subscriber::EnvFilter::from_default_env())
            .without_time()
            .with_ansi(false)
            .with_writer(move || blocks.make_writer())
            .init();
        Self(blocks)
    }
}

impl Drop for Log {
    fn drop(&mut self) {
        if let Err(error) = self.0.make_writer().flush() {
            eprintln!("the end of the log is lost: {error}");
        }
    }
}
