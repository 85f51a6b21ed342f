//! Serves the frames and streams of front nodes.

use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use futures::future::BoxFuture;
use futures::stream::{BoxStream, StreamExt};
use tonic::{Status, Streaming};

use crate::front::{FrontService, REFUSED, ROLE, pack, unpack};
use crate::peer_service::{ServiceContext, submit};
use crate::platform::tls::ClientCertificate;
use crate::transport::peer::{Frame, StreamPiece};
use crate::transport::responder::Responder;
use crate::transport::wire::{self, Kind, Reason, Refused};

const NOT_SERVING: &str = "this node does not serve fronts now";
/// How long a node waits for the first piece of a stream.
const FIRST_PIECE_TIMEOUT: Duration = Duration::from_secs(5);

/// The application's service. It is not owned here, because it may own the node.
#[derive(Default)]
pub(crate) struct Fronts(OnceLock<Weak<dyn FrontService>>);

impl Fronts {
    pub(crate) fn set(&self, service: Weak<dyn FrontService>) {
        assert!(self.0.set(service).is_ok(), "the service is given once");
    }

    fn get(&self) -> Option<Arc<dyn FrontService>> {
        self.0.get()?.upgrade()
    }
}

pub(crate) fn is_front(caller: &ClientCertificate, cluster: u128) -> bool {
    caller.has_role(cluster, ROLE)
}

/// Answers a front's frame that is meant for this node, or returns the work that will.
pub(crate) fn dispatch(context: &ServiceContext, frame: Frame, responder: Responder) -> Option<BoxFuture<'static, ()>> {
    let Some(service) = context.fronts.get() else {
        responder.refuse(&Refused::new(Reason::Stopped).with_text(NOT_SERVING));
        return None;
    };
    match Kind::from_number(frame.kind) {
        Some(Kind::Propose) if service.allows(frame.group, &frame.payload) => {
            match context.groups.get(frame.group) {
                Some(group) => submit(context, &group, frame, responder),
                None => responder.refuse(&wire::unknown_group()),
            }
            None
        }
        // The probe of an idle link.
        Some(Kind::Health) => {
            responder.accept(bytes::Bytes::new());
            None
        }
        Some(Kind::Query) => Some(Box::pin(async move {
            let deadline = Duration::from_millis(u64::from(frame.deadline_ms));
            match tokio::time::timeout(deadline, service.query(frame.payload)).await {
                Ok(Ok(answer)) => responder.accept(answer),
                Ok(Err(text)) => responder.refuse(&Refused::new(Reason::Rejected).with_text(text)),
                Err(_) => {} // The front has stopped waiting as well.
            }
        })),
        _ => {
            tracing::warn!(kind = frame.kind, "refused a request that no front may send");
            let text = "a front may not send this";
            responder.refuse(&Refused::new(Reason::Foreign).with_text(text));
            None
        }
    }
}

/// Passes a front's stream to the application.
pub(crate) async fn open_stream(
    context: &ServiceContext,
    caller: Option<ClientCertificate>,
    mut inbound: Streaming<StreamPiece>,
) -> Result<BoxStream<'static, Result<StreamPiece, Status>>, Status> {
    let config = &context.config;
    if caller.is_some_and(|caller| !is_front(&caller, config.cluster_id)) {
        return Err(refused("only the certificate of a front opens streams"));
    }
    let first = tokio::time::timeout(FIRST_PIECE_TIMEOUT, inbound.message()).await;
    let first = first.map_err(|_| refused("no first piece"))??;
    let first = first.ok_or_else(|| refused("no first piece"))?;
    if wire::cluster_id(first.cluster_high, first.cluster_low) != config.cluster_id {
        return Err(refused(wire::ANOTHER_CLUSTER));
    }
    let service = context.fronts.get().ok_or_else(|| refused(NOT_SERVING))?;
    let pieces = futures::stream::iter([Ok(first)]).chain(inbound);
    let outbound = service.open_stream(unpack(pieces));
    let outbound = outbound.map_err(|text| refused(&text))?;
    Ok(pack(outbound).map(Ok).boxed())
}

fn refused(text: &str) -> Status {
    let mut status = Status::unavailable(text);
    let mark = tonic::metadata::MetadataValue::from_static("true");
    status.metadata_mut().insert(REFUSED, mark);
    status
}
