//! Requests and responses for hall plans and pictures.

use std::borrow::Cow;

use charts::Cause;
use locale::format::{has_number, place_name};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct UploadQuery {
    /// By default, it is detected from the body.
    #[param(pattern = "^(usher|pretix|csv|svg)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
    /// Name for a plan that contains none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The side of the drawing with the stage. By default, it is detected from the plan.
    #[param(pattern = "^(top|bottom|left|right)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<String>,
    /// Dry run: only validates the plan.
    #[serde(default)]
    pub check: bool,
    /// Also returns the plan in Usher's own format.
    #[serde(default)]
    pub plan: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ChartCategory {
    /// Prices of an event refer to it.
    pub key: String,
    pub name: String,
    /// Number of seats and general admission places.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub places: u64,
}

/// The result of reading a hall plan.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ChartAnswer {
    /// Null if the plan was only checked.
    pub chart_id: Option<String>,
    pub name: String,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub places: u64,
    /// The best one first.
    pub categories: Vec<ChartCategory>,
    /// The sections of an event in this hall.
    pub sections: Vec<String>,
    /// Assumptions and omissions, as English sentences.
    pub notes: Vec<String>,
    /// For each of the `notes`, an object with a `code` and its values. Later releases can add codes.
    #[serde(default)]
    #[schema(value_type = Vec<Object>, required = false)]
    pub note_causes: Vec<Cause>,
    /// With `plan=true`: the plan in Usher's own format.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub plan: Option<Value>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ChartSummary {
    pub chart_id: String,
    pub name: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ChartList {
    pub charts: Vec<ChartSummary>,
}

#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ListQuery {
    /// Only plans that the caller has uploaded, or uses for an event.
    #[serde(default)]
    pub own: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PictureAnswer {
    pub picture_id: String,
}

/// The location of a seat, by its labels in the hall.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PlaceView {
    /// The part of the hall.
    pub block: String,
    /// The row's label in the hall.
    pub row_label: String,
    /// The seat's label in the hall.
    pub seat_label: String,
    /// The door that leads to the seat; null if it is not known.
    pub entrance: Option<String>,
    /// `wheelchair`, `companion`, `restricted_view` and other features of the seat.
    pub features: Vec<Cow<'static, str>>,
}

impl PlaceView {
    pub fn has_numbered_row(&self) -> bool {
        has_number(&self.row_label)
    }

    /// The place in a few words, as in `Stalls F 12`.
    pub fn label(&self) -> String {
        format!("{} {} {}", self.block, self.row_label, self.seat_label)
    }

    /// As in `Stalls F 12`, or `Stalls, Row 3, Seat 12` with these words for row and seat.
    pub fn name(&self, words: [&str; 2]) -> String {
        let name = place_name(&self.block, &self.row_label, &self.seat_label, words);
        name.replace('\u{a0}', " ")
    }

    /// [`Self::name`] without commas, as released fields of the API have it.
    pub fn plain_name(&self, [row, seat]: [&str; 2]) -> String {
        if self.has_numbered_row() {
            format!("{} {row} {} {seat} {}", self.block, self.row_label, self.seat_label)
        } else {
            self.label()
        }
    }
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct PlanQuery {
    #[param(pattern = "^(usher|pretix|csv|svg)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct WayQuery {
    /// Id of a seat of an event in this hall.
    pub seat: String,
}

/// The size of a reduced copy of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PictureSize {
    Small,
    Medium,
    Large,
    /// For the header of a page.
    Logo,
}

impl PictureSize {
    /// The sizes among which a browser chooses for the picture of an event.
    pub const OF_EVENTS: [Self; 3] = [Self::Small, Self::Medium, Self::Large];

    /// The last segment of the copy's path.
    pub fn name(self) -> &'static str {
        match self {
            Self::Small => "small",
            Self::Medium => "medium",
            Self::Large => "large",
            Self::Logo => "logo",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        let mut all = Self::OF_EVENTS.into_iter().chain([Self::Logo]);
        all.find(|size| size.name() == name)
    }

    /// The largest width and height, in pixels.
    pub fn bounds(self) -> [u32; 2] {
        match self {
            Self::Small => [320, 640],
            Self::Medium => [640, 1_280],
            Self::Large => [1_080, 1_620],
            Self::Logo => [640, 160],
        }
    }

    pub fn bytes_max(self) -> usize {
        match self {
            Self::Small => 16_000,
            Self::Medium => 45_000,
            Self::Large => 80_000,
            Self::Logo => 16_000,
        }
    }
}
