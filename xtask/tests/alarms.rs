//! Goal: every alarm in `deploy/prometheus/alerts.yml` can be raised, and a healthy cluster raises none.
//!
//! Method: Prometheus' own tool evaluates the rules with the series in `deploy/prometheus/tests.yml`.

use std::path::Path;
use std::process::Command;

#[test]
fn alarms_are_raised_when_they_should_be() {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy/prometheus");
    let read = |name| std::fs::read_to_string(dir.join(name)).expect("it is in deploy/");
    let (rules, tests) = (read("alerts.yml"), read("tests.yml"));
    let alarms = rules.lines().filter_map(|line| line.trim().strip_prefix("- alert: "));
    for alarm in alarms {
        assert!(tests.contains(&format!("\"{alarm}\"")), "{alarm} is not tested");
    }
    let Some(promtool) = test_programs::debian("promtool", "prometheus") else {
        return;
    };
    let tested = Command::new(promtool)
        .args(["test", "rules"])
        .arg(dir.join("tests.yml"))
        .output()
        .expect("promtool starts");
    let said = [tested.stdout, tested.stderr].concat();
    assert!(tested.status.success(), "{}", String::from_utf8_lossy(&said));
}
