//! The connection of a link: dialling with backoff, and noticing a peer that has fallen silent (ADR 0107).

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use tonic::transport::Endpoint;

use super::{CallError, Shared};
use crate::cadence::wait_for_round;
use crate::config::MESSAGE_BYTES_MAX;
use crate::transport::frame_queue::FrameQueue;
use crate::transport::peer::peer_client::PeerClient;
use crate::transport::sockets::{self, NotConnected};
use crate::transport::wire::Kind;

pub(crate) const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
const BACKOFF_MIN: Duration = Duration::from_millis(50);
/// Short, because a restarted node is needed for votes, and a refused connection costs little.
const BACKOFF_MAX: Duration = Duration::from_millis(300);
const KEEP_ALIVE_EVERY: Duration = Duration::from_secs(2);
const KEEP_ALIVE_TIMEOUT: Duration = Duration::from_secs(4);
/// Ticks without an answer after which a peer is silent. They last as long as a leader's lease.
pub(super) const SILENT_TICKS: u32 = 8;
/// Ticks after which forwarded commands are given up, because an election is due.
const ABANDON_TICKS: u32 = 12;

/// Connects again and again until the task is dropped.
pub(super) async fn keep_connected(shared: Arc<Shared>) {
    let mut backoff = BACKOFF_MIN;
    loop {
        let address = shared.state().address.clone();
        match connect_once(&shared, &address).await {
            Ok(()) => backoff = BACKOFF_MIN,
            Err(NotConnected { text, refused }) => {
                shared.note_refused(refused);
                tracing::debug!(peer = shared.peer, address, error = text, "cannot connect to a peer");
                shared.state().connect_error = Some(text);
            }
        }
        shared.fail_requests();
        choose_address(&shared);
        tokio::time::sleep(backoff).await;
        backoff = (backoff * 2).min(BACKOFF_MAX);
    }
}

/// Goes on to the peer's next address if it was not found at this one.
fn choose_address(shared: &Shared) {
    let mut state = shared.state();
    let was_found = state.connect_error.is_none() && state.other_node.is_none();
    if !was_found && let Some(next) = state.other_addresses.pop_front() {
        let tried = std::mem::replace(&mut state.address, next);
        state.other_addresses.push_back(tried);
    }
}

/// Counts the ticks without an answer, and asks an idle peer for one. Returns when another address should be tried.
async fn watch_silence(shared: &Shared) {
    let lease = Duration::from_millis(shared.config.election_max_ms);
    let group = shared.config.groups.first().copied().unwrap_or(0);
    loop {
        wait_for_round(shared.started, lease / SILENT_TICKS).await;
        let mut state = shared.state();
        if state.other_node.is_some() && !state.other_addresses.is_empty() {
            return;
        }
        state.quiet_ticks = state.quiet_ticks.saturating_add(1);
        if state.quiet_ticks > 2
            && let Err(error) = shared.send(&mut state, group, Kind::Health, Bytes::new(), lease)
        {
            tracing::debug!(%error, "an idle link was not probed");
        }
        if state.quiet_ticks == ABANDON_TICKS {
            for (_, (_, waiting)) in state.waiting.extract_if(.., |_, (kind, _)| *kind == Kind::Propose) {
                // Fails when the deadline has just passed.
                let _ = waiting.send(Err(CallError::Lost(shared.peer)));
            }
        }
    }
}

/// Makes one connection and serves it to its end. Returns an error only when it was never established.
async fn connect_once(shared: &Arc<Shared>, address: &str) -> Result<(), NotConnected> {
    let endpoint = endpoint(address)?;
    let connecting = sockets::connect(endpoint, &shared.config, shared.peer);
    let channel = tokio::time::timeout(CONNECT_TIMEOUT, connecting)
        .await
        .map_err(|_| "timeout while connecting".to_owned())??;
    let mut client = PeerClient::new(channel)
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(MESSAGE_BYTES_MAX);
    let config = &shared.config;
    let (queue, requests) = FrameQueue::new(
        config.node_id,
        config.link_frames_max,
        config.faults.clone(),
        &shared.traffic,
    );
    let opening = client.link(tonic::Request::new(requests));
    let mut answers = tokio::time::timeout(CONNECT_TIMEOUT, opening)
        .await
        .map_err(|_| "timeout while opening the link".to_owned())?
        .map_err(|status| status.to_string())?
        .into_inner();
    {
        let mut state = shared.state();
        state.queue = Some(queue);
        (state.connect_error, state.other_node, state.quiet_ticks) = (None, None, 0);
    }
    shared.note_refused(false);
    tracing::info!(peer = shared.peer, address, "link is up");
    let receiving = async {
        loop {
            match answers.message().await {
                Ok(Some(message)) => {
                    for frame in message.frames {
                        shared.take_answer(frame);
                    }
                }
                Ok(None) => break,
                Err(status) => {
                    tracing::debug!(peer = shared.peer, %status, "link broke");
                    break;
                }
            }
        }
    };
    tokio::select! {
        biased;
        () = receiving => {}
        () = watch_silence(shared) => {}
    }
    tracing::info!(peer = shared.peer, address, "link is down");
    Ok(())
}

/// The endpoint of a peer, with the settings of links and snapshots.
pub(crate) fn endpoint(address: &str) -> Result<Endpoint, String> {
    let endpoint = Endpoint::from_shared(format!("http://{address}")).map_err(|error| error.to_string())?;
    Ok(endpoint
        .connect_timeout(CONNECT_TIMEOUT)
        .tcp_nodelay(true)
        .tcp_keepalive(Some(Duration::from_secs(10)))
        .http2_keep_alive_interval(KEEP_ALIVE_EVERY)
        .keep_alive_timeout(KEEP_ALIVE_TIMEOUT)
        .keep_alive_while_idle(true)
        .initial_stream_window_size(Some(4 << 20))
        .initial_connection_window_size(Some(8 << 20)))
}
