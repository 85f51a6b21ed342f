//! Hall plan exports, the document of the shop's seat map, and the path to a seat.

use std::sync::Arc;

use api_types::halls::PlanQuery;
use api_types::problem::{Code, Problem};
use base::Context;
use base::address_block::AddressBlock;
use base::caches::halls::ExportedPlans;
use base::halls::find::{parse_document, unknown};
use base::halls::load_hall as hall;
use bytes::Bytes;
use charts::formats::{self, Format};
use charts::{Chart, Point};

/// A hall plan in one of the supported formats.
pub struct ExportedPlan {
    pub format: Format,
    pub text: Bytes,
    /// A text that lists the features of the hall plan that are missing from the export, because the export format
    /// cannot express them.
    pub lost: Arc<str>,
}

/// Exports the hall plan `id`.
pub async fn export(
    context: &Context,
    cache: &ExportedPlans,
    client: Option<AddressBlock>,
    id: &str,
    query: PlanQuery,
) -> Result<ExportedPlan, Problem> {
    let format = Format::parse(query.format.as_deref().unwrap_or("usher"))
        .ok_or_else(|| Problem::new(Code::QUERY_INVALID, "usher, pretix, csv or svg").at("format"))?;
    let loaded = hall(context, client, id).await?;
    let document = parse_document(id)?;
    let stored = context.load_document(document).await?;
    let stored = stored.ok_or_else(unknown)?.bytes();
    let write = move || {
        let chart: Chart = serde_json::from_slice(&stored).map_err(|_| unknown())?;
        let exported = formats::export(format, &chart, &loaded.hall);
        Ok((Bytes::from(exported.text), summary(&exported.lost).into()))
    };
    let (now, calculations) = (context.backend.now(), &context.calculations);
    let exported = cache.get((document, format as u8), now, calculations, client, write);
    let (text, lost) = exported.await?;
    Ok(ExportedPlan { format, text, lost })
}

/// The JSON document of the shop's seat map, compressed.
pub async fn gzipped_map(context: &Context, client: Option<AddressBlock>, id: &str) -> Result<Bytes, Problem> {
    let loaded = hall(context, client, id).await?;
    match loaded.known_map() {
        Some(map) => Ok(map),
        None => context.calculations.run(client, move || loaded.map()).await,
    }
}

/// The path from the door to a seat. Empty if the hall has no doors.
pub async fn way(
    context: &Context,
    client: Option<AddressBlock>,
    id: &str,
    seat: String,
) -> Result<Arc<[Point]>, Problem> {
    let loaded = hall(context, client, id).await?;
    let unknown = || Problem::new(Code::SEAT_UNKNOWN, "the hall has no such seat").at("seat");
    loaded.chair(&seat).ok_or_else(unknown)?;
    match loaded.known_way(&seat) {
        Some(way) => Ok(way),
        None => {
            let find = move || loaded.find_way(&seat);
            let way = context.calculations.run(client, find).await?;
            way.ok_or_else(unknown)
        }
    }
}

/// Joins the descriptions of the hall plan features that an export format cannot express into the value of a response
/// header. The list is cut off after 2,000 bytes, because proxies may accept only 4 kB of headers.
fn summary(lost: &[String]) -> String {
    const BYTES_MAX: usize = 2_000;
    let mut bytes = 0;
    let fitting = lost.iter().take_while(|what| {
        bytes += what.len() + "; ".len();
        bytes <= BYTES_MAX
    });
    let mut named: Vec<String> = fitting.cloned().collect();
    if named.len() < lost.len() {
        named.push(format!("and {} more", lost.len() - named.len()));
    }
    named.join("; ")
}
