"""Uploads a file and buys a ticket with the client that openapi-python-client has generated. Arguments: URL, event id."""

import io
import sys

from usher_client import AuthenticatedClient, Client
from usher_client.api.development import dev_token
from usher_client.api.gate import imported_tickets_create
from usher_client.api.halls import picture_create
from usher_client.api.orders import guest_list_preview, order_pay, reserve
from usher_client.api.tickets import ticket_show
from usher_client.models import BestAvailable, PayRequest, ReserveRequest, TokenRequest
from usher_client.types import File

url, event = sys.argv[1:]

# The generator omits an upload whose media types it does not support, and its import fails.
assert guest_list_preview.sync and imported_tickets_create.sync
staff = dev_token.sync(client=Client(url), body=TokenRequest(subject="py", role="organizer")).token
refusal = picture_create.sync(client=AuthenticatedClient(url, staff), body=File(io.BytesIO(b"no picture")))
assert refusal.error == "PICTURE_INVALID", refusal

token = dev_token.sync(client=Client(url), body=TokenRequest(subject="py", role="buyer")).token
client = AuthenticatedClient(url, token)
wanted = ReserveRequest(event_id=event, best_available=BestAvailable(count=2))
order = reserve.sync(client=client, body=wanted, idempotency_key="py-1")
paid = order_pay.sync(order.order_id, client=client, body=PayRequest(payment_method="pm_ok"))
ticket = ticket_show.sync(paid.ticket_ids[0], client=client)
print(ticket.seat_id, ticket.status)
