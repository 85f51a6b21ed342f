//! The three places in which an admin meets a problem: the home page, the doctor and a mailbox.

use std::net::SocketAddr;
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use api_types::alarms::ShopProblem;
use http_client::{Connection, Request};
use server::config::{Config, Mail};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use workload::client::ClusterClient;
use workload::client::open_event::token;

use crate::support::{call, eventually, succeed, usher};

const ADMIN: &str = "olga@example.org";
pub const REFUSAL: &str = "554 Message rejected: Sending paused for this account";

/// A mail server that can refuse all emails after `DATA`, as Amazon SES does.
pub struct Mailbox {
    pub address: SocketAddr,
    pub is_refusing: AtomicBool,
    emails: Mutex<Vec<String>>,
}

impl Mailbox {
    pub async fn start() -> Arc<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let mailbox = Arc::new(Self {
            address: listener.local_addr().expect("its address"),
            is_refusing: AtomicBool::new(false),
            emails: Mutex::default(),
        });
        let served = mailbox.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(served.clone().serve(stream));
            }
        });
        mailbox
    }

    pub fn settings(&self) -> Mail {
        let text = format!("smtp = 'smtp://{}'\nfrom = 'tickets@example.org'", self.address);
        toml::from_str(&text).expect("settings")
    }

    async fn serve(self: Arc<Self>, stream: TcpStream) -> std::io::Result<()> {
        let (reader, mut writer) = stream.into_split();
        let mut lines = BufReader::new(reader).lines();
        writer.write_all(b"220 Ready\r\n").await?;
        while let Some(command) = lines.next_line().await? {
            let mut reply = "250 Ok";
            if command == "DATA" {
                writer.write_all(b"354 Continue\r\n").await?;
                let mut email = String::new();
                while let Some(line) = lines.next_line().await?.filter(|it| it != ".") {
                    // A line that ends with `=` is continued (quoted-printable).
                    email.push_str(line.strip_suffix('=').unwrap_or(&format!("{line}\n")));
                }
                if self.is_refusing.load(Ordering::Relaxed) {
                    reply = REFUSAL;
                } else {
                    self.emails.lock().unwrap().push(email);
                }
            }
            writer.write_all(format!("{reply}\r\n").as_bytes()).await?;
        }
        Ok(())
    }

    pub fn count(&self, problem: &ShopProblem) -> usize {
        let emails = self.emails.lock().unwrap();
        let is_about = |email: &&String| email.contains(ADMIN) && email.contains(&problem.title);
        emails.iter().filter(is_about).count()
    }
}

/// A node, as the doctor finds it.
pub struct Patient {
    pub admin: SocketAddr,
    pub settings: String,
}

impl Patient {
    /// Writes the settings of a node in this process. They omit the mail server, whose check would ask the DNS.
    pub fn of(config: &Config, dir: &Path) -> Self {
        let file = dir.join(format!("doctor-{}.toml", config.node_id));
        let written = Config {
            mail: None,
            ..config.clone()
        };
        std::fs::write(&file, toml::to_string(&written).expect("TOML")).expect("a file");
        Self {
            admin: config.admin,
            settings: file.display().to_string(),
        }
    }

    async fn problem(&self, kind: &str) -> Result<Option<ShopProblem>, String> {
        let (_, status) = call(self.admin, &Request::get("/admin/status")).await;
        let problems = serde_json::from_value(status["health"]["problems"].clone());
        let problems: Vec<ShopProblem> = problems.map_err(|_| status.to_string())?;
        Ok(problems.into_iter().find(|it| it.kind == kind))
    }

    pub async fn doctor(&self) -> String {
        usher(&["doctor", "--config", &self.settings]).await.1
    }
}

pub struct Observer {
    http: SocketAddr,
    session: String,
    pub mailbox: Arc<Mailbox>,
}

impl Observer {
    /// Makes a person the shop's admin, who reads the home page at `http`.
    pub async fn new(http: SocketAddr, admin: SocketAddr, mailbox: Arc<Mailbox>) -> Self {
        let admin = admin.to_string();
        succeed(&["staff", "add", ADMIN, "--role", "operator", "--admin", &admin]).await;
        let session = token(&ClusterClient::new(&[http], 1), "olga", "operator").await;
        Self {
            http,
            session: session.expect("a token"),
            mailbox,
        }
    }

    async fn await_home_page(&self, problem: &ShopProblem, is_shown: bool) {
        let cookie = format!("Cookie: usher_organizer={}\r\n", self.session);
        eventually(async || {
            let request = Request::get("/organizer").with_headers(&cookie);
            let mut browser = Connection::new(self.http);
            let reply = browser.call(&request, Duration::from_secs(10)).await;
            let reply = reply.map_err(|error| error.to_string())?;
            let page = String::from_utf8_lossy(reply.body).replace("&#39;", "'");
            let is_right = reply.status == 200 && page.contains(&problem.title) == is_shown;
            is_right
                .then_some(())
                .ok_or(format!("{}, {}: {page}", problem.kind, reply.status))
        })
        .await;
    }

    /// Waits until the home page and the doctor show a problem whose cause contains `cause`.
    pub async fn appears(&self, node: &Patient, kind: &str, cause: &str) -> ShopProblem {
        let problem = eventually(async || {
            let problem = node.problem(kind).await?;
            let problem = problem.filter(|it| it.causes.iter().any(|it| it.text.contains(cause)));
            problem.ok_or(format!("no problem {kind} with {cause:?}"))
        })
        .await;
        self.await_home_page(&problem, true).await;
        let said = node.doctor().await;
        let parts = [&*problem.title, ", since 20", cause, &*problem.remedy];
        let is_complete = |line: &str| parts.iter().all(|part| line.contains(part));
        assert!(said.lines().any(is_complete), "{problem:?}\n{said}");
        problem
    }

    /// Waits for the email. Meanwhile the clocks in `hastened` gain `step_ms` in each second.
    pub async fn is_mailed(&self, problem: &ShopProblem, hastened: &[&AtomicU64], step_ms: u64) {
        eventually(async || {
            tokio::time::sleep(Duration::from_secs(1)).await;
            if self.mailbox.count(problem) > 0 {
                return Ok(());
            }
            for clock in hastened {
                clock.fetch_add(step_ms, Ordering::Relaxed);
            }
            Err(format!("no email about {}", problem.kind))
        })
        .await;
    }

    /// Waits until no place shows the problem, which has had `emails`.
    pub async fn disappears(&self, node: &Patient, problem: &ShopProblem, emails: usize) {
        eventually(async || {
            let left = node.problem(&problem.kind).await?;
            left.map_or(Ok(()), |it| Err(format!("{it:?}")))
        })
        .await;
        self.await_home_page(problem, false).await;
        assert!(!node.doctor().await.contains(&problem.title), "{problem:?}");
        assert_eq!(self.mailbox.count(problem), emails, "{problem:?}");
    }
}
