//! Goal: servers and mail programs of others understand our mails.
//!
//! Method: `aiosmtpd` receives them with STARTTLS and with TLS from the start, and Python's parser reads them.

#![cfg(not(madsim))]

use std::io::{BufRead, BufReader, Lines};
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};

use mail::{Attachment, MailAnswer, MailTransport, Message, Smtp, SmtpSettings};
use serde_json::{Value, json};

struct Server {
    process: Child,
    output: Lines<BufReader<ChildStdout>>,
}

impl Server {
    /// `None`: the program is missing.
    fn start(dir: &Path) -> Option<Self> {
        let program = test_programs::python("aiosmtpd", "aiosmtpd==1.4.6")?;
        let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/mail_servers.py");
        let mut process = Command::new(program.with_file_name("python3"))
            .arg(script)
            .args([dir.join("server.pem"), dir.join("server.key")])
            // It ends when this pipe is closed.
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("Python starts");
        let output = BufReader::new(process.stdout.take().expect("a pipe")).lines();
        Some(Self { process, output })
    }

    fn next(&mut self) -> Value {
        let line = self.output.next().expect("the server runs");
        serde_json::from_str(&line.expect("text")).expect("JSON")
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// A certificate for `localhost`, and the authority that issued it.
fn write_certificate(dir: &Path) {
    let key = rcgen::KeyPair::generate().expect("a key");
    let mut params = rcgen::CertificateParams::new(Vec::new()).expect("no names");
    params.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained);
    let authority = params.self_signed(&key).expect("an authority");
    let issuer = rcgen::Issuer::new(params, key);
    let key = rcgen::KeyPair::generate().expect("a key");
    let params = rcgen::CertificateParams::new(vec!["localhost".to_owned()]).expect("a name");
    let certificate = params.signed_by(&key, &issuer).expect("a certificate");
    for (name, text) in [
        ("ca.pem", authority.pem()),
        ("server.pem", certificate.pem()),
        ("server.key", key.serialize_pem()),
    ] {
        std::fs::write(dir.join(name), text).expect("it can be written");
    }
}

fn file(name: &str, content_type: &str, content_id: Option<&str>) -> Attachment {
    Attachment {
        name: name.to_owned(),
        content_type: content_type.to_owned(),
        content_id: content_id.map(str::to_owned),
        content: vec![0xff; 5_000],
    }
}

#[tokio::test]
async fn others_read_what_we_send() {
    let dir = tempfile::tempdir().expect("a directory");
    write_certificate(dir.path());
    let Some(mut server) = Server::start(dir.path()) else {
        return;
    };
    let ports = server.next();
    let more = "und mehr ".repeat(20);
    let subject = format!("Zwei Karten für „Die Fähre“,\r\nBcc: eve@example.org {more}");
    let text = format!("Grüße!\n.\n..\n{}\n", "lang".repeat(1_000));
    let message = Message {
        to: "ann@münchen.example".to_owned(),
        subject: subject.clone(),
        text: text.clone(),
        html: Some("<p>Grüße <img src=\"cid:ticket-1\">".to_owned()),
        attachments: vec![
            file("ticket-1.png", "image/png", Some("ticket-1")),
            file("Karten für \"Ann\", Müller.pdf", "application/pdf", None),
        ],
        sender: Some("Müller, Söhne & \"Co.\"".to_owned()),
        reply_to: Some("kasse@münchen.example".to_owned()),
        unsubscribe: None,
    };
    let ca = std::fs::read(dir.path().join("ca.pem")).expect("a file");
    let starttls = format!("smtp://user%40example.org:p%40ss@localhost:{}", ports[0]);
    let urls = [
        format!("{starttls}?tls=required"),
        // The server accepts logins only after STARTTLS.
        starttls,
        format!("smtps://user%40example.org:p%40ss@localhost:{}", ports[1]),
    ];
    for url in urls {
        let open = |ca| {
            let settings = SmtpSettings {
                url: &url,
                secret: None,
                from: "Die Fähre, Köln <tickets@bücher.example>",
                hello_name: None,
                ca,
            };
            Smtp::new(settings).unwrap_or_else(|(setting, why)| panic!("{setting}: {why}"))
        };
        let id = "tickets.0123456789abcdef0123456789abcdef.0190b1a0-0000-7000-8000-000000000001";
        let answer = open(Some(ca.clone())).send(id, &message).await;
        assert_eq!(answer, MailAnswer::Sent, "{url}");
        let read = server.next();
        let sender = "tickets@xn--bcher-kva.example";
        assert_eq!(read["envelope"], json!([sender, "ann@xn--mnchen-3ya.example"]));
        assert_eq!(read["hello"], "xn--bcher-kva.example");
        assert_eq!(read["sender"], json!(["Müller, Söhne & \"Co.\"", sender]));
        let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(words(read["subject"].as_str().expect("text")), words(&subject));
        assert_eq!(read["id"], format!("<{id}@xn--bcher-kva.example>"));
        let age = read["age_s"].as_f64().expect("a number");
        assert!(age.abs() < 60.0, "{read}");
        assert_eq!(read["automatic"], "auto-generated");
        assert_eq!(read["text"], text);
        let files = json!([["Karten für \"Ann\", Müller.pdf", "application/pdf"]]);
        assert_eq!(read["files"], files);
        assert_eq!(read["pictures"], json!(["<ticket-1>"]));
        assert_eq!((&read["defects"], &read["is_ascii"]), (&json!([]), &json!(true)));
        // RFC 5322 §2.1.1.
        assert!(read["line_max"].as_u64().is_some_and(|max| max <= 998), "{read}");
        let headers = read["headers"].as_array().expect("a list");
        assert!(!headers.contains(&json!("Bcc")), "{read}");

        // Without the private authority, neither password nor mail are sent.
        let refused = open(None).send(id, &message).await;
        assert!(matches!(refused, MailAnswer::Later { .. }), "{url}: {refused:?}");
    }
}
