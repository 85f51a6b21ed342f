//! The state that the pages of the setup share.

use std::sync::OnceLock;

use server::config::{Config, ConfigError};
use tokio::sync::Mutex;

use super::form::Form;
use crate::CliError;
use crate::serve::answers::Answers;
use crate::serve::draft::Draft;
use crate::serve::opener::{Opened, Opener};

pub struct Setup {
    pub draft: Draft,
    pub opener: Opener,
    /// Held while a form is processed, so that each form sees the answers of the previous one.
    pub turn: Mutex<()>,
    /// Once it is set, the setup's files are gone and must not be written again.
    pub opened: OnceLock<Opened>,
}

impl Setup {
    pub fn new(draft: Draft, opener: Opener) -> Self {
        Self {
            draft,
            opener,
            turn: Mutex::new(()),
            opened: OnceLock::new(),
        }
    }

    /// The settings that the answers would give, if the form has no error. Otherwise, and if a node would refuse them,
    /// the form says why.
    pub fn settings(&self, answers: &Answers, form: &mut Form) -> Option<Config> {
        if form.is_refused() {
            return None;
        }
        match self.draft.candidate(answers) {
            Ok(config) => return Some(config),
            Err(CliError::Config(ConfigError::Field { field, reason })) if field == "shop_name" => {
                form.refuse(field, format!("The name {reason}."));
            }
            Err(error) => form.fail(format!("The settings cannot be used: {error}.")),
        }
        None
    }

    /// Stores the answers, and returns whether it did. If not, the form says why.
    pub fn save(&self, answers: &Answers, form: &mut Form) -> bool {
        if self.settings(answers, form).is_some()
            && let Err(error) = self.draft.store(answers)
        {
            form.fail(format!("Your answers could not be saved: {error}."));
        }
        !form.is_refused()
    }
}
