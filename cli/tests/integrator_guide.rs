//! Goal: the examples of the integrator's guide work, and print what the guide says.
//!
//! Method: the `sh` blocks of all pages run as one script against `usher dev`, in the order of the guide's index. Lines
//! that begin with `# => ` are the expected output. A `python` block is saved under the file name in its first line.
//! Afterwards, the node is started again in its directory.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use crate::support::USHER;

const GUIDE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/integrators");
/// The examples poll in loops, which a defect could make endless.
const SECONDS_MAX: &str = "180";

/// A running `usher dev`. Its node and payment provider exit with it.
struct DevNode(Child);

impl DevNode {
    /// Runs the guide's command in `dir`, and waits until the node is ready.
    fn start(dir: &Path) -> Self {
        let mut command = Command::new(USHER);
        command.args(["dev", "--dir", "usher-data"]);
        command.current_dir(dir).stdout(Stdio::piped());
        let mut node = Self(command.spawn().expect("usher starts"));
        let output = node.0.stdout.as_mut().expect("the output is piped");
        let is_ready = BufReader::new(output)
            .lines()
            .any(|line| line.expect("UTF-8") == "running until Ctrl-C");
        assert!(is_ready, "usher dev has exited");
        node
    }

    /// Stops it as Ctrl-C does.
    fn stop(mut self) {
        let kill = format!("kill -INT {}", self.0.id());
        let sent = Command::new("bash").args(["-c", &kill]).status();
        assert!(sent.expect("bash starts").success());
        assert!(self.0.wait().expect("it was started").success());
    }
}

/// The ids of the events that the node in `dir` lists, one per line.
fn event_ids(dir: &Path) -> String {
    let command = r#"curl -sS --fail "http://$http/api/v1/events" | jq -r '.events[].event_id'"#;
    ask_node(dir, command)
}

/// The output of a shell command, in which `$http` is the address of the node in `dir`.
fn ask_node(dir: &Path, command: &str) -> String {
    let address = r#"http=$(grep -m1 '^http = ' usher-data/node-1.toml | cut -d'"' -f2)"#;
    let script = &format!("{address}\n{command}");
    let mut bash = Command::new("bash");
    bash.args(["-euo", "pipefail", "-c", script]);
    let output = bash.current_dir(dir).output().expect("bash starts");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).expect("UTF-8")
}

impl Drop for DevNode {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// The text of the index, and of each page that its table links to.
fn pages() -> Vec<String> {
    let read = |name: &str| fs::read_to_string(Path::new(GUIDE).join(name)).expect("a page");
    let index = read("README.md");
    let mut pages = vec![index.clone()];
    for row in index.lines().filter(|line| line.starts_with("| [")) {
        pages.push(read(row.split(['(', ')']).nth(1).expect("a link")));
    }
    let files = fs::read_dir(GUIDE).expect("the guide").count();
    assert_eq!(pages.len(), files, "the index lists every page");
    pages
}

/// Saves the guide's Python programs in `dir`, and returns its shell commands.
fn extract_examples(dir: &Path) -> String {
    let mut script = String::new();
    for page in pages() {
        for block in page.split("```").skip(1).step_by(2) {
            if let Some(commands) = block.strip_prefix("sh\n") {
                script.push_str(commands);
            } else if let Some(program) = block.strip_prefix("python\n# ") {
                let (name, source) = program.split_once('\n').expect("a file name");
                fs::write(dir.join(name), source).expect("the directory is writable");
            }
        }
    }
    script
}

#[test]
fn the_examples_of_the_integrators_guide_print_what_it_says() {
    for program in ["bash", "curl", "jq", "python3"] {
        if test_programs::debian(program, program).is_none() {
            return;
        }
    }
    let dir = tempfile::tempdir().expect("a directory");
    let script = extract_examples(dir.path());
    let expected: Vec<&str> = script.lines().filter_map(|line| line.strip_prefix("# => ")).collect();
    assert!(expected.contains(&r#"["paid",2]"#), "{expected:#?}");

    let node = DevNode::start(dir.path());
    let output = Command::new("timeout")
        .args([SECONDS_MAX, "bash", "-euo", "pipefail", "-c"])
        .arg(format!("usher() {{ \"$0\" \"$@\"; }}\n{script}"))
        .arg(USHER)
        .current_dir(dir.path())
        .output()
        .expect("bash starts");
    let printed = String::from_utf8_lossy(&output.stdout);
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!(printed.lines().collect::<Vec<_>>(), expected, "{errors}");
    assert!(output.status.success(), "{}: {errors}", output.status);

    let mut second = Command::new(USHER);
    second.args(["dev", "--dir", "usher-data"]);
    let second = second.current_dir(dir.path()).output();
    let errors = String::from_utf8(second.expect("usher starts").stderr).expect("UTF-8");
    assert!(errors.contains("is running in this directory"), "{errors}");

    // The pages and the sign-ins without credentials of `usher try` exist nowhere else.
    let trial = r#"
        ask() { curl -sS -o /dev/null -w '%{http_code} ' -H "Origin: http://$http" "$@"; }
        for page in try try/scanner; do ask "http://$http/$page"; done
        for form in seats queue office pair; do ask -d '' "http://$http/try/$form"; done"#;
    assert_eq!(ask_node(dir.path(), trial), "404 ".repeat(6));

    let events = event_ids(dir.path());
    assert!(events.lines().count() > 2, "the guide adds an event");
    node.stop();
    let _restarted = DevNode::start(dir.path());
    assert_eq!(event_ids(dir.path()), events);
}
