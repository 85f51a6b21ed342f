//! Questions for ticket holders: their names, and the organizer's own questions. The answers are personal data and
//! belong to the people's store.

/// A question at the checkout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// Answers refer to it. It stays when the text is corrected.
    pub id: u32,
    pub kind: QuestionKind,
    pub text: String,
    /// The answers to choose from; empty for all other kinds.
    pub options: Vec<String>,
    /// Whether people can pay without an answer.
    pub is_optional: bool,
    /// Whether the buyer answers once for the order, instead of for each ticket.
    pub is_per_order: bool,
    /// Names of the areas for which it is asked. Empty: for all admissions. Since cluster version 6.
    pub areas: Vec<String>,
    /// Names of the ticket types for which it is asked. Empty: for all. Since cluster version 7.
    pub ticket_types: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionKind {
    /// Who will use the ticket. Stands on the ticket and in the lists of the doors.
    Name,
    Text,
    Choice,
    /// Something to agree to.
    Consent,
    /// A calendar date. Since cluster version 6.
    Date,
}
