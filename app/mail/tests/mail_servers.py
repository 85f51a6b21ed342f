"""Two mail servers of aiosmtpd, with STARTTLS and with TLS from the start. Both want a login.

Prints the ports, then each mail as Python's own parser reads it, as a line of JSON.
"""

import email
import email.policy
import json
import socket
import ssl
import sys
import time

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult, LoginPassword

CERTIFICATE, KEY = sys.argv[1:]


class Reader:
    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        sender = mail["from"].addresses[0]
        parts = list(mail.walk())
        print(json.dumps({
            "envelope": [envelope.mail_from, *envelope.rcpt_tos],
            "hello": session.host_name,
            "sender": [sender.display_name, sender.addr_spec],
            "subject": str(mail["subject"]),
            "id": str(mail["message-id"]),
            "age_s": time.time() - mail["date"].datetime.timestamp(),
            "automatic": str(mail["auto-submitted"]),
            "headers": mail.keys(),
            "defects": [str(defect) for part in parts for defect in part.defects],
            "text": mail.get_body(("plain",)).get_content().replace("\r\n", "\n"),
            "files": [[part.get_filename(), part.get_content_type()] for part in mail.iter_attachments()],
            "pictures": [part["content-id"] for part in parts if part["content-id"]],
            "line_max": max(map(len, envelope.content.split(b"\r\n"))),
            "is_ascii": envelope.content.isascii(),
        }), flush=True)
        return "250 2.0.0 accepted"


def authenticate(server, session, envelope, mechanism, data):
    right = LoginPassword(login=b"user@example.org", password=b"p@ss")
    return AuthResult(success=data == right)


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
tls.load_cert_chain(CERTIFICATE, KEY)
login = {"authenticator": authenticate, "auth_required": True}
kinds = [
    {"tls_context": tls, "require_starttls": True},
    {"ssl_context": tls, "auth_require_tls": False},
]
servers = [Controller(Reader(), hostname="127.0.0.1", port=free_port(), **login, **kind) for kind in kinds]
for server in servers:
    server.start()
print(json.dumps([server.port for server in servers]), flush=True)
sys.stdin.read()
