//! Changes after the cursor, written in one transaction with the new cursor.

use std::time::Instant;

use api_types::record::ChangesView;
use tokio_postgres::Client;

use crate::nodes::Nodes;
use crate::sections::Sections;
use crate::{Error, state, tables};

/// `requested_at`: when the request for `changes` was sent.
pub async fn write(
    client: &Client,
    nodes: &mut Nodes,
    changes: &ChangesView,
    requested_at: Instant,
) -> Result<(), Error> {
    client.batch_execute("BEGIN").await?;
    tables::replace(client, &changes.page).await?;
    let mut sections = Sections::outdated(client, &changes.page.sections).await?;
    while let Some(page) = sections.next(nodes, &changes.cursor).await? {
        tables::replace(client, &page).await?;
    }
    let complete_at = (changes.behind == 0).then_some(requested_at);
    state::commit(client, &changes.cursor, complete_at).await
}
