//! Statements that write rows. All rows are added with `COPY`, after those that they replace were deleted.

use api_types::record::{Cell, Page, Rows, Table};
use bytes::Bytes;
use futures::SinkExt;
use tokio_postgres::Client;

use crate::Error;

/// Adds the rows to the tables whose names begin with `prefix`.
pub async fn insert(client: &Client, prefix: &str, rows: &Rows) -> Result<(), Error> {
    for table in Rows::TABLES {
        let lines = lines(rows, table);
        if lines.is_empty() {
            continue;
        }
        let (name, columns) = (table.name, table.columns.join(", "));
        let copy = format!("COPY {prefix}{name} ({columns}) FROM STDIN");
        let mut sink = Box::pin(client.copy_in::<_, Bytes>(&copy).await?);
        sink.send(Bytes::from(lines)).await?;
        sink.as_mut().finish().await?;
    }
    if !rows.events.is_empty() {
        // One unknown zone would make `AT TIME ZONE` fail in every query over all events.
        let update = format!(
            "UPDATE {prefix}events SET time_zone = 'UTC' WHERE id = ANY ($1::text[]::uuid[])
            AND lower(time_zone) NOT IN (SELECT lower(name) FROM pg_timezone_names)"
        );
        let events: Vec<_> = rows.events.iter().map(|row| &row.id).collect();
        client.execute(&update, &[&events]).await?;
    }
    Ok(())
}

/// Replaces the rows of everything that the page contains.
pub async fn replace(client: &Client, page: &Page) -> Result<(), Error> {
    let rows = &page.rows;
    let deleted: Vec<_> = page.deleted_events.iter().collect();
    let events: Vec<_> = rows.events.iter().map(|row| &row.id).collect();
    let phases: Vec<_> = rows.phases.iter().map(|row| &row.id).collect();
    let orders: Vec<_> = rows.orders.iter().map(|row| &row.id).collect();
    let tickets: Vec<_> = rows.tickets.iter().map(|row| &row.id).collect();
    // An event with paid orders cannot be deleted, but one with imported tickets can.
    for (table, column, ids) in [
        ("events", "id", &deleted),
        ("phases", "id", &deleted),
        ("ticket_types", "event_id", &deleted),
        ("days", "event_id", &deleted),
        ("area_days", "event_id", &deleted),
        ("sections", "event_id", &deleted),
        ("seats", "event_id", &deleted),
        ("tickets", "event_id", &deleted),
        ("scans", "event_id", &deleted),
        ("events", "id", &events),
        ("phases", "id", &phases),
        ("ticket_types", "event_id", &events),
        ("days", "event_id", &events),
        ("area_days", "event_id", &events),
        ("orders", "id", &orders),
        ("order_items", "order_id", &orders),
        ("payments", "order_id", &orders),
        ("postings", "order_id", &orders),
        ("receipts", "order_id", &orders),
        ("tickets", "id", &tickets),
        ("scans", "ticket_id", &tickets),
    ] {
        if !ids.is_empty() {
            let delete = format!("DELETE FROM {table} WHERE {column} = ANY ($1::text[]::uuid[])");
            client.execute(&delete, &[ids]).await?;
        }
    }
    delete_places(client, rows).await?;
    insert(client, "", rows).await
}

async fn delete_places(client: &Client, rows: &Rows) -> Result<(), Error> {
    if !rows.sections.is_empty() {
        let keys = rows.sections.iter();
        let keys = keys.map(|row| (&row.event_id, i32::from(row.section_no)));
        let (events, sections): (Vec<_>, Vec<_>) = keys.unzip();
        let delete = "DELETE FROM sections WHERE (event_id, section_no) IN
            (SELECT * FROM unnest($1::text[]::uuid[], $2::integer[]))";
        client.execute(delete, &[&events, &sections]).await?;
    }
    if !rows.seats.is_empty() {
        let keys = rows.seats.iter();
        let keys = keys.map(|row| (&row.event_id, i32::from(row.section_no), i32::from(row.seat_no)));
        let (events, sections, seats): (Vec<_>, Vec<_>, Vec<_>) = keys.collect();
        let delete = "DELETE FROM seats WHERE (event_id, section_no, seat_no) IN
            (SELECT * FROM unnest($1::text[]::uuid[], $2::integer[], $3::integer[]))";
        client.execute(delete, &[&events, &sections, &seats]).await?;
    }
    Ok(())
}

/// A table's rows in the text format of `COPY`.
pub fn lines(rows: &Rows, table: &Table) -> String {
    let mut lines = String::new();
    rows.visit(table, &mut |cells| {
        for (at, cell) in cells.iter().enumerate() {
            match *cell {
                Cell::Null => lines.push_str("\\N"),
                Cell::Text(text) => push_text(&mut lines, text),
                Cell::Number(number) => lines.push_str(&number.to_string()),
                Cell::Flag(flag) => lines.push(if flag { 't' } else { 'f' }),
            }
            lines.push(if at + 1 < cells.len() { '\t' } else { '\n' });
        }
    });
    lines
}

fn push_text(lines: &mut String, text: &str) {
    for character in text.chars() {
        match character {
            '\\' => lines.push_str("\\\\"),
            '\t' => lines.push_str("\\t"),
            '\n' => lines.push_str("\\n"),
            '\r' => lines.push_str("\\r"),
            // PostgreSQL cannot store it.
            '\0' => lines.push(char::REPLACEMENT_CHARACTER),
            other => lines.push(other),
        }
    }
}
