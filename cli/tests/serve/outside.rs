//! The services around the shop: Pebble with its DNS server, a mail server, and the stand-in of Stripe.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use serde_json::json;
use test_programs::debian;
use test_stripe::{Account, Webhooks};

use super::{free_address, wait_for};
use crate::sign_in::{Process, mail_server, write_certificate};

pub const SECRET_KEY: &str = "sk_test_planted";
pub const PUBLISHABLE_KEY: &str = "pk_test_planted";
/// A certificate is renewed after two thirds of this, while the test does other things.
const CERTIFICATE_LIFETIME_S: u32 = 60;

pub struct Outside {
    dir: PathBuf,
    pub acme: SocketAddr,
    /// Where Pebble looks for the answers to its challenges.
    pub challenges: SocketAddr,
    pub mail: SocketAddr,
    pub stripe: test_stripe::Server,
    read_emails: BTreeSet<PathBuf>,
    _processes: [Process; 3],
}

impl Outside {
    /// `None`: a program is missing, and the test is skipped.
    pub async fn start(dir: &Path) -> Option<Self> {
        let pebble = debian("pebble", "pebble")?;
        let dns_server = debian("pebble-challtestsrv", "pebble")?;
        debian("curl", "curl")?;
        let [acme, roots, challenges, dns, dns_management, mail] = [(); 6].map(|()| free_address());
        // The reservation of a port occupies it for UDP, but only at 127.0.0.1.
        let dns = SocketAddr::from(([127, 0, 0, 2], dns.port()));
        let mail_server = mail_server(mail, &dir.join("mail")).await?;
        write_certificate(dir);
        let config = json!({ "pebble": {
            "listenAddress": acme, "managementListenAddress": roots,
            "certificate": dir.join("shop.pem"), "privateKey": dir.join("shop.key"),
            "httpPort": challenges.port(), "tlsPort": challenges.port(),
            "certificateValidityPeriod": CERTIFICATE_LIFETIME_S,
        }});
        fs::write(dir.join("pebble.json"), config.to_string()).expect("a file");
        let spawn = |command: &mut Command| {
            let log = File::create(dir.join("pebble.log")).expect("a file");
            Process(command.stdout(log).spawn().expect("it starts"))
        };
        // It answers every name with 127.0.0.1.
        let dns_server = spawn(
            Command::new(dns_server)
                .args(["-defaultIPv6=", "-http01=", "-https01=", "-tlsalpn01="])
                .args([format!("-dns01={dns}"), format!("-management={dns_management}")]),
        );
        let pebble = spawn(
            Command::new(pebble)
                .args(["-config=pebble.json", &format!("-dnsserver={dns}")])
                .envs([("PEBBLE_VA_NOSLEEP", "1"), ("PEBBLE_WFE_NONCEREJECT", "0")])
                .current_dir(dir),
        );
        wait_for(|| std::net::TcpStream::connect(dns).map_err(|error| error.to_string()));
        let root = wait_for(|| {
            curl(
                &dir.join("ca.pem"),
                &format!("https://localhost:{}/roots/0", roots.port()),
            )
        });
        fs::write(dir.join("pebble-root.pem"), root).expect("a file");
        let account = Account::new(SECRET_KEY, PUBLISHABLE_KEY);
        Some(Self {
            dir: dir.to_owned(),
            acme,
            challenges,
            mail,
            stripe: test_stripe::Server::start(account, Webhooks::default(), Arc::default()).await,
            read_emails: BTreeSet::new(),
            _processes: [mail_server, dns_server, pebble],
        })
    }

    /// The page at `url`, and the details of its certificate, which has to be from Pebble, valid, and for that host.
    pub fn visit(&self, url: &str) -> Result<String, String> {
        curl(&self.dir.join("pebble-root.pem"), url)
    }

    /// Waits for an unread email to this address whose subject begins with a code, and returns the code.
    pub fn next_code(&mut self, to: &str) -> String {
        wait_for(|| {
            let files = fs::read_dir(self.dir.join("mail/new")).map_err(|it| it.to_string())?;
            for file in files.map(|file| file.expect("an entry").path()) {
                let email = fs::read_to_string(&file).expect("an email");
                let subject = email.lines().find_map(|it| it.strip_prefix("Subject: "));
                let code = subject.and_then(|subject| subject.split(' ').next());
                if let Some(code) = code.filter(|word| word.parse::<u64>().is_ok())
                    && email.contains(&format!("X-RcptTo: {to}"))
                    && self.read_emails.insert(file)
                {
                    return Ok(code.to_owned());
                }
            }
            Err(format!("no email with a code for {to}"))
        })
    }
}

/// Every host is this machine. Returns the body, followed by the certificates.
fn curl(authority: &Path, url: &str) -> Result<String, String> {
    let mut curl = Command::new("curl");
    curl.args(["-fsS", "-m", "30", "--noproxy", "*", "--connect-to", "::127.0.0.1:"]);
    if !url.contains("/roots/") {
        curl.args(["--write-out", "%{certs}"]);
    }
    let output = curl.arg("--cacert").arg(authority).arg(url).output();
    let output = output.expect("curl starts");
    if output.status.success() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        Err(format!("{url}: {}", String::from_utf8_lossy(&output.stderr)))
    }
}
