//! Check of the free space for the data directory.

use std::sync::Arc;

use ops::backup::space::existing_ancestor;

use super::finding::Finding;
use super::target::Target;

/// Leaves time to act before the node's reserve is reached.
const WARNING_FREE_PERCENT: u64 = 10;
const REMEDY: &str = "free some space, or enlarge the disk (docs/operators/node-health.md)";

pub async fn check(target: Arc<Target>) -> Vec<Finding> {
    let dir = &target.config.data_dir;
    let space = existing_ancestor(dir).and_then(|dir| Ok(rustix::fs::statvfs(&dir)?));
    let space = match space {
        Ok(space) => space,
        Err(error) => {
            let text = format!("{}: {error}", dir.display());
            return vec![Finding::failed(
                "disk",
                text,
                "check data_dir, and that its disk is mounted",
            )];
        }
    };
    let mib = |blocks: u64| blocks.saturating_mul(space.f_frsize) >> 20;
    let (free_mib, total_mib) = (mib(space.f_bavail), mib(space.f_blocks));
    let text = format!("{free_mib} of {total_mib} MiB are free for {}", dir.display());
    vec![if free_mib < target.config.health.keep_free_mib {
        Finding::failed("disk", format!("{text}, less than health.keep_free_mib"), REMEDY)
    } else if free_mib < total_mib / 100 * WARNING_FREE_PERCENT {
        Finding::warning("disk", format!("only {text}"), REMEDY)
    } else {
        Finding::ok("disk", text)
    }]
}
