//! Goal: the Debian package installs, its program serves an event and sets up a shop as the user that the package
//! creates, and it can be removed.
//!
//! Method: the package of the program under test, checked by lintian and systemd-analyze, and installed on this
//! machine. Only as root, and only if no other `usher` is installed. The commands of the units run without systemd.

use crate::support;

use std::collections::BTreeSet;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::json;
use support::{USHER, eventually};
use workload::client::open_event;
use workload::client::requests::TicketLimits;
use workload::local_cluster::ports::free_address;
use workload::local_cluster::{Cluster, Plan};

const SHOP_DIR: &str = "/var/lib/usher-shop";

/// Standard output and standard error.
fn run(program: &str, args: &[&str]) -> Result<String, String> {
    let output = Command::new(program)
        .args(args)
        .env("DEBIAN_FRONTEND", "noninteractive")
        .output()
        .map_err(|error| format!("{program}: {error}"))?;
    let text = [output.stdout, output.stderr].concat();
    let text = String::from_utf8_lossy(&text).into_owned();
    if output.status.success() {
        Ok(text)
    } else {
        Err(format!("{program} {args:?}: {}: {text}", output.status))
    }
}

/// Why the package cannot be installed here.
fn obstacle() -> Option<&'static str> {
    let is_root = run("id", &["-u"]).is_ok_and(|id| id == "0\n");
    let installed = ["/usr/bin/usher", "/etc/usher", SHOP_DIR, "/run/systemd/system"];
    if !is_root || run("dpkg-deb", &["--version"]).is_err() {
        Some("needs root on Debian")
    } else if installed.iter().any(|path| Path::new(path).exists()) {
        Some("does not change a machine that runs services or has `usher` installed")
    } else {
        None
    }
}

/// Waits for other tests that install packages.
fn apt(words: &[&str]) -> Result<String, String> {
    let options = ["-q", "-y", "-o", "DPkg::Lock::Timeout=600"];
    run("apt-get", &[&options, words].concat())
}

fn build() -> PathBuf {
    let cargo = env!("CARGO");
    let deb = ["xtask", "deb"];
    let said = run(cargo, &[&deb, &["--binary", USHER][..]].concat()).expect("a package");
    let package = said.lines().find(|line| line.ends_with(".deb"));
    PathBuf::from(package.expect("its path"))
}

/// Removes what a failed test leaves.
struct Installed;

impl Drop for Installed {
    fn drop(&mut self) {
        let removed = apt(&["purge", "usher"]);
        // The package keeps the shop's directory, and its user.
        let shop = run("rm", &["-rf", SHOP_DIR]);
        let user = run("userdel", &["usher"]);
        if !std::thread::panicking() {
            removed.expect("removed");
            shop.expect("deleted");
            user.expect("the user existed");
        }
    }
}

/// A script that runs the installed program as the package's service does.
fn service(dir: &Path) -> PathBuf {
    let script = dir.join("usher-as-service");
    let user = "setpriv --reuid=usher --regid=usher --clear-groups";
    let text = format!("#!/bin/sh\nexec {user} /usr/bin/usher \"$@\"\n");
    std::fs::write(&script, text).expect("a script");
    let mode = std::fs::Permissions::from_mode(0o755);
    std::fs::set_permissions(&script, mode).expect("executable");
    script
}

/// The settings of an installed unit, as lines.
fn unit(name: &str) -> BTreeSet<String> {
    let text = std::fs::read_to_string(format!("/usr/lib/systemd/system/{name}")).expect("a unit");
    let settings = text.lines().filter(|line| !line.starts_with('#'));
    settings.map(str::to_owned).collect()
}

/// The shop's unit is valid, and is as restricted as the node's except for the privileged ports.
fn check_units() {
    let units = ["usher-serve@tickets.example.service", "usher.service"];
    let said = run("systemd-analyze", &[&["verify", "--man=no"], &units[..]].concat());
    let said = said.expect("valid units");
    assert!(!said.contains("usher"), "{said}");
    let (shop, node) = (unit("usher-serve@.service"), unit("usher.service"));
    let own = [
        "Description=",
        "Documentation=",
        "EnvironmentFile=",
        "ExecStart=",
        "StateDirectory=",
    ];
    let is_common = |line: &&String| !own.iter().any(|key| line.starts_with(key));
    let added: Vec<&String> = shop.difference(&node).filter(is_common).collect();
    let missing: Vec<&String> = node.difference(&shop).filter(is_common).collect();
    assert_eq!(
        added,
        [
            "After=usher.service",
            "AmbientCapabilities=CAP_NET_BIND_SERVICE",
            "CapabilityBoundingSet=CAP_NET_BIND_SERVICE",
            "Conflicts=usher.service",
            "ReadWritePaths=-/mnt",
        ]
    );
    assert_eq!(
        missing,
        [
            "AmbientCapabilities=",
            "CapabilityBoundingSet=",
            "ConfigurationDirectory=usher",
            "ConfigurationDirectoryMode=0750",
        ]
    );
}

struct Process(std::process::Child);

impl Drop for Process {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Runs the command of the shop's unit. Root then gets a link without naming the directory, and leaves no file of its
/// own there.
async fn check_setup(as_service: &Path) {
    run("install", &["-d", "-o", "usher", "-g", "usher", SHOP_DIR]).expect("a state directory");
    let [listen, admin, peer] = [(); 3].map(|()| free_address().expect("a port"));
    let options = format!("--behind-proxy --listen {listen} --admin {admin} --peer {peer}");
    let unit = unit("usher-serve@.service");
    let start = unit
        .iter()
        .find_map(|line| line.strip_prefix("ExecStart=/usr/bin/usher "));
    let words = start.expect("a command").replace("%i", "tickets.example");
    let words = words.replace("$SERVE_OPTIONS", &options);
    let shop = Command::new(as_service).args(words.split(' ')).spawn();
    let _shop = Process(shop.expect("it starts"));
    eventually(async || std::net::TcpStream::connect(listen).map_err(|it| it.to_string())).await;
    let link = run("/usr/bin/usher", &["setup-link"]).expect("a link");
    assert!(link.contains("https://tickets.example/setup?"), "{link}");
    let foreign = run("find", &[SHOP_DIR, "!", "-user", "usher"]);
    assert_eq!(foreign.as_deref(), Ok(""));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_package_is_installed_serves_an_event_and_is_removed() {
    if let Some(obstacle) = obstacle() {
        return test_programs::skip(obstacle);
    }
    let Some(lintian) = test_programs::debian("lintian", "lintian") else {
        return;
    };
    let package = build();
    let package = package.to_str().expect("a path in UTF-8");
    let lintian = lintian.to_str().expect("a path in UTF-8");
    // This part looks up millions of words in the program, and never reports an error.
    let skipped = "--dont-check-part=binaries/spelling";
    let options = ["--allow-root", "--fail-on", "error", skipped, package];
    run(lintian, &options).expect("no error of lintian");

    let fields = run("dpkg-deb", &["--field", package, "Depends"]).expect("its fields");
    // Without it, no payment provider and no mail server can be verified.
    assert!(fields.contains("ca-certificates"), "{fields}");
    if test_programs::debian("update-ca-certificates", "ca-certificates").is_none() {
        return;
    }
    if test_programs::debian("systemd-analyze", "systemd").is_none() {
        return;
    }
    let installed = Installed;
    apt(&["install", "--no-install-recommends", package]).expect("installed");
    check_units();
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan::new(1, 1, dir.path());
    let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    cluster.nodes[0].program = Some(service(dir.path()));
    let owned = dir.path().to_str().expect("a path in UTF-8");
    run("chown", &["--recursive", "usher:usher", owned]).expect("owned by the service");
    cluster.start_node(0).expect("a node");
    cluster.initialize().await.expect("the node is ready");
    let sections = json!([{"name": "Stalls", "price": 2_500, "rows": 2, "seats_per_row": 4}]);
    let event = open_event::event_on_sale(
        "Concert",
        "Club",
        60,
        TicketLimits {
            per_order: 4,
            per_buyer: 4,
        },
        sections,
    );
    let event = open_event::create(&cluster.http_addresses(), &event).await;
    event.expect("an event on sale");
    cluster.stop().await;
    check_setup(&service(dir.path())).await;

    drop(installed);
    assert!(!Path::new("/usr/bin/usher").exists(), "removed");
}
