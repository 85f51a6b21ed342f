//! The temporary cluster, and the copies of the events and phases in it.
//!
//! Its nodes get no environment, and settings that name only loopback: the sandbox provider and the mail sink. Webhooks
//! are off, and with `dev` they calculate the draw's value themselves. Sales are planned for later, and get their time
//! when their crowd begins to arrive.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::rc::Rc;

use api_types::auth::TokenRequest;
use api_types::client::{Call, calls};
use api_types::events::{CountsView, CreateRequest};
use api_types::houses::{Face, HouseChange};
use api_types::phases::{PhaseChange, PhaseRequest};
use api_types::tours::{self, BallotTerms, PhaseView};
use bytes::Bytes;
use catalogue::text;
use http_client::bearer;
use ops::entropy::random_hex;

use super::fans::DOMAIN;
use super::{Access, MailServer, Plan, Trouble};
use crate::bench::harness::Error;
use crate::bench::on_sale::proxy::Proxy;
use crate::client::now_ms;
use crate::client::open_event::rfc3339;
use crate::local_cluster::{self, Cluster, RequestLimits};

const HOUR_MS: i64 = 3_600_000;
/// The planned opening of the first sale. Each further one follows an hour later.
const PLANNED_IN_MS: i64 = 12 * HOUR_MS;
/// The shared code of a phase is this word and the phase's place in the order.
const CODE: &str = "REHEARSAL";
/// Single-use codes that the crowd leaves to the team.
const TEAM_CODES: u32 = 5;
const IMPRINT: &str = "This shop is a rehearsal. No card is charged, and its tickets are not valid.";

pub struct ShopCopy {
    /// That of the crowd.
    pub proxy: Rc<Proxy>,
    node: SocketAddr,
    /// Has the organizer's requests, so that they are not among the crowd's times.
    office: Proxy,
    token: String,
    /// The ids, in the order of the original's nights.
    pub nights: Vec<String>,
    pub phases: Vec<PhaseView>,
}

pub async fn start_cluster(plan: &Plan, mail: &MailServer) -> Result<Cluster, Error> {
    let original = &plan.original;
    let (smtp, secret) = (format!("smtp://{}", mail.address), random_hex(32));
    let mut mail = toml::toml! {
        smtp = smtp
        from = "Rehearsal <shop@example.org>"
    };
    let limits = [
        ("connections_max", original.mail_connections.map(|it| it as u32)),
        ("emails_per_minute", original.emails_per_minute),
    ];
    mail.extend(
        limits
            .into_iter()
            .filter_map(|(key, limit)| Some((key.to_owned(), limit?.into()))),
    );
    let (url, name) = (plan.url.as_str(), original.shop_name.as_str());
    let settings = toml::toml! {
        public_url = url
        shop_name = name
        secret = secret
        mail = mail
        legal = { imprint = IMPRINT }
        mail_domains = { providers = [DOMAIN] }
    };
    let cluster = local_cluster::Plan {
        // An easy challenge costs the node as much as a real one, and the crowd nearly nothing.
        limits: RequestLimits {
            is_behind_proxy: true,
            ..RequestLimits::JOINING
        },
        ..local_cluster::Plan::new(Trouble::nodes(plan.trouble), original.shards, &plan.dir)
    };
    let started = Cluster::start_adapted(&cluster, |node| {
        node.settings.clone_from(&settings);
        node.wrapper = vec!["/usr/bin/env".into(), "-i".into()];
    });
    Ok(started.await?)
}

impl ShopCopy {
    pub async fn create(cluster: &Cluster, plan: &Plan) -> Result<Self, Error> {
        // A load balancer would leave out the third node when it fails.
        let nodes = Vec::from_iter(cluster.http_addresses().into_iter().take(2));
        let office = Proxy::new(&nodes[..1]);
        let organizer = calls::dev_token(&TokenRequest {
            subject: "rehearsal".to_owned(),
            role: "organizer".to_owned(),
        });
        let mut copy = Self {
            proxy: Rc::new(Proxy::new(&nodes)),
            node: nodes[0],
            token: office.call(0, &organizer, "").await?.token,
            office,
            nights: Vec::new(),
            phases: Vec::new(),
        };
        let original = &plan.original;
        let documents = copy.upload(plan).await?;
        let brand = HouseChange {
            revision: 0,
            face: Face {
                logo: renamed(&documents, original.brand.logo.as_ref()),
                ..original.brand.clone()
            },
            tax: None,
        };
        copy.send(calls::house_change(&brand)).await?;
        let first_ms = now_ms() + PLANNED_IN_MS;
        let opening_ms = |index: usize| first_ms + index as i64 * HOUR_MS;
        for night in &original.nights {
            let mut night = CreateRequest {
                opens_at: rfc3339(opening_ms(original.phases.len())),
                chart: renamed(&documents, night.chart.as_ref()),
                night_of: copy.nights.first().cloned(),
                ..night.clone()
            };
            if let Some(about) = &mut night.about {
                about.picture = renamed(&documents, about.picture.as_ref());
            }
            let created = copy.send(calls::event_create(&night)).await?;
            copy.nights.push(created.event_id);
        }
        for (index, phase) in original.phases.iter().enumerate() {
            let phase = PhaseRequest {
                opens_at: rfc3339(opening_ms(index)),
                ends_at: (phase.ends_at.as_ref()).map(|_| rfc3339(opening_ms(index + 1))),
                code: shared_code(phase, index),
                codes: phase.codes.map(|count| count.min(plan.people + TEAM_CODES)),
                ballot: phase.ballot.as_ref().map(|ballot| BallotTerms {
                    closes_at: rfc3339(opening_ms(index) - HOUR_MS / 2),
                    winners: ballot.winners,
                }),
                ..phase.clone()
            };
            let created = copy.send(calls::phase_create(&copy.nights[0], &phase)).await?;
            copy.phases.push(created);
        }
        Ok(copy)
    }

    /// Returns the new ids by the original ones.
    async fn upload(&self, plan: &Plan) -> Result<BTreeMap<String, String>, Error> {
        let mut ids = BTreeMap::new();
        for (id, hex) in &plan.original.documents {
            let file = text::parse_hex(hex).ok_or_else(|| Error::missing("a document"))?;
            let mut nights = plan.original.nights.iter();
            let new = if nights.any(|it| it.chart.as_ref() == Some(id)) {
                let chart = self.send(calls::chart_create(Bytes::from(file))).await?;
                chart.chart_id.ok_or_else(|| Error::missing("the hall plan"))?
            } else {
                let picture = self.send(calls::picture_create(Bytes::from(file))).await?;
                picture.picture_id
            };
            ids.insert(id.clone(), new);
        }
        Ok(ids)
    }

    /// Sends a call as the organizer.
    pub async fn send<T, Q>(&self, call: Call<T, Q>) -> Result<T, Error> {
        let (bearer, key) = (bearer(&self.token), random_hex(16));
        let headers = format!("{bearer}Idempotency-Key: {key}\r\n");
        self.office.call(0, &call, &headers).await
    }

    pub async fn change_phase(&self, index: usize, change: &PhaseChange) -> Result<(), Error> {
        let number = self.phases[index].number.to_string();
        let call = calls::phase_change(&self.nights[0], &number, change);
        self.send(call).await.map(drop)
    }

    pub fn is_tour(&self) -> bool {
        self.nights.len() > 1 || !self.phases.is_empty()
    }

    pub fn access(&self, plan: &Plan) -> Access {
        let page = if self.is_tour() { "tour" } else { "live" };
        Access {
            node: self.node,
            token: self.token.clone(),
            live_path: format!("/organizer/events/{}/{page}", self.nights[0]),
            event_path: format!("/e/{}", self.nights[0]),
            original_id: plan.original.event_id.clone(),
        }
    }

    /// Of all nights together.
    pub async fn counts(&self) -> Result<CountsView, Error> {
        let mut total = CountsView::default();
        for night in &self.nights {
            total.add(self.send(calls::event_show(night)).await?.counts);
        }
        Ok(total)
    }

    /// The codes with which the crowd joins a phase, and those for the team.
    pub async fn codes(&self, plan: &Plan, index: usize) -> Result<(Vec<String>, Vec<String>), Error> {
        let request = &plan.original.phases[index];
        if request.codes.is_none() {
            let code = Vec::from_iter(shared_code(request, index));
            return Ok((code.clone(), code));
        }
        let number = self.phases[index].number.to_string();
        let file = self.send(calls::phase_codes(&self.nights[0], &number)).await?;
        let file = String::from_utf8_lossy(&file);
        let mut codes = Vec::from_iter(file.lines().skip(1).map(str::to_owned));
        let spare = (TEAM_CODES as usize).min(codes.len() / 2);
        let team = codes.split_off(codes.len() - spare);
        Ok((codes, team))
    }
}

fn shared_code(phase: &PhaseRequest, index: usize) -> Option<String> {
    (phase.access == tours::Access::SharedCode).then(|| format!("{CODE}{}", index + 1))
}

fn renamed(ids: &BTreeMap<String, String>, id: Option<&String>) -> Option<String> {
    ids.get(id?).cloned()
}
