//! Requests to the admin listeners of the cluster. One node is used until it fails.

use std::time::{Duration, Instant};

use api_types::problem::Code;
use api_types::record::{Bucket, ChangesView, CopyView, Page, PeopleView, StartView};
use ops::admin_client::{AdminClient, AdminError};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::Error;
use crate::backoff::Backoff;

/// How long a request for changes is repeated at most, so that the personal data does not wait for it.
const CHANGES_TIMEOUT: Duration = Duration::from_secs(30);

pub struct Nodes {
    /// The first one is in use.
    addresses: Vec<String>,
    client: Option<AdminClient>,
    /// How long a request is repeated; `None`: until it succeeds.
    timeout: Option<Duration>,
}

#[derive(Default, Deserialize)]
struct Refusal {
    error: String,
    detail: String,
}

impl Nodes {
    pub fn new(addresses: Vec<String>, timeout: Option<Duration>) -> Result<Self, Error> {
        let has_port = |address: &&String| {
            let port = address.rsplit_once(':').map(|(_, port)| port);
            port.is_some_and(|port| port.parse::<u16>().is_ok())
        };
        if addresses.is_empty() || addresses.iter().filter(has_port).count() < addresses.len() {
            return Err(Error::Invalid("--admin: expected HOST:PORT,HOST:PORT,...".to_owned()));
        }
        Ok(Self {
            addresses,
            client: None,
            timeout,
        })
    }

    pub async fn start(&mut self) -> Result<StartView, Error> {
        self.get("/admin/record").await
    }

    pub async fn copy(&mut self, cursor: &str, position: &str) -> Result<CopyView, Error> {
        let path = path("copy", cursor);
        self.get(&format!("{path}&position={position}")).await
    }

    pub async fn changes(&mut self, cursor: &str) -> Result<ChangesView, Error> {
        let timeout = self.timeout.unwrap_or(CHANGES_TIMEOUT);
        self.get_within(&path("changes", cursor), Some(timeout)).await
    }

    pub async fn sections(&mut self, cursor: &str, event: &str, numbers: &[u16]) -> Result<Page, Error> {
        let (path, numbers) = (path("sections", cursor), list(numbers));
        self.get(&format!("{path}&event={event}&numbers={numbers}")).await
    }

    pub async fn buckets(&mut self, cursor: &str) -> Result<Vec<Bucket>, Error> {
        self.get(&path("people", cursor)).await
    }

    pub async fn people(&mut self, cursor: &str, buckets: &[u16]) -> Result<PeopleView, Error> {
        let (path, numbers) = (path("people/rows", cursor), list(buckets));
        self.get(&format!("{path}&numbers={numbers}")).await
    }

    async fn get<T: DeserializeOwned>(&mut self, path: &str) -> Result<T, Error> {
        self.get_within(path, self.timeout).await
    }

    async fn get_within<T: DeserializeOwned>(&mut self, path: &str, timeout: Option<Duration>) -> Result<T, Error> {
        let (started, mut backoff, mut failures) = (Instant::now(), Backoff::default(), 0);
        loop {
            let error = match self.ask(path).await {
                Ok(view) => {
                    backoff.reset();
                    return Ok(view);
                }
                Err(error) if error.is_temporary() => error,
                Err(error) => return Err(error),
            };
            self.client = None;
            self.addresses.rotate_left(1);
            failures += 1;
            if failures % self.addresses.len() > 0 {
                tracing::debug!(%error, "trying the next node");
            } else if timeout.is_some_and(|timeout| started.elapsed() > timeout) {
                return Err(error);
            } else {
                backoff.wait(&error).await;
            }
        }
    }

    async fn ask<T: DeserializeOwned>(&mut self, path: &str) -> Result<T, Error> {
        // The name is resolved again after each failure.
        let client = match self.client.take() {
            Some(client) => client,
            None => AdminClient::new(&self.addresses[0])?,
        };
        let client = self.client.insert(client);
        let (status, body) = client.get_bytes(path).await?;
        if status == 200 {
            let view = serde_json::from_slice(&body);
            return Ok(view.map_err(|error| client.unexpected(error.to_string()))?);
        }
        let Refusal { error, detail } = serde_json::from_slice(&body).unwrap_or_default();
        let (node, reason) = (client.name().to_owned(), format!("{detail} ({error})"));
        let is = |code: Code| code.error == error;
        Err(match status {
            _ if is(Code::CURSOR_FOREIGN) => Error::OtherCluster { node },
            _ if is(Code::FEED_REWOUND) => Error::CopyNeeded("the cluster was restored".to_owned()),
            _ if is(Code::FEED_GONE) => Error::CopyNeeded("the feed no longer reaches back to the cursor".to_owned()),
            _ if is(Code::CURSOR_INVALID) => Error::CopyNeeded("the cursor is not a position in the feed".to_owned()),
            401 | 403 => Error::Unauthorized { node, reason },
            404 => {
                let answer = "404: it is not an admin listener";
                client.unexpected(answer.to_owned()).into()
            }
            _ if error.is_empty() => client.unexpected(status.to_string()).into(),
            _ => AdminError::Refused { node, reason }.into(),
        })
    }
}

/// The cursor comes from the database, where it can be edited.
fn path(route: &str, cursor: &str) -> String {
    let cursor = percent_encoding::utf8_percent_encode(cursor, percent_encoding::NON_ALPHANUMERIC);
    format!("/admin/record/{route}?cursor={cursor}")
}

fn list(numbers: &[u16]) -> String {
    let numbers: Vec<String> = numbers.iter().map(u16::to_string).collect();
    numbers.join(",")
}
