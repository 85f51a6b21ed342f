//! The steps on disk by which a node replaces itself after the loss of its data (ADR 0108).

use std::io;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;

use ops::backup::data_dir::READ_MODEL;
use raft_node::platform::Platform;
use server::RunError;

use crate::CliError;

pub(crate) fn is_damage(error: &RunError) -> bool {
    match error {
        RunError::Start(error) => error.is_damage(),
        error => matches!(error, RunError::Damaged(_)),
    }
}

/// Moves the node's data into a folder of the data directory, which may be a mount point.
pub(crate) fn move_aside(data_dir: &Path, error: &RunError) -> Result<(), CliError> {
    let folder = format!("damaged-{}", Platform::os_clock().now_ms());
    let aside = ops::backup::data_dir::move_aside(data_dir, &folder)?;
    tracing::warn!(%error, to = %aside.display(), "the damaged data was moved aside; delete it when this node is ready");
    Ok(())
}

/// Gives the empty directory of a stopped node to its replacement.
pub(crate) async fn assign_id(data_dir: &Path, id: u64) -> Result<(), CliError> {
    let platform = Platform::os(data_dir).map_err(in_file(data_dir))?;
    let assigned = raft_node::storage::assign_id(&*platform.disk, id).await;
    assigned.map_err(|error| RunError::Start(error.into()))?;
    // It names the former id.
    let read_model = data_dir.join(READ_MODEL);
    if read_model.exists() {
        std::fs::remove_dir_all(&read_model).map_err(in_file(&read_model))?;
    }
    tracing::warn!(id, "this node's former data is lost; it goes on under a new id");
    Ok(())
}

/// Runs this program again in the same process, so that its supervisor notices nothing. Returns only if that fails.
pub(crate) fn restart() -> CliError {
    let error = match std::env::current_exe() {
        Ok(program) => Command::new(program).args(std::env::args_os().skip(1)).exec(),
        Err(error) => error,
    };
    CliError::Failed(format!("start this node again; it cannot do so by itself: {error}"))
}

fn in_file(path: &Path) -> impl FnOnce(io::Error) -> CliError {
    move |source| CliError::File {
        path: path.to_owned(),
        source,
    }
}
