//! Goal: a start of `usher serve` with bad input names the cause and loses nothing, before and after the setup.
//!
//! Method: the shop runs with `--behind-proxy`, and the test is its proxy, so it needs no certificate authority and no
//! browser.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::os::unix::fs::{MetadataExt, symlink};
use std::path::Path;

use serde_json::json;

use super::shop::Shop;
use super::{free_address, moves, wait_for};

pub const PROXY: &str = "Host: tickets.test\r\nX-Forwarded-Proto: https\r\n";
/// Neither TOML nor HTML may take it for anything but text.
const NAME: &str = "O'Neill's \"Barn\" \\ <b>";

pub fn shop(parent: &Path, domain: &str) -> Shop {
    Shop {
        // `operator.env` has to quote it.
        dir: parent.join("it's a shop"),
        domain: domain.to_owned(),
    }
}

#[track_caller]
fn assert_refused(shop: &Shop, arguments: &str, code: i32, cause: &str) {
    let answer = shop.run(&format!("serve {arguments} --dir \"$1\""));
    assert!(answer.0 == code && answer.1.contains(cause), "{answer:?}");
}

/// Returns the whole response.
pub fn send(to: SocketAddr, request: &str, headers: &str, form: &str) -> String {
    let mut stream = TcpStream::connect(to).expect("the shop listens");
    let length = form.len();
    let request = format!(
        "{request} HTTP/1.1\r\n{headers}Origin: https://tickets.test\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n{form}"
    );
    stream.write_all(request.as_bytes()).expect("it is sent");
    let mut response = String::new();
    stream.read_to_string(&mut response).expect("a response");
    response
}

pub fn status(response: &str) -> &str {
    response.split(' ').nth(1).expect("a status")
}

/// The headers of a browser behind the proxy that has got this response.
pub fn with_cookies(response: &str) -> String {
    let lines = response.lines();
    let cookies = lines.filter_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next());
    let cookies = cookies.collect::<Vec<_>>().join("; ");
    format!("{PROXY}Cookie: {cookies}\r\n")
}

/// A mail server that refuses the password of one connection as Microsoft 365 does. Returns its port.
fn refuse_passwords() -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let port = listener.local_addr().expect("an address").port();
    let converse = |mut stream: &TcpStream| {
        stream.write_all(b"220 ready\r\n")?;
        for line in BufReader::new(stream).lines() {
            let reply = match line?.split(' ').next() {
                Some("EHLO") => "250-ready\r\n250 AUTH PLAIN\r\n",
                Some("QUIT") => "221 bye\r\n",
                _ => "535 5.7.139 Authentication unsuccessful, basic authentication is disabled.\r\n",
            };
            stream.write_all(reply.as_bytes())?;
        }
        Ok::<_, std::io::Error>(())
    };
    // The check's first connection only tests the port.
    std::thread::spawn(move || {
        for stream in listener.incoming().take(2).flatten() {
            drop(converse(&stream));
        }
    });
    port
}

#[test]
fn a_wrong_domain_flag_or_directory_is_refused_and_nothing_is_created() {
    let parent = tempfile::tempdir().expect("a directory");
    let shop = shop(parent.path(), "tickets.test");
    for (arguments, cause) in [
        ("https://tickets.test", "without https://"),
        ("127.0.0.1", "not an IP address"),
        ("'[::1]:8443'", "not an IP address"),
        ("'*.tickets.test'", "not a wildcard"),
        ("bühne.test", "Punycode"),
        ("tickets..test", "not a domain"),
        ("127.1", "not a domain"),
        ("localhost", "usher try"),
        ("tickets.test:0", "from 1 to 65535"),
        ("tickets.test --listen 0.0.0.0:8080", "loopback only"),
    ] {
        assert_refused(&shop, &format!("{arguments} --behind-proxy"), 2, cause);
        assert!(!shop.dir.exists(), "{arguments}");
    }
    for (file, cause) in [
        ("notes.txt", "it contains \"notes.txt\""),
        ("data/admitted", "but no node.toml"),
        ("backups/settings_1", "but no node.toml"),
    ] {
        let file = shop.dir.join(file);
        fs::create_dir_all(file.parent().expect("a parent")).expect("a directory");
        fs::write(&file, "").expect("a file");
        assert_refused(&shop, "tickets.test --behind-proxy", 2, cause);
        assert!(file.exists() && !shop.dir.join("setup").exists());
        fs::remove_dir_all(&shop.dir).expect("it is removed");
    }
}

#[test]
fn a_shop_behind_a_proxy_is_corrected_opened_and_never_started_empty() {
    let parent = tempfile::tempdir().expect("a directory");
    let [http, admin, peer] = [(); 3].map(|()| free_address());
    let line = format!("--behind-proxy --listen {http} --admin {admin} --peer {peer}");
    let flags: Vec<_> = line.split(' ').collect();
    let home = parent.path().join("home");
    fs::create_dir(&home).expect("a folder");
    let (mistyped, shop) = (
        shop(parent.path(), "tikets.test"),
        shop(&home.join(".."), "tickets.test"),
    );

    let other_program = TcpListener::bind(admin).expect("a free port");
    assert_refused(&shop, &format!("tikets.test {line}"), 1, "--admin chooses");
    drop(other_program);
    // The variable waits for the step that fills its table.
    let mut serving = mistyped.serve(&flags, &[("USHER_MAIL__CA", "ca.pem")]);
    let mistyped_link = serving.await_output("/setup?token=");
    assert_refused(&shop, &format!("tickets.test {line}"), 1, "Stop it first");
    drop(serving);

    // The flags are kept. The refusal shows that first, because a start without them would contact Let's Encrypt.
    let acme = format!(
        "--listen {http} --redirect-listen {} --acme-directory https://{}",
        free_address(),
        free_address()
    );
    assert_refused(&shop, &format!("tickets.test {acme}"), 2, "add --not-behind-proxy");
    let mut serving = shop.serve(&[], &[]);
    let first_link = serving.await_output("/setup?token=");
    let printed = shop.succeed("setup-link --dir \"$1\"");
    let (_, token) = printed.split_once("?token=").expect("a link");
    let token = token.trim();
    let get = |path: &str, headers: &str| send(http, &format!("GET {path}"), headers, "");
    let link = format!("/setup?token={token}");
    let foreign = PROXY.replace("tickets", "tikets");
    assert_eq!(status(&get(&link, &foreign)), "421");
    assert_eq!(status(&get(&link, "Host: tickets.test\r\n")), "403");
    assert_eq!(status(&get("/api/v1/events", PROXY)), "503");
    for void in [mistyped_link, first_link] {
        assert!(status(&get(&void, PROXY)).starts_with('4'), "{void}");
    }
    let browser = with_cookies(&get(&link, PROXY));
    let begun = send(http, "POST /setup", &browser, &format!("token={token}"));
    assert_eq!(status(&begun), "303", "{begun}");

    let terms = "First\n[payments]\ncluster_id = \"\"\"";
    let answers = json!({
        "shop_name": NAME, "admin_email": "admin@tickets.test", "has_confirmed_email": true,
        "mail": { "smtp": format!("smtp://{}", free_address()), "from": "tickets@tickets.test" },
        "skips_stripe": true, "legal": { "terms": terms }, "has_saved_secret": true,
        "backup_place": { "chosen": { "kind": "none" } },
    });
    fs::write(shop.dir.join("setup/answers.json"), answers.to_string()).expect("a file");
    let form = format!(
        "server=127.0.0.1&port={}&encryption=none&user=a&password=b&sender=a@tickets.test",
        refuse_passwords()
    );
    let refused = send(http, "POST /setup/email", &browser, &form);
    assert!(refused.contains("accepts no passwords"), "{refused}");
    let opened = send(http, "POST /setup/open", &browser, "");
    assert!(opened.contains("location: /organizer/new\r"), "{opened}");
    let organizer = with_cookies(&opened);
    assert!(get("/organizer/new", &organizer).contains("location: /organizer/new?key="));
    assert!(get(&link, PROXY).contains("The setup is finished"));
    assert_eq!(status(&get("/other", PROXY)), "404");
    let houses = shop.succeed(&format!("house list --admin {admin}"));
    assert!(houses.contains("Neill"), "{houses}");
    let settings: toml::Table = shop.settings().parse().expect("TOML");
    assert_eq!(settings["shop_name"].as_str(), Some(NAME));
    assert_eq!(settings["legal"]["terms"].as_str(), Some(terms));
    let secret = settings["secret"].as_str().expect("a secret");
    assert!(!serving.output().contains(secret) && !shop.dir.join("setup").exists());
    for private in ["", "node.toml", "secrets/backup.key", "tls/operator.key"] {
        let mode = fs::metadata(shop.dir.join(private)).expect(private).mode();
        assert_eq!(mode & 0o077, 0, "{private}");
    }
    assert!(shop.run("setup-link --dir \"$1\"").1.contains("finished"));
    // A manual backup has the shop's key without an option.
    shop.succeed(&format!("backup create --to manual --admin {admin}"));
    shop.succeed("backup show manual --key-file \"$1/secrets/backup.key\"");
    drop(serving);

    // Paths may lead into the directory through a link.
    assert!(!shop.settings().contains("/../"));
    symlink(&shop.dir, parent.path().join("link")).expect("a link");
    let linked = shop.settings().replace("/it's a shop/", "/link/");
    // Without a beacon, `usher doctor` asks no other machine for the time.
    let edited = format!("# Edited.\nbeacon_urls = []\n{linked}");
    fs::write(shop.dir.join("node.toml"), &edited).expect("a file");
    assert_refused(&shop, "tikets.test", 2, "has the shop https://tickets.test");
    let other_port = format!("tickets.test --listen {}", free_address());
    assert_refused(&shop, &other_port, 2, "contradicts the setting `http`");
    let (data, aside) = (shop.dir.join("data"), parent.path().join("aside"));
    fs::rename(&data, &aside).expect("it is moved");
    assert_refused(&shop, "tickets.test", 2, "restore a backup");
    fs::rename(&aside, &data).expect("it is moved back");

    // A certificate that expires tomorrow is renewed.
    let cluster = settings["cluster_id"].as_str().expect("an id");
    shop.succeed(&format!(
        "cert create-node --dir \"$1/tls\" --renew --days 1 --cluster-id {cluster} --node 1 --host other.test"
    ));
    let variables = shop.dir.join("operator.env");
    let own_variables = fs::read_to_string(&variables).expect("a file") + "export NO_COLOR=1\n";
    fs::write(&variables, &own_variables).expect("a file");
    // Backups need no temporary directory.
    let environment = [("USHER_BACKUP__EVERY_S", "5"), ("TMPDIR", "/dev/null")];
    let mut serving = shop.serve(&[], &environment);
    serving.await_output("The shop is open");
    assert_eq!(status(&get("/setup/open", PROXY)), "410");
    // `operator.env` leads to the shop's own admin listener.
    let list_houses = || shop.succeed("house list");
    wait_for(|| {
        Some(list_houses())
            .filter(|it| *it == houses)
            .ok_or("the house is missing".to_owned())
    });
    assert_eq!(shop.settings(), edited);
    assert_eq!(fs::read_to_string(variables).expect("a file"), own_variables);
    serving.await_output("saved an encrypted copy of the settings");
    serving.await_output("took and verified a backup");

    // The key of the backups changes without a restart, and the restore below needs the new one.
    let key_file = shop.dir.join("secrets/backup.key");
    let keys = fs::read_to_string(&key_file).expect("a file");
    let keys = format!("{}\n{keys}", "5".repeat(64));
    server::durable_file::replace(&key_file, keys.as_bytes()).expect("a file");
    wait_for(|| {
        let output = serving.output();
        match output.split("saved an encrypted copy").nth(2) {
            Some(later) if later.contains("took and verified") => Ok(()),
            _ => Err("no backup has followed a copy with the new key".to_owned()),
        }
    });
    drop(serving);
    moves::restore_copy_and_move(&shop, secret);
}

#[test]
fn another_browser_gets_a_new_secret_and_none_of_an_interrupted_openings_data() {
    let parent = tempfile::tempdir().expect("a directory");
    let [http, admin, peer] = [(); 3].map(|()| free_address());
    let line = format!("--behind-proxy --listen {http} --admin {admin} --peer {peer}");
    let flags: Vec<_> = line.split(' ').collect();
    let shop = shop(parent.path(), "tickets.test");
    let mut serving = shop.serve(&flags, &[]);
    serving.await_output("/setup?token=");
    let get = |path: &str, headers: &str| send(http, &format!("GET {path}"), headers, "");
    // Returns the browser's new headers, and the answer to "Begin".
    let begin = |browser: &str| {
        let printed = shop.succeed("setup-link --dir \"$1\"");
        let form = format!("token={}", printed.split_once("?token=").expect("a link").1.trim());
        let browser = with_cookies(&get(&format!("/setup?{form}"), browser));
        let begun = send(http, "POST /setup", &browser, &form);
        (browser, begun)
    };
    let secret = |browser: &str| {
        let file = get("/setup/backups/secret", browser);
        assert_eq!(status(&file), "200");
        file.lines().last().expect("a secret").to_owned()
    };
    let (answers, draft) = (shop.dir.join("setup/answers.json"), shop.dir.join("setup/draft.json"));
    let answer = |email: &str| {
        let all = json!({
            "shop_name": "Barn", "admin_email": email, "has_confirmed_email": true,
            "mail": { "smtp": format!("smtp://{}", free_address()), "from": "tickets@tickets.test" },
            "skips_stripe": true, "legal": {}, "has_saved_secret": true,
            "backup_place": { "chosen": { "kind": "none" } },
        });
        fs::write(&answers, all.to_string()).expect("a file");
    };

    let (first, _) = begin(PROXY);
    answer("first@tickets.test");
    let first_secret = secret(&first);
    let (same, begun) = begin(&first);
    assert!(begun.contains("location: /setup/open\r"), "{begun}");
    assert_eq!(secret(&same), first_secret);
    assert_eq!(status(&get("/setup/open", &first)), "403");

    // The setup's files are put back, as if the process had ended just before it removed them.
    let saved = [&answers, &draft].map(|file| (file, fs::read(file).expect("a file")));
    assert_eq!(status(&send(http, "POST /setup/open", &same, "")), "303");
    drop(serving);
    fs::create_dir(shop.dir.join("setup")).expect("a directory");
    for (file, bytes) in saved {
        fs::write(file, bytes).expect("a file");
    }
    let (code, refusal) = shop.run("start");
    assert!(code == 2 && refusal.contains("is unfinished"), "{refusal}");
    let mut serving = shop.serve(&flags, &[]);
    serving.await_output("/setup?token=");

    let (other, begun) = begin(PROXY);
    assert!(begun.contains("location: /setup/email\r"), "{begun}");
    let stored = fs::read_to_string(&answers).expect("a file");
    assert!(stored.contains("\"has_saved_secret\": false"), "{stored}");
    answer("other@tickets.test");
    let other_secret = secret(&other);
    assert_ne!(other_secret, first_secret);
    let opened = send(http, "POST /setup/open", &other, "");
    assert!(opened.contains("location: /organizer/new\r"), "{opened}");
    assert!(shop.settings().contains(&other_secret));
    let staff = shop.succeed(&format!("staff list --admin {admin}"));
    assert!(staff.contains("other@") && !staff.contains("first@"));
}
