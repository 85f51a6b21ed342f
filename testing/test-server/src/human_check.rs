//! A service that recognizes people by answers that begin with `person`, each once, and cannot be reached for
//! `unreachable`.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use base::config::human_check::{Attempt, HumanCheck, Widget};
use futures::FutureExt;
use futures::future::BoxFuture;

pub struct ScriptedHumanCheck {
    widget: Widget,
    /// The answers that were accepted, and the attempt that each was accepted for.
    accepted: Mutex<HashMap<String, Attempt>>,
}

impl ScriptedHumanCheck {
    pub fn new() -> Arc<Self> {
        Arc::new(Self {
            widget: Widget {
                script: "https://check.example/api.js".to_owned(),
                class: "check".to_owned(),
                site_key: "0x4A".to_owned(),
                origins: "https://check.example https://frames.example".to_owned(),
            },
            accepted: Mutex::default(),
        })
    }

    fn judge(&self, answer: &str, attempt: Attempt) -> bool {
        let mut accepted = self.accepted.lock().expect("no panics under the lock");
        answer.starts_with("person") && *accepted.entry(answer.to_owned()).or_insert(attempt) == attempt
    }
}

impl HumanCheck for ScriptedHumanCheck {
    fn widget(&self) -> &Widget {
        &self.widget
    }

    fn verify<'a>(&'a self, answer: &'a str, attempt: Attempt) -> BoxFuture<'a, Result<bool, String>> {
        let verdict = match answer {
            "unreachable" => Err("no answer before the deadline".to_owned()),
            answer => Ok(self.judge(answer, attempt)),
        };
        std::future::ready(verdict).boxed()
    }
}
