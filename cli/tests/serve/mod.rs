//! Goal: one command leads from an empty directory to a paid ticket over HTTPS, and that shop survives restarts, the
//! loss of its machine, and its growth to three nodes.
//!
//! Method: one story with one browser, whose admin and buyer never sign in a second time. Pebble validates the domains
//! by HTTP-01, `aiosmtpd` receives the emails, and `test-stripe` takes the payments. Every restart is a kill.

mod browser;
mod growth;
mod moves;
mod outside;
mod second_place;
mod shop;
mod starts;

use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use test_stripe::STRIPE_JS;

use browser::Browser;
use growth::Machines;
use outside::{Outside, PUBLISHABLE_KEY, SECRET_KEY};
use shop::{Serving, Shop};

const TIMEOUT: Duration = Duration::from_secs(180);

fn free_address() -> SocketAddr {
    workload::local_cluster::ports::free_address().expect("a free port")
}

/// Tries until `attempt` succeeds, or fails with its last error.
fn wait_for<T>(mut attempt: impl FnMut() -> Result<T, String>) -> T {
    let start = Instant::now();
    loop {
        match attempt() {
            Ok(result) => return result,
            Err(error) => assert!(start.elapsed() < TIMEOUT, "{error}"),
        }
        std::thread::sleep(Duration::from_millis(250));
    }
}

struct Story {
    browser: Browser,
    outside: Outside,
    shop: Shop,
    https: SocketAddr,
    admin: SocketAddr,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_shop_is_opened_restored_and_grown_to_three_nodes() {
    let dir = tempfile::tempdir().expect("a directory");
    let dir = dir.path();
    let Some((outside, browser)) = Outside::start(dir).await.zip(Browser::start().await) else {
        return;
    };
    let https = free_address();
    let shop = Shop {
        dir: dir.join("usher-shop"),
        domain: format!("tickets.test:{}", https.port()),
    };
    let admin = free_address();
    let mut story = Story {
        browser,
        outside,
        shop,
        https,
        admin,
    };

    let (serving, secret) = story.set_up(dir);
    let first_certificate = story.serial_number();
    let event = story.step(&json!({ "step": "event", "shop": story.shop.url() }));
    let order = story.buy(&event["url"]);
    // `usher payments connect` compares new keys with this note.
    wait_for(|| {
        let note = fs::read_to_string(story.shop.dir.join("data/payment-accounts"));
        match note.as_deref() {
            Ok("default stripe acct_standin") => Ok(()),
            other => Err(format!("the account is not noted: {other:?}")),
        }
    });
    wait_for(|| {
        if story.serial_number() == first_certificate {
            Err("the certificate was not renewed".to_owned())
        } else {
            Ok(())
        }
    });
    let house_url = story.add_domain();
    let digits = secret.lines().find(|line| line.len() == 64 && !line.starts_with('#'));
    for hidden in [digits.expect("a secret"), SECRET_KEY] {
        assert!(!serving.output().contains(hidden), "the log has a secret");
    }
    drop(serving);

    let mut serving = story.shop.serve(&[], &[("USHER_BACKUP__EVERY_S", "5")]);
    story.await_shop(&house_url);
    story.check(&order);
    serving.await_output("saved an encrypted copy of the settings");
    serving.await_output("took and verified a backup");
    drop(serving);

    let mut machines = Machines::new(&dir.join("machines"));
    let link = story.restore(&machines.shop_dir(), &secret);
    let mut serving = story.shop.serve(&[], &[]);
    serving.await_output("The restored shop is closed");
    let settings = toml::from_str(&story.shop.settings()).expect("settings");
    let hosts = server::acme::status(&settings).expect("readable files");
    assert!(hosts[0].validity.is_some(), "open without a certificate");
    assert!(hosts[1].validity.is_none(), "a house's domain waits");
    story.step(&json!({ "step": "restored", "link": link, "order": order }));
    assert!(!serving.output().contains("took and verified a backup"));
    story.shop.succeed(&format!("backup reconcile --admin {admin} --apply"));
    serving.await_output("The shop is open");
    story.await_shop(&house_url);
    story.check(&order);
    serving.await_output("took and verified a backup");
    story.examine();

    let output = machines.grow(serving.process.0.id(), https, dir).await;
    assert!(output.contains("on 3 nodes; 1 orders are paid"));
    story.check(&order);
    machines.kill_first();
    story.check(&order);
    story.buy(&event["url"]);
    let stripe = story.outside.stripe.account();
    assert_eq!(stripe.intents().len(), 2, "one payment for each order");
}

impl Story {
    fn step(&mut self, step: &Value) -> Value {
        self.browser.run(step, &mut self.outside)
    }

    /// Follows the setup link, with a restart in the middle. Returns the saved secret too.
    fn set_up(&mut self, dir: &Path) -> (Serving, String) {
        let flags = [
            format!("--listen={}", self.https),
            format!("--redirect-listen={}", self.outside.challenges),
            format!("--admin={}", self.admin),
            format!("--peer={}", free_address()),
            format!("--acme-directory=https://localhost:{}/dir", self.outside.acme.port()),
            format!("--acme-ca={}", dir.join("ca.pem").display()),
            format!("--stripe-api={}", self.outside.stripe.url()),
        ];
        let flags = flags.each_ref().map(String::as_str);
        let mut serving = self.shop.serve(&flags, &[]);
        let link = serving.await_output(&format!("{}/setup?", self.shop.url()));
        let closed = self.outside.visit(&self.shop.url());
        assert!(closed.expect_err("nothing is sold yet").contains("error: 503"));
        self.step(&json!({ "step": "begin", "link": link }));
        drop(serving);

        let mut serving = self.shop.serve(&flags, &[]);
        serving.await_output("usher setup-link");
        let finished = self.step(&json!({
            "step": "finish",
            "smtp": { "host": "127.0.0.1", "port": self.outside.mail.port() },
            "stripe": { "secret": SECRET_KEY, "publishable": PUBLISHABLE_KEY },
        }));
        let used = self.outside.visit(&link);
        assert!(used.expect_err("the link is void").contains("error: 410"));
        (serving, finished["secret"].as_str().expect("a secret").to_owned())
    }

    /// Buys a ticket, and returns the address of the order's page.
    fn buy(&mut self, event: &Value) -> Value {
        let step = json!({
            "step": "buy", "url": event,
            "stripeJs": STRIPE_JS, "stripe": self.outside.stripe.url(), "secret": SECRET_KEY,
        });
        self.step(&step)["order"].take()
    }

    /// The admin sees the event and the buyer the ticket, with the sessions that they have.
    fn check(&mut self, order: &Value) {
        self.step(&json!({ "step": "check", "shop": self.shop.url(), "order": order }));
    }

    fn serial_number(&self) -> String {
        let page = wait_for(|| self.outside.visit(&format!("{}/livez", self.shop.url())));
        let line = page.lines().find(|line| line.starts_with("Serial Number:"));
        line.expect("a certificate").to_owned()
    }

    /// Gives the admin's house a domain in the settings, and returns its address.
    fn add_domain(&self) -> String {
        let houses = self.shop.succeed(&format!("house list --admin {}", self.admin));
        let mut words = houses.split_whitespace();
        let house = words.find(|word| word.parse::<uuid::Uuid>().is_ok());
        let url = format!("https://house.test:{}", self.https.port());
        let domains = format!(
            "domains = [{{ house = '{}', url = '{url}' }}]\n",
            house.expect("a house")
        );
        fs::write(self.shop.dir.join("node.toml"), domains + &self.shop.settings()).expect("a file");
        url
    }

    /// Waits until both domains have a certificate and show the shop.
    fn await_shop(&self, house_url: &str) {
        wait_for(|| self.outside.visit(&format!("{}/readyz", self.shop.url())));
        wait_for(|| self.outside.visit(house_url));
    }

    /// Deletes all but the backups, and restores the shop into `dir`, after each mistake that an operator can make.
    /// Returns the sign-in link.
    fn restore(&mut self, dir: &Path, secret: &str) -> String {
        let old = std::mem::replace(&mut self.shop.dir, dir.to_owned());
        let (shop, beside) = (&self.shop, dir.parent().expect("a parent"));
        fs::rename(old.join("backups"), beside.join("saved")).expect("the shop has backups");
        fs::remove_dir_all(old).expect("a directory");
        fs::write(beside.join("secret.txt"), secret).expect("a file");
        fs::write(beside.join("other.txt"), "7".repeat(64)).expect("a file");
        let restore = format!("serve {} --restore saved --secret-file secret.txt", shop.domain);
        let refuse = |line: &str, cause: &str| {
            let (code, text) = shop.run(line);
            assert!(code == 2 && text.contains(cause), "{cause}: exit code {code}");
        };
        for (right, wrong, cause) in [
            ("secret.txt", "other.txt", "a shop with another secret"),
            ("saved", "usher", "has no settings"),
            ("tickets.test", "other.test", "Name that domain"),
        ] {
            refuse(&restore.replace(right, wrong), cause);
            assert!(!dir.exists(), "{cause}");
        }
        // What a restore leaves when it is killed.
        fs::create_dir_all(dir.join("data/restoring")).expect("a folder");
        fs::write(dir.join("restore.toml"), "").expect("a file");
        refuse(
            &format!("serve {} --behind-proxy --listen {}", shop.domain, self.https),
            "was interrupted",
        );

        let printed = shop.succeed(&restore);
        assert!(printed.contains("staff \"admin@tickets.test"), "who has access");
        let note = fs::read_to_string(dir.join("data/payment-accounts"));
        assert_eq!(note.expect("a note"), "default stripe acct_standin");
        let settings = shop.settings();
        refuse(&restore, "has a shop already");
        assert!(shop.settings() == settings, "the settings have changed");
        shop.succeed("backup reconcile --config usher-shop/node.toml");
        let mut words = printed.split_whitespace();
        let link = words.find(|word| word.contains("/signin/link?"));
        link.expect("a sign-in link").to_owned()
    }

    /// The operator's checks find nothing but the test's domains, which no resolver has.
    fn examine(&self) {
        let verified = self.shop.succeed(&format!("verify {}", self.admin));
        assert!(verified.contains("1 orders are paid"));
        // It finds the shop and its certificate without options.
        let (_, refusal) = self.shop.run_without_variables("rehearse nothing --people 1");
        assert!(refusal.contains("has no event or tour"), "{refusal}");
        self.shop
            .succeed("backup list usher-shop/backups --key-file usher-shop/secrets/backup.key");
        wait_for(|| {
            let (_, report) = self.shop.run("doctor");
            let mut failures = report.lines().filter(|line| line.starts_with("FAILED"));
            if report.contains("the newest one in") && failures.all(|line| line.contains(" dns ")) {
                Ok(())
            } else {
                Err(report)
            }
        });
    }
}
