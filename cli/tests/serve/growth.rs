//! The manual's page on growing to three nodes, with its commands as printed.
//!
//! Only addresses are replaced. The three machines are loopback addresses with a folder each, and the scripts `ssh` and
//! `systemctl` beside this file stand for those programs.

use std::fs::{self, File};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;

use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use toml::Table;

use super::free_address;
use crate::manual::project;
use crate::support::USHER;

const PAGE: &str = "serve-grow.md";
const HOSTS: [&str; 3] = ["127.0.0.11", "127.0.0.12", "127.0.0.13"];

pub struct Machines {
    dir: PathBuf,
    /// Those for 8080, 8090 and 8091.
    ports: [u16; 3],
    /// The nodes end when it is closed.
    _pipe: File,
    proxy: JoinSet<()>,
}

/// The texts between each `start` and the next `end` in a page for operators.
fn between(page: &str, start: &str, end: &str) -> Vec<String> {
    let text = fs::read_to_string(project().join("docs/operators").join(page)).expect("a page");
    let blocks = text.split(start).skip(1);
    blocks
        .filter_map(|rest| Some(rest.split_once(end)?.0.to_owned()))
        .collect()
}

impl Machines {
    /// Three machines with the package, and a cluster folder with the script `deploy`.
    pub fn new(dir: &Path) -> Self {
        for host in HOSTS {
            for folder in ["etc/usher", "var/lib/usher"] {
                fs::create_dir_all(dir.join(host).join(folder)).expect("a folder");
            }
        }
        fs::create_dir(dir.join("cluster")).expect("a folder");
        let created = Command::new("mkfifo").arg(dir.join("pipe")).status();
        assert!(created.expect("mkfifo starts").success());
        let pipe = File::options().read(true).write(true).open(dir.join("pipe"));
        let machines = Self {
            dir: dir.to_owned(),
            ports: [(); 3].map(|()| free_address().port()),
            _pipe: pipe.expect("a pipe"),
            proxy: JoinSet::new(),
        };
        let deploy = &between("create-a-cluster.md", "cat > deploy", "chmod +x deploy")[0];
        machines.run(&format!("touch usher.deb\ncat > deploy{deploy}chmod +x deploy"));
        machines
    }

    /// The directory of the service on the first machine.
    pub fn shop_dir(&self) -> PathBuf {
        self.dir.join(HOSTS[0]).join("var/lib/usher-shop")
    }

    /// Follows the page for the shop of this process, and puts a proxy at the shop's address. The nodes serve HTTPS
    /// with `shop.pem` in the folder `certificate`. Returns the output.
    pub async fn grow(&mut self, shop_pid: u32, shop: SocketAddr, certificate: &Path) -> String {
        fs::write(self.dir.join(HOSTS[0]).join("pid"), shop_pid.to_string()).expect("a file");
        let blocks = between(PAGE, "```sh\n", "```");
        let (copy, others) = blocks.split_first().expect("commands");
        self.run(copy);
        self.edit_settings(certificate);
        let output = self.run(&others.concat());
        for host in HOSTS {
            let log = fs::read_to_string(self.dir.join(host).join("log")).expect("a log");
            assert!(!log.contains("is closed"), "the restored shop was resumed");
        }
        let listener = TcpListener::bind(shop).await.expect("the port is free again");
        self.proxy.spawn(forward(listener, self.ports[0]));
        output
    }

    fn edit_settings(&self, certificate: &Path) {
        let file = self.dir.join("cluster/node.toml");
        let settings = fs::read_to_string(&file).expect("it was copied");
        let mut settings: Table = settings.parse().expect("TOML");
        for key in ["node_id", "acme"] {
            settings.remove(key).expect("the shop has this setting");
        }
        let changes = self.with_addresses(&between(PAGE, "```toml\n", "```")[0]);
        let folder = certificate.display();
        let https = format!("[https]\ncert = '{folder}/shop.pem'\nkey = '{folder}/shop.key'");
        settings.extend((changes + &https).parse::<Table>().expect("TOML"));
        assert!(
            !settings.contains_key("bootstrap"),
            "nodes that start before the data is moved would found an empty cluster"
        );
        fs::write(file, settings.to_string()).expect("a file");
    }

    /// Kills the first node, and waits until the others have leaders for all groups.
    pub fn kill_first(&self) {
        self.run(
            "ssh root@n1.example systemctl kill --signal=KILL usher
             export USHER_TLS_CA=certs/ca.pem USHER_TLS_CERT=certs/operator.pem USHER_TLS_KEY=certs/operator.key
             usher verify --patience 60 n2.example:8091 n3.example:8091",
        );
    }

    fn with_addresses(&self, text: &str) -> String {
        let backups = self.dir.join("backups").display().to_string();
        let mut text = text.replace("/mnt/backups", &backups);
        for node in ["1", "2", "3", "$n"] {
            text = text.replace(&format!("n{node}.example"), &format!("127.0.0.1{node}"));
        }
        let ports = [":8080", ":8090", ":8091"].into_iter().zip(self.ports);
        ports.fold(text, |text, (old, new)| text.replace(old, &format!(":{new}")))
    }

    /// Runs commands in the cluster folder until one fails.
    fn run(&self, commands: &str) -> String {
        let programs = Path::new(USHER).parent().expect("a directory").display();
        let path = std::env::var("PATH").unwrap_or_default();
        let path = format!("{}/tests/serve:{programs}:{path}", env!("CARGO_MANIFEST_DIR"));
        let script = format!("exec 2>&1\n{}", self.with_addresses(commands));
        let output = Command::new("timeout")
            .args(["600", "bash", "-ex", "-o", "pipefail", "-c", &script])
            .current_dir(self.dir.join("cluster"))
            .envs([("PATH", path), ("HTTP_PORT", self.ports[0].to_string())])
            .env("MACHINES", &self.dir)
            .output();
        let output = output.expect("there is a shell");
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        eprintln!("{text}");
        assert!(output.status.success(), "{}", output.status);
        text
    }
}

impl Drop for Machines {
    fn drop(&mut self) {
        for host in HOSTS {
            if let Ok(log) = fs::read_to_string(self.dir.join(host).join("log")) {
                eprintln!("$ usher start, at {host}\n{log}");
            }
        }
    }
}

/// Passes each connection to the first node that accepts it.
async fn forward(listener: TcpListener, port: u16) {
    let mut connections = JoinSet::new();
    while let Ok((mut client, _)) = listener.accept().await {
        connections.spawn(async move {
            for host in HOSTS {
                if let Ok(mut node) = TcpStream::connect((host, port)).await {
                    return tokio::io::copy_bidirectional(&mut client, &mut node).await.ok();
                }
            }
            None
        });
    }
}
