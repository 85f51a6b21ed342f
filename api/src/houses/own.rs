//! `/api/v1/house`: the house for which the caller works.

use axum::extract::State;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use catalogue::{CatalogueCommand, HOUSE_BYTES_MAX, House};
use people::limits::HOUSES_PER_FOUNDER_MAX;
use people::{HouseId, HouseRole};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::face::Face;
use crate::auth::rights::role_name;
use crate::auth::{AuditContext, Caller, ChosenHouse, Rights, Role, Task};
use crate::extract::{Json, Query};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

/// Texts with many ends of lines and quotation marks are longer in JSON.
const REQUEST_BYTES_MAX: usize = 2 * HOUSE_BYTES_MAX;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct HouseView {
    pub house_id: String,
    /// The caller's role: `everything`, `sale`, `box_office`, `gate` or `numbers`.
    pub role: String,
    /// What the caller may do: `figures`, `sale`, `orders`, `people`, `tickets`, `doors`, `house`.
    pub may: Vec<String>,
    /// Every change adds 1; 0 if the house says nothing about itself.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub revision: u64,
    pub face: Face,
    /// All houses of the caller. The first one is meant by requests without the header `Usher-House`.
    pub houses: Vec<HouseSummary>,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct HouseSummary {
    pub house_id: String,
    /// Null while it has no name.
    pub name: Option<String>,
    pub role: String,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HouseChange {
    /// The revision that was read and is replaced.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    revision: u64,
    face: Face,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShowQuery {
    event_id: Option<String>,
}

/// The caller's house, and what the caller may do there.
#[utoipa::path(get, path = "/api/v1/house", tag = "houses",
    params(("event_id" = Option<String>, Query, description = "the house that runs this event"),
        ("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, body = HouseView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<ShowQuery>,
) -> Result<axum::Json<HouseView>, Problem> {
    let rights = state.rights(&caller);
    let house = match query.event_id {
        None => {
            caller.require_all_events()?;
            rights.house(chosen, Task::Figures)?
        }
        Some(id) => {
            let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id");
            let event = text::parse_event(&id).ok_or_else(unknown)?;
            let record = state.event_to_change(event).await?;
            rights.require(Task::Figures, &record)?;
            HouseId(record.organizer)
        }
    };
    Ok(axum::Json(state.house_view(&rights, house)))
}

/// Changes what the house says about itself. Refused if somebody else has changed it since it was read.
#[utoipa::path(patch, path = "/api/v1/house", tag = "houses", request_body = HouseChange,
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, body = HouseView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    Json(request): Json<HouseChange, REQUEST_BYTES_MAX>,
) -> Result<axum::Json<HouseView>, Problem> {
    caller.require_all_events()?;
    let rights = state.rights(&caller);
    let house = rights.house(chosen, Task::House)?;
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    let known = state.backend.house(house);
    let known = known.map_or(House::default(), |known| (*known).clone());
    if known.name.is_empty() {
        state.check_houses_founded(&caller, house)?;
    }
    let mut content = known.clone();
    request.face.apply(&state, &mut content)?;
    if content == known && request.revision == known.revision {
        return Ok(axum::Json(state.house_view(&rights, house)));
    }
    content.revision = request.revision.saturating_add(1);
    let about = format!("{} {:?}", text::id(house.0), content.name);
    let entry = audit.entry(&state, "house.change", about);
    let content = Box::new(content);
    let command = CatalogueCommand::SaveHouse { house, content };
    let committed = state.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    // The answer is read from this node's replica.
    state.backend.catch_up(SYSTEM, deadline).await?;
    Ok(axum::Json(state.house_view(&rights, house)))
}

impl AppState {
    /// Limits the houses that an organizer gets by leaving them. A house without a name cannot invite, so its founder cannot leave it.
    /// Operators can name any house.
    fn check_houses_founded(&self, caller: &Caller, house: HouseId) -> Result<(), Problem> {
        let (own, number) = read_people(&*self.backend, |people, _| {
            people.own_house_with_number(caller.person)
        });
        if caller.role == Role::Organizer && own == house && number > HOUSES_PER_FOUNDER_MAX {
            let detail = format!(
                "an organizer can found {HOUSES_PER_FOUNDER_MAX} houses; an operator can give this one its name"
            );
            return Err(Problem::new(Code::HOUSES_MAX, detail));
        }
        Ok(())
    }

    fn house_view(&self, rights: &Rights, house: HouseId) -> HouseView {
        let tasks = Task::ALL.into_iter();
        let tasks = tasks.filter(|task| rights.may_in(*task, house));
        let mut houses = rights.houses().iter();
        let role = houses.find_map(|(known, role)| (*known == house).then_some(*role));
        let known = self.backend.house(house);
        HouseView {
            house_id: text::id(house.0),
            // Operators are no members.
            role: role_name(role.unwrap_or(HouseRole::Everything)).to_owned(),
            may: tasks.map(|task| task.name().to_owned()).collect(),
            revision: known.as_ref().map_or(0, |known| known.revision),
            face: known.map_or(Face::default(), |known| Face::of(&known)),
            houses: rights
                .houses()
                .iter()
                .map(|(house, role)| HouseSummary {
                    house_id: text::id(house.0),
                    name: self.house_name(*house),
                    role: role_name(*role).to_owned(),
                })
                .collect(),
        }
    }

    /// `None` while the house has no name.
    pub(super) fn house_name(&self, house: HouseId) -> Option<String> {
        let known = self.backend.house(house)?;
        Some(known.name.clone()).filter(|name| !name.is_empty())
    }
}
