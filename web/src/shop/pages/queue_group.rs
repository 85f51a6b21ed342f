//! The notice about a person's group, which is the entries of their email domain: its size before the draw, and
//! afterwards whether the person was moved to the back.
//!
//! Only core nodes count groups, so the page asks only for people who have one, and `queue-group.js` renews the notice
//! rarely.

use api_types::client::calls;
use api_types::queue::{GroupAnswer, QueueStatusAnswer};
use api_types::tours::Access;
use askama::Template;

use super::queue_phase::join_as_other_path;
use super::room::Room;
use crate::shop::format::number;
use crate::shop::texts::fill;
use crate::shop::{Refusal, Visitor};
use crate::texts::DomainTexts;

#[derive(Default, Template)]
#[template(path = "shop/queue_group.html")]
pub(super) struct GroupNotice {
    /// For the script: `calm` or `affected` before the draw, then `drawn`. Empty if the group could not be read.
    state: &'static str,
    /// Title and explanation.
    warning: Option<(String, String)>,
    /// What the person can do: a sentence, and the path and text of a link.
    advice: Vec<(&'static str, Option<(String, &'static str)>)>,
    /// Instead of a warning, if nothing is at stake.
    note: Option<String>,
}

impl GroupNotice {
    /// `None` for a person without a group.
    pub async fn read(
        visitor: &Visitor,
        room: &Room,
        token: &str,
        status: &QueueStatusAnswer,
    ) -> Result<Option<Self>, Refusal> {
        if status.group.is_none() {
            return Ok(None);
        }
        let caller = visitor.caller().with_token(token);
        match caller.send(calls::queue_group()).await {
            Ok(group) => Ok(Some(Self::of(visitor, room, status, &group))),
            // A front shows the position also while the core nodes are busy.
            Err(refusal) if refusal.is_temporary() => Ok(Some(Self::default())),
            Err(refusal) => Err(refusal),
        }
    }

    pub fn is_warning(&self) -> bool {
        self.warning.is_some()
    }

    pub fn can_change(&self) -> bool {
        self.state != "drawn"
    }

    fn of(visitor: &Visitor, room: &Room, status: &QueueStatusAnswer, group: &GroupAnswer) -> Self {
        let g = DomainTexts::of(visitor.language);
        let [entries, kept, kept_min] =
            [group.entries, group.kept, group.kept_min].map(|it| number(visitor.language, it));
        if let Some(is_moved) = group.is_moved {
            let why = if group.is_verified {
                fill(g.moved_more, &[&entries, &kept])
            } else {
                fill(g.moved_unverified, &[&entries, &kept])
            };
            return Self {
                state: "drawn",
                warning: is_moved.then(|| (g.moved.to_owned(), why)),
                ..Self::default()
            };
        }
        let is_affected = group.entries > group.kept;
        let mut notice = Self {
            state: if is_affected { "affected" } else { "calm" },
            ..Self::default()
        };
        // Once the roster is closed, nothing can be done.
        if status.draw_at.is_some() || status.queue_position.is_some() {
            return notice;
        }
        if !is_affected {
            let mut note = if group.is_exempt {
                fill(g.exempt, &[&entries])
            } else {
                fill(g.calm, &[&entries, &kept_min])
            };
            if !group.is_verified && !group.is_exempt {
                note = format!("{note} {}", g.calm_unverified);
            }
            notice.note = Some(note);
            return notice;
        }
        notice.warning = Some((fill(g.affected, &[&entries]), fill(g.affected_more, &[&kept])));
        if !group.is_verified {
            notice.advice.push((g.verify, None));
        }
        // Most codes and lists admit only the account that has joined.
        let is_open = |access| matches!(access, Access::Everybody | Access::SharedCode);
        if room.phase().is_none_or(|it| is_open(it.access)) {
            let link = (join_as_other_path(&room.id), g.other_address);
            notice.advice.push((g.use_provider, Some(link)));
        }
        notice.advice.push((g.ask_organizer, None));
        notice
    }
}
