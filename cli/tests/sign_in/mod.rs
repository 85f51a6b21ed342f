//! Goal: people sign in with a code that a mail server delivers, or at an identity provider, and buy over HTTPS.
//!
//! Method: real servers of others: `aiosmtpd` stores the mails, `oidc-provider` is the identity provider, and Chromium
//! is the browser. The second test lets many people sign in at once while the node that sends the mails is killed;
//! `SIGN_IN_PEOPLE=10000` sets their number.

use crate::support;

use std::collections::HashMap;
use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use futures::StreamExt;
use http_client::{Pool, Request};
use serde_json::{Value, json};
use support::{USHER, browser, call};
use workload::client::open_event::{create, event_on_sale};
use workload::client::requests::TicketLimits;
use workload::local_cluster::node_monitor::group_leaders;
use workload::local_cluster::ports::free_address;
use workload::local_cluster::{Cluster, Plan};

const PACKAGES: &str = "playwright-core@1.66.1 oidc-provider@9.17.0 jose@6.3.3";
const TIMEOUT: Duration = Duration::from_secs(60);

/// A server of others, which ends with the test.
pub struct Process(pub Child);

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A mail server that stores every mail as a file in `dir/new`. `None`: its program is missing.
pub async fn mail_server(address: SocketAddr, dir: &Path) -> Option<Process> {
    let install = || test_programs::python("aiosmtpd", "aiosmtpd==1.4.6");
    let program = tokio::task::spawn_blocking(install)
        .await
        .expect("nothing is missing")?;
    let mut command = Command::new(program);
    command.args(["-n", "-c", "aiosmtpd.handlers.Mailbox"]).arg(dir);
    command.args(["-l", &address.to_string()]);
    let process = Process(command.spawn().expect("it starts"));
    await_port(address).await;
    Some(process)
}

async fn await_port(address: SocketAddr) {
    let start = Instant::now();
    while tokio::net::TcpStream::connect(address).await.is_err() {
        assert!(start.elapsed() < TIMEOUT, "nothing listens at {address}");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// A certificate for `localhost` and the authority that issued it, as files in `dir`.
pub fn write_certificate(dir: &Path) {
    let key = rcgen::KeyPair::generate().expect("a key");
    let mut params = rcgen::CertificateParams::new(Vec::new()).expect("no names");
    let name = rcgen::DnType::CommonName;
    params.distinguished_name.push(name, "Authority of this test");
    params.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained);
    let authority = params.self_signed(&key).expect("an authority");
    let issuer = rcgen::Issuer::new(params, key);
    let key = rcgen::KeyPair::generate().expect("a key");
    let names = vec!["localhost".to_owned()];
    let params = rcgen::CertificateParams::new(names).expect("a name");
    let certificate = params.signed_by(&key, &issuer).expect("a certificate");
    for (name, text) in [
        ("ca.pem", authority.pem()),
        ("shop.pem", certificate.pem()),
        ("shop.key", key.serialize_pem()),
    ] {
        std::fs::write(dir.join(name), text).expect("the directory can be written");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_sign_in_by_mail_or_at_an_identity_provider_and_buy_over_https() {
    let dir = tempfile::tempdir().expect("a directory");
    let (Some((packages, chromium)), mail) = (browser(PACKAGES).await, free_address().expect("a port")) else {
        return;
    };
    let mails = dir.path().join("mails");
    let Some(_mail_server) = mail_server(mail, &mails).await else {
        return;
    };
    write_certificate(dir.path());
    let file = |name: &str| dir.path().join(name).display().to_string();
    std::fs::write(file("client.secret"), "a secret: with signs & spaces\n").expect("a file");
    let apple_key = rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).expect("a key");
    std::fs::write(file("AuthKey.p8"), apple_key.serialize_pem()).expect("a file");
    let plan = Plan::new(1, 1, dir.path().join("cluster"));
    let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    let [provider, apple] = [(); 2].map(|()| free_address().expect("a port").port());
    let shop = format!("https://localhost:{}", cluster.nodes[0].http.port());
    let oidc = format!(
        "oidc=[{{ id = \"club\", name = \"Club account\", issuer = \"http://localhost:{provider}\", \
         client_id = \"usher\", secret_file = \"{}\" }}, {{ id = \"apple\", name = \"Apple\", \
         issuer = \"http://localhost:{apple}\", client_id = \"org.example.shop\", secret_file = \"{}\", \
         apple = {{ team = \"TEAM\", key = \"KEY\" }} }}]",
        file("client.secret"),
        file("AuthKey.p8")
    );
    let settings = [
        format!("public_url={shop}"),
        format!("https.cert={}", file("shop.pem")),
        format!("https.key={}", file("shop.key")),
        format!("mail.smtp=smtp://{mail}"),
        "mail.from=Old Theatre <tickets@example.org>".to_owned(),
        oidc,
    ];
    let settings: Vec<String> = settings.into_iter().flat_map(|one| ["--set".to_owned(), one]).collect();

    // The event is created over plain HTTP, before the node gets its certificate.
    cluster.start_node_with(0, &[]).expect("a node");
    cluster.initialize().await.expect("the node is ready");
    let sections = json!([{"name": "Stalls", "rows": 10, "seats_per_row": 20, "price": 6_800, "tier": 0}]);
    let event = event_on_sale(
        "The Night Ferry",
        "Old Theatre",
        600,
        TicketLimits {
            per_order: 6,
            per_buyer: 60,
        },
        sections,
    );
    let event = create(&cluster.http_addresses(), &event).await.expect("an event").id;
    cluster.kill_node(0);
    cluster.start_node_with(0, &settings).expect("a node");
    let admin = cluster.nodes[0].admin;
    let start = Instant::now();
    while call(admin, &Request::get("/readyz")).await.0 != 200 {
        assert!(start.elapsed() < TIMEOUT, "the node is not ready");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }

    let scripts = packages.join("sign-in");
    std::fs::create_dir_all(&scripts).expect("the build directory can be written");
    for script in ["provider.mjs", "apple.mjs", "people.mjs"] {
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/sign_in").join(script);
        std::fs::copy(source, scripts.join(script)).expect("the script exists");
    }
    let node = |script: &str, config: Value| {
        let mut command = Command::new("node");
        command.arg(scripts.join(script)).arg(config.to_string());
        command.env("NODE_EXTRA_CA_CERTS", dir.path().join("ca.pem"));
        command
    };
    let redirect = |id: &str| format!("{shop}/signin/oidc/{id}/callback");
    let config = json!({
        "port": provider, "redirect": redirect("club"),
        "apple": {"port": apple, "redirect": redirect("apple"), "key": apple_key.public_key_pem()},
    });
    let mut process = node("provider.mjs", config)
        .stdout(Stdio::piped())
        .spawn()
        .expect("node starts");
    // It stays open: the provider writes warnings to it.
    let mut output = BufReader::new(process.stdout.take().expect("a pipe")).lines();
    let _provider = Process(process);
    let ready = output.by_ref().map_while(Result::ok).any(|line| line == "ready");
    assert!(ready, "the identity provider has ended");
    let config = json!({
        "shop": shop, "event": event, "mails": mails, "chromium": chromium,
        "provider": format!("http://localhost:{provider}"),
    });
    let mut people = node("people.mjs", config);
    let ended = tokio::task::spawn_blocking(move || people.status()).await;
    let ended = ended.expect("no panic").expect("node starts");
    cluster.stop().await;
    assert!(ended.success(), "a person could not sign in or buy");
}

/// The addresses to which mails were sent, with the codes in them.
fn delivered(mails: &Path) -> HashMap<String, String> {
    let files = std::fs::read_dir(mails.join("new")).into_iter().flatten().flatten();
    let read = files.filter_map(|file| {
        let text = std::fs::read_to_string(file.path()).ok()?;
        let field = |name: &str| text.lines().find_map(|line| line.strip_prefix(name));
        Some((field("To: ")?.to_owned(), field("Subject: ")?[..6].to_owned()))
    });
    read.collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_code_arrives_although_the_node_that_sends_the_mails_is_killed() {
    let people = std::env::var("SIGN_IN_PEOPLE").ok();
    let people: usize = people.map_or(500, |text| text.parse().expect("a number"));
    let dir = tempfile::tempdir().expect("a directory");
    let mail = free_address().expect("a port");
    let mails = dir.path().join("mails");
    let Some(_mail_server) = mail_server(mail, &mails).await else {
        return;
    };
    let plan = Plan::new(3, 1, dir.path().join("cluster"));
    let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    let settings = [
        format!("mail.smtp=smtp://{mail}"),
        "mail.from=tickets@example.org".to_owned(),
    ];
    let settings: Vec<String> = settings.into_iter().flat_map(|one| ["--set".to_owned(), one]).collect();
    for index in 0..3 {
        cluster.start_node_with(index, &settings).expect("a node");
    }
    cluster.initialize().await.expect("the nodes are ready");
    let leader = loop {
        match group_leaders(&cluster.admin_addresses())
            .await
            .get(&cluster::SYSTEM_GROUP)
        {
            Some(leader) => break *leader,
            None => tokio::time::sleep(Duration::from_millis(100)).await,
        }
    };
    let leader = cluster
        .nodes
        .iter()
        .position(|node| node.id == leader)
        .expect("a member");
    let pools = cluster.http_addresses().into_iter().enumerate();
    // Requests to a node that is killed are repeated at another one, so they go to the others at once.
    let pools: Vec<Pool> = pools
        .filter(|(index, _)| *index != leader)
        .map(|(_, address)| Pool::new(address, 32))
        .collect();
    let start = Instant::now();
    let post = async |path: &str, key: usize, body: Value| {
        let (headers, body) = (format!("Idempotency-Key: person-{key}\r\n"), body.to_string());
        for attempt in key.. {
            let request = Request::post(path, body.as_bytes()).with_headers(&headers);
            let answer = pools[attempt % pools.len()].call(&request, TIMEOUT).await;
            match answer {
                Ok(answer) if answer.status < 300 => return answer.json::<Value>().expect("JSON"),
                Ok(answer) => assert!(answer.status >= 500, "{}", String::from_utf8_lossy(&answer.body)),
                Err(error) => eprintln!("{error}"),
            }
            assert!(start.elapsed() < 10 * TIMEOUT, "{path} is not answered");
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
        unreachable!("the numbers do not end")
    };
    let address = |number: usize| format!("person{number}@example.org");
    let mut requested = futures::stream::iter(0..people)
        .map(|number| {
            let request = post("/api/v1/signin/codes", number, json!({"email": address(number)}));
            async move { (number, request.await) }
        })
        .buffer_unordered(64);
    let mut sign_ins = HashMap::new();
    while let Some((number, answer)) = requested.next().await {
        let id = answer["sign_in_id"].as_str().expect("an id").to_owned();
        sign_ins.insert(number, id);
        if sign_ins.len() == people / 3 {
            cluster.kill_node(leader);
        }
    }
    drop(requested);
    let codes = loop {
        let codes = delivered(&mails);
        if codes.len() == people {
            break codes;
        }
        assert!(
            start.elapsed() < 10 * TIMEOUT,
            "{} of {people} codes arrived",
            codes.len()
        );
        tokio::time::sleep(Duration::from_millis(500)).await;
    };
    let arrived = start.elapsed();
    let sessions = futures::stream::iter(&sign_ins).map(|(number, id)| {
        let body = json!({"sign_in_id": id, "code": codes[&address(*number)]});
        post("/api/v1/signin/sessions", *number, body)
    });
    let sessions: Vec<Value> = sessions.buffer_unordered(64).collect().await;
    assert!(sessions.iter().all(|session| session["token"].is_string()));
    eprintln!(
        "{people} codes arrived after {arrived:.1?}, all have signed in after {:.1?}",
        start.elapsed()
    );
    cluster.stop().await;
}
