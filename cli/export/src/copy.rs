//! A copy of the whole record. It is collected in temporary tables, and replaces the rows of the record in one
//! transaction, so readers see the previous record until then, and their views and grants stay.

use std::time::Instant;

use api_types::record::{CustomerRow, OrderContactRow, Page, Rows, Table};
use tokio_postgres::Client;

use crate::nodes::Nodes;
use crate::progress::Progress;
use crate::sections::Sections;
use crate::{Error, state, tables};

/// Of the temporary tables.
const PREFIX: &str = "copy_";

/// Returns the cursor from which the changes have to be followed.
pub async fn run(client: &Client, nodes: &mut Nodes) -> Result<String, Error> {
    let started = Instant::now();
    let start = nodes.start().await?;
    let mut progress = Progress::new(start.size);
    // An interrupted copy of this session has left its tables.
    client.batch_execute("DISCARD TEMP").await?;
    for Table { name, .. } in copied_tables() {
        let create = format!("CREATE TEMPORARY TABLE {PREFIX}{name} (LIKE {name})");
        client.batch_execute(&create).await?;
    }
    let mut next = Some(start.position);
    while let Some(position) = next {
        let part = nodes.copy(&start.cursor, &position).await?;
        collect(client, &part.page, &mut progress).await?;
        let mut sections = Sections::all(&part.page.sections);
        while let Some(page) = sections.next(nodes, &start.cursor).await? {
            collect(client, &page, &mut progress).await?;
        }
        next = part.position;
    }
    drop(progress);
    tracing::info!("all rows are received; filling the tables and their indexes");
    client.batch_execute("BEGIN; SET LOCAL work_mem = '64MB'").await?;
    for table in copied_tables() {
        let (name, key, columns) = (table.name, table.key.join(", "), table.columns.join(", "));
        // Of a row that was received twice, either version will do: if they differ, a fact after the cursor replaces
        // it.
        let replace = format!(
            "DELETE FROM {name};
            INSERT INTO {name} ({columns}) SELECT DISTINCT ON ({key}) {columns} FROM {PREFIX}{name} ORDER BY {key};
            DROP TABLE {PREFIX}{name};
            ANALYZE {name}"
        );
        client.batch_execute(&replace).await?;
    }
    state::commit(client, &start.cursor, Some(started)).await?;
    tracing::info!("the copy is complete after {:.1?}", started.elapsed());
    Ok(start.cursor)
}

async fn collect(client: &Client, page: &Page, progress: &mut Progress) -> Result<(), Error> {
    tables::insert(client, PREFIX, &page.rows).await?;
    progress.add(page.rows.orders.len() + page.rows.seats.len());
    Ok(())
}

/// Personal data is compared with the cluster instead.
fn copied_tables() -> impl Iterator<Item = &'static Table> {
    let personal = [CustomerRow::TABLE, OrderContactRow::TABLE];
    Rows::TABLES.iter().filter(move |it| !personal.contains(it))
}
