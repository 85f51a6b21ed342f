//! Import of a hall plan from an uploaded file.

use api_types::halls::{ChartAnswer, UploadQuery};
use api_types::problem::{Code, Problem};
use base::Context;
use base::address_block::AddressBlock;
use base::auth::AuditContext;
use bytes::Bytes;
use catalogue::text;
use charts::formats::{Draft, Format, Options, Side};
use people::HouseId;

use super::charts::{chart_answer, refusal, written};
use super::upload;

/// Validates a hall plan and stores it for `house`, which [`upload::authorize`] has returned.
///
/// With `query.check` nothing is stored, and the result has no `chart_id`.
pub async fn create(
    context: &Context,
    house: HouseId,
    client: Option<AddressBlock>,
    audit: &AuditContext,
    query: UploadQuery,
    file: Bytes,
) -> Result<ChartAnswer, Problem> {
    let format = query.format.as_deref().map(|name| {
        let unknown = || Problem::new(Code::QUERY_INVALID, "usher, pretix, csv or svg").at("format");
        Format::parse(name).ok_or_else(unknown)
    });
    let format = format.transpose()?;
    let stage = query.stage.as_deref().map(Side::parse).transpose();
    let stage = stage.map_err(|fault| Problem::new(Code::QUERY_INVALID, fault.detail).at("stage"))?;
    let name = query.name.unwrap_or_else(|| "Hall".to_owned());
    let read = move || {
        let options = Options {
            format,
            name: &name,
            stage,
        };
        let draft = Draft::read(&file, &options).map_err(|faults| refusal(&faults))?;
        let understood = query.plan.then(|| written(&draft.chart));
        draft.check().map_err(|faults| match understood {
            Some(plan) => refusal(&faults).with("plan", plan),
            None => refusal(&faults),
        })
    };
    let permit = context.admit_upload(client).await?;
    let mut imported = permit.read(read).await??;
    let notes = std::mem::take(&mut imported.notes);
    let hall = &imported.hall;
    let plan = query.plan.then(|| written(&imported.chart));
    if query.check {
        let answer = chart_answer(hall, notes, None);
        return Ok(ChartAnswer { plan, ..answer });
    }
    let document = serde_json::to_vec(&imported.chart)
        .map_err(|_| Problem::new(Code::INTERNAL, "the plan could not be written"))?;
    let audit_entry = audit.entry(context, "chart.create", format!("{:?}", hall.name));
    let stored = upload::store(context, document.into(), house, audit_entry);
    let id = text::id(stored.await?.0);
    let answer = chart_answer(hall, notes, Some(id));
    Ok(ChartAnswer { plan, ..answer })
}
