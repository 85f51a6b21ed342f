//! One connection with one request at a time. It is opened by the first request, and again after it has broken.

use std::io::Write as _;
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::time::timeout;

use super::response::{Framing, Head, parse_head, unchunk};
use super::target::{Stream, Target};
use super::{Error, FORM, Reply, Request};

/// Maximum size of an answer, unless the caller has set another one.
const ANSWER_BYTES_MAX: usize = 512 * 1024 * 1024;
/// Firewalls in front of public services refuse requests without it.
const USER_AGENT: &str = concat!("User-Agent: usher/", env!("CARGO_PKG_VERSION"), "\r\n");
/// A buffer that has grown beyond this for one large answer is freed.
const BUFFER_KEPT_BYTES: usize = 256 * 1024;

/// A connection to one server.
#[derive(Debug)]
pub struct Connection {
    target: Target,
    /// The target as text, which is formatted only once.
    host: String,
    answer_bytes_max: usize,
    /// `None` during a request, so that a call which is dropped cannot leave a half-read answer behind.
    stream: Option<Stream>,
    output: Vec<u8>,
    input: Vec<u8>,
    unchunked: Vec<u8>,
}

impl Connection {
    /// Connects when the first request is sent.
    pub fn new(target: impl Into<Target>) -> Self {
        let target: Target = target.into();
        Self {
            host: target.to_string(),
            target,
            answer_bytes_max: ANSWER_BYTES_MAX,
            stream: None,
            output: Vec::new(),
            input: Vec::new(),
            unchunked: Vec::new(),
        }
    }

    /// Limits the size of an answer, head included. A larger one is [`Error::TooLarge`].
    #[must_use]
    pub fn with_answer_bytes_max(self, answer_bytes_max: usize) -> Self {
        Self {
            answer_bytes_max,
            ..self
        }
    }

    /// Sends a request and waits for the whole answer, at most `deadline`.
    pub async fn call(&mut self, request: &Request<'_>, deadline: Duration) -> Result<Reply<'_>, Error> {
        self.render(request);
        let head = timeout(deadline, self.exchange())
            .await
            .map_err(|_| Error::Deadline)??;
        let (head_bytes, rest) = self.input.split_at(head.bytes);
        let body = match head.framing {
            Framing::Length(length) => &rest[..length],
            Framing::Chunked => &self.unchunked[..],
            Framing::ToTheEnd => rest,
        };
        Ok(Reply {
            status: head.status,
            retry_after: head.retry_after,
            head: head_bytes,
            body,
        })
    }

    /// Closes the connection. The next call opens a new one.
    pub fn close(&mut self) {
        self.stream = None;
    }

    fn render(&mut self, request: &Request<'_>) {
        let Request {
            method,
            path,
            headers,
            body,
        } = request;
        let out = &mut self.output;
        out.clear();
        write!(
            out,
            "{method} {path} HTTP/1.1\r\nHost: {}\r\n{USER_AGENT}{headers}",
            self.host
        )
        .expect("writing to memory cannot fail");
        if !body.is_empty() || *method == "POST" {
            if !headers.starts_with(FORM) {
                out.extend_from_slice(b"Content-Type: application/json\r\n");
            }
            write!(out, "Content-Length: {}\r\n", body.len()).expect("writing to memory cannot fail");
        }
        out.extend_from_slice(b"\r\n");
        out.extend_from_slice(body);
    }

    async fn exchange(&mut self) -> Result<Head, Error> {
        let mut stream = match self.stream.take() {
            Some(stream) => stream,
            None => self.connect().await?,
        };
        let broken = |source| Error::Broken { source };
        stream.write_all(&self.output).await.map_err(broken)?;
        if self.input.capacity() > BUFFER_KEPT_BYTES {
            self.input = Vec::new();
        }
        self.input.clear();
        self.read_more(&mut stream).await?;
        let head = loop {
            match parse_head(&self.input)? {
                // An interim (1xx) answer. The final one follows and may be in the buffer already.
                Some(head) if head.status < 200 => drop(self.input.drain(..head.bytes)),
                Some(head) => break head,
                None => self.read_more(&mut stream).await?,
            }
        };
        self.read_body(&mut stream, &head).await?;
        if head.keep_alive {
            self.stream = Some(stream);
        }
        Ok(head)
    }

    async fn read_body(&mut self, stream: &mut Stream, head: &Head) -> Result<(), Error> {
        match head.framing {
            Framing::Length(length) => {
                if length > self.answer_bytes_max.saturating_sub(head.bytes) {
                    return Err(self.too_large());
                }
                while self.input.len() < head.bytes + length {
                    self.read_more(stream).await?;
                }
            }
            Framing::Chunked => {
                while unchunk(&self.input[head.bytes..], &mut self.unchunked)?.is_none() {
                    self.read_more(stream).await?;
                }
            }
            Framing::ToTheEnd => loop {
                match self.read_more(stream).await {
                    Ok(()) => {}
                    Err(Error::Closed) => break,
                    Err(error) => return Err(error),
                }
            },
        }
        Ok(())
    }

    async fn read_more(&mut self, stream: &mut Stream) -> Result<(), Error> {
        self.input.reserve(2048);
        match stream.read_buf(&mut self.input).await {
            Ok(0) => Err(Error::Closed),
            Ok(_) if self.input.len() > self.answer_bytes_max => Err(self.too_large()),
            Ok(_) => Ok(()),
            Err(source) => Err(Error::Broken { source }),
        }
    }

    fn too_large(&self) -> Error {
        Error::TooLarge {
            max: self.answer_bytes_max,
        }
    }

    async fn connect(&self) -> Result<Stream, Error> {
        let connected = self.target.connect().await;
        connected.map_err(|source| Error::Connect {
            address: self.host.clone(),
            source,
        })
    }
}
