//! The state that the trial shares with its pages: the node, the samples and their progress.

use std::net::SocketAddr;
use std::sync::Arc;

use base::Context;
use serde::{Deserialize, Serialize};
use server::Server;
use tokio::sync::watch;

use super::api::Api;

/// The number of sample orders.
pub const ORDERS: u32 = 500;

pub struct Trial {
    pub api: Api,
    pub context: Context,
    pub http: SocketAddr,
    pub admin: SocketAddr,
    /// Whether the data is deleted at the end.
    pub is_temporary: bool,
    progress: watch::Sender<Progress>,
}

#[derive(Clone)]
pub enum Progress {
    /// The clock is in the past and steps forward, which would end a visitor's session and reservation.
    Selling {
        orders: u32,
        total: u32,
    },
    Ready(Arc<Samples>),
    Failed(String),
}

#[derive(Serialize, Deserialize)]
pub struct Samples {
    pub season: Sample,
    pub tour: Sample,
    pub festival: Sample,
    /// A date of the season whose door is open.
    pub door_event: String,
    /// The slug of a concert whose waiting room has not opened yet. A trial that an earlier release has created has
    /// none.
    pub on_sale: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct Sample {
    pub name: String,
    /// The ids of its dates or nights.
    pub events: Vec<String>,
    /// The id of its poster.
    pub picture: Option<String>,
}

impl Trial {
    pub fn new(server: &Server, is_temporary: bool) -> Self {
        let config = server.admin().config;
        Self {
            api: Api::new(server),
            context: server.context().clone(),
            http: config.http,
            admin: config.admin,
            is_temporary,
            progress: watch::Sender::new(Progress::Selling {
                orders: 0,
                total: ORDERS,
            }),
        }
    }

    pub fn progress(&self) -> Progress {
        self.progress.borrow().clone()
    }

    pub fn set_progress(&self, progress: Progress) {
        self.progress.send_replace(progress);
    }
}
