//! Fetches the information about one node.

use serde_json::Value;

use ops::admin_client::{AdminClient, AdminError};
use server::admin::debug::{FactsView, redact_credentials};
use server::admin::{AuditLogView, MembersView, StatusView};

/// Number of audit log records in a bundle, the newest ones.
const AUDIT_RECORDS_MAX: u64 = 500;

/// Files with the unchanged response to a request: name, path of the request, description.
const RESPONSES: [(&str, &str, &str); 5] = [
    (
        "members.json",
        "/admin/members",
        "members, votes, and the progress of changes",
    ),
    (
        "version.json",
        "/admin/version",
        "releases of all nodes, version of the cluster",
    ),
    ("digests.json", "/admin/digests", "digests of the replicas' states"),
    ("metrics.txt", "/metrics", "all metrics"),
    (
        "log.txt",
        "/admin/debug/log",
        "last lines of the log, from level INFO on",
    ),
];

/// All other files: name and description.
const OTHER_FILES: [(&str, &str); 5] = [
    ("status.json", "replicas, free disk space, clocks and warnings"),
    ("audit-log.json", "last changes by operators and organizers"),
    ("settings.toml", "settings without secrets"),
    ("process.json", "uptime, threads, memory, open files, and the machine"),
    ("files.txt", "names and sizes of the files in the data directory"),
];

pub struct CollectedNode {
    /// The requested address.
    pub address: String,
    /// `None`: the node did not answer.
    pub id: Option<u64>,
    /// Names and contents.
    pub files: Vec<(String, Vec<u8>)>,
    /// Names of missing files, with the reason.
    pub missing: Vec<String>,
    /// Ids of all members of the cluster, as this node knows them.
    pub members: Vec<u64>,
}

/// Every file that a bundle can have for a node, with its description.
pub(super) fn file_descriptions() -> impl Iterator<Item = (&'static str, &'static str)> {
    let responses = RESPONSES.iter().map(|(file, _, description)| (*file, *description));
    OTHER_FILES.into_iter().chain(responses)
}

pub(super) async fn collect(client: &AdminClient) -> CollectedNode {
    let mut node = CollectedNode {
        address: client.name().to_owned(),
        id: None,
        files: Vec::new(),
        missing: Vec::new(),
        members: Vec::new(),
    };
    let status: StatusView = match client.get_json("/admin/status").await {
        Ok(status) => status,
        Err(error) => {
            node.missing.push(format!("everything: {error}"));
            return node;
        }
    };
    node.id = Some(status.node_id);
    node.add_json("status.json", &status);
    for (file, path, _) in RESPONSES {
        match get(client, path).await {
            Ok(body) => node.add(file, &formatted(file, body)),
            Err(error) => node.missing.push(format!("{file}: {error}")),
        }
    }
    let members: Result<MembersView, _> = client.get_json("/admin/members").await;
    if let Ok(members) = members {
        node.members = members.nodes.iter().map(|node| node.id).collect();
    }
    match last_audit_records(client).await {
        Ok(records) => node.add_json("audit-log.json", &records),
        Err(error) => node.missing.push(format!("audit-log.json: {error}")),
    }
    let facts: Result<FactsView, _> = client.get_json("/admin/debug/facts").await;
    match facts {
        Ok(facts) => node.add_facts(&facts),
        Err(error) => {
            let files = "settings.toml, process.json, files.txt";
            node.missing.push(format!("{files}: {error}"));
        }
    }
    node
}

impl CollectedNode {
    /// Adds a file without credentials. Log and audit log can contain some, where a client sent its key as a
    /// request id.
    fn add(&mut self, file: &str, bytes: &[u8]) {
        let text = redact_credentials(&String::from_utf8_lossy(bytes));
        self.files.push((file.to_owned(), text.into_bytes()));
    }

    fn add_json(&mut self, file: &str, view: &impl serde::Serialize) {
        let text = serde_json::to_vec_pretty(view).expect("plain data under plain keys");
        self.add(file, &text);
    }

    fn add_facts(&mut self, facts: &FactsView) {
        self.add_json("process.json", &facts.process);
        self.add("settings.toml", facts.settings.as_bytes());
        let listed = &facts.files;
        let mut text = format!("{:>14}  total\n", listed.bytes);
        for file in &listed.files {
            text.push_str(&format!("{:>14}  {}\n", file.bytes, file.path));
        }
        if listed.more > 0 {
            text.push_str(&format!("and {} more\n", listed.more));
        }
        for problem in &listed.problems {
            text.push_str(&format!("cannot be read: {problem}\n"));
        }
        self.add("files.txt", text.as_bytes());
    }
}

async fn get(client: &AdminClient, path: &str) -> Result<Vec<u8>, AdminError> {
    let (status, body) = client.get_bytes(path).await?;
    match status {
        200 => Ok(body),
        status => {
            let answer = format!("{status} {}", String::from_utf8_lossy(&body));
            Err(client.unexpected(answer))
        }
    }
}

/// JSON files with line breaks and indentation; all others unchanged.
fn formatted(file: &str, bytes: Vec<u8>) -> Vec<u8> {
    if !file.ends_with(".json") {
        return bytes;
    }
    let value: Option<Value> = serde_json::from_slice(&bytes).ok();
    let text = value.and_then(|value| serde_json::to_vec_pretty(&value).ok());
    text.unwrap_or(bytes)
}

async fn last_audit_records(client: &AdminClient) -> Result<AuditLogView, AdminError> {
    // No record has this number, but the response has the number of the next record.
    let end: AuditLogView = client.get_json(&format!("/admin/trail?from={}", u64::MAX)).await?;
    let from = end.next.saturating_sub(AUDIT_RECORDS_MAX);
    client.get_json(&format!("/admin/trail?from={from}")).await
}
