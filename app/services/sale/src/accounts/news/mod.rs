//! Consent to the news of a house. Usher sends no newsletters: the house exports the people who have agreed.

pub mod consent;
pub mod link;
