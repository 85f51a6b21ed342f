//! Lets a child process exit with its parent.
//!
//! The parent holds the write end of the child's standard input open. The operating system closes it when the
//! parent exits, even by SIGKILL.

use std::io::Read as _;

/// Resolves when standard input is closed.
pub async fn parent_exited() {
    let (tx, rx) = tokio::sync::oneshot::channel();
    // A plain thread, because a blocking read on the runtime's own threads would delay its shutdown.
    std::thread::spawn(move || {
        let mut ignored = [0; 64];
        while std::io::stdin().read(&mut ignored).is_ok_and(|count| count > 0) {}
        // This fails if the process is already shutting down for another reason.
        let _ = tx.send(());
    });
    let _ = rx.await;
}
