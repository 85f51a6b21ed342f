//! The results of `usher bench years` as text.

use super::Measured;
use crate::bench::harness::print_line;

const MIB: f64 = 1_048_576.0;

pub(super) fn print(first: &Measured, last: &Measured) {
    let row = |name: &str, decimals: usize, value: &dyn Fn(&Measured) -> f64| {
        let (first, last) = (value(first), value(last));
        let ratio = if first > 0.0 {
            format!("{:.2}", last / first)
        } else {
            "-".to_owned()
        };
        print_line(format!("{name:<36}{first:>12.decimals$}{last:>12.decimals$}{ratio:>8}"));
    };
    print_line(format!("{:<36}{:>12}{:>12}{:>8}", "", "a tenth", "all", "ratio"));
    row("events", 0, &|it| it.events.into());
    row("archived events", 0, &|it| it.archived_events as f64);
    row("paid orders", 0, &|it| it.orders as f64);
    row("time to sell and archive (s)", 0, &|it| it.seconds);
    row("memory while running (MiB)", 0, &|it| it.running_mib as f64);
    row("memory at most (MiB)", 0, &|it| it.running_peak_mib as f64);
    row("memory after a restart (MiB)", 0, &|it| it.restarted_mib as f64);
    row("snapshots (MiB)", 2, &|it| it.snapshot_bytes as f64 / MIB);
    row("start until ready (ms)", 0, &|it| it.start_ms);
    row("CPU time of a sign-in (µs)", 0, &|it| it.sign_in_us);
    row("CPU time of a reservation (µs)", 0, &|it| it.reservation_us);
    for folder in last.disk_bytes.keys() {
        let size = |it: &Measured| it.disk_bytes.get(folder).copied().unwrap_or(0) as f64 / MIB;
        row(&format!("disk: {folder}/ (MiB)"), 1, &size);
    }
    print_line(format!(
        "{} archived orders were compared, and read the same as before",
        last.compared_orders
    ));
}
