//! Four invented halls, for trying things out and as examples: `usher chart example theatre`.

mod arena;
mod bowl;
mod club;
mod stadium;

use crate::Chart;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Example {
    /// 600 people: a standing floor, tables and a balcony.
    Club,
    /// 1,251 chairs on three floors, with curved rows.
    Theatre,
    /// 15,000 people: a stage at one end, a standing floor and two rings of seats.
    Arena,
    /// 70,000 chairs in two rings round a pitch.
    Stadium,
}

impl Example {
    pub const ALL: [Self; 4] = [Self::Club, Self::Theatre, Self::Arena, Self::Stadium];

    pub fn name(self) -> &'static str {
        match self {
            Self::Club => "club",
            Self::Theatre => "theatre",
            Self::Arena => "arena",
            Self::Stadium => "stadium",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|example| example.name() == name)
    }

    pub fn chart(self) -> Chart {
        match self {
            Self::Club => club::chart(),
            Self::Theatre => serde_json::from_str(include_str!("theatre.json")).expect("the file is a chart"),
            Self::Arena => arena::chart(),
            Self::Stadium => stadium::chart(),
        }
    }
}
