"""The manual's mail account: an SMTP server with TLS and a password."""

import base64
import email
import email.policy
import socketserver
import ssl
import threading
from io import BufferedRWPair
from pathlib import Path

from network import Network, wait

HOST = "mail.example"
_LOGIN = base64.b64encode(b"\0tickets\0password of the mail account")


class Mailbox:
    """Accepts emails to any address."""

    def __init__(self, network: Network, folder: Path) -> None:
        self.certificate, key = folder / "mail.pem", folder / "mail.key"
        self._texts: list[str] = []
        network.add_name(HOST, network.local)
        network.local.run(
            *["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"],
            *["-subj", f"/CN={HOST}", "-addext", f"subjectAltName=DNS:{HOST}", "-addext", "basicConstraints=CA:FALSE"],
            *["-out", str(self.certificate), "-keyout", str(key)],
        )
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.certificate, key)
        serve = self._serve

        class Session(socketserver.BaseRequestHandler):
            def handle(self) -> None:
                try:
                    with tls.wrap_socket(self.request, server_side=True) as peer, peer.makefile("rwb") as stream:
                        serve(stream)
                except OSError as error:
                    print(f"{HOST}: a connection has ended: {error}")

        server = socketserver.ThreadingTCPServer((network.local.ip, 465), Session)
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def take(self, words: str) -> str:
        """Waits for an email whose text contains `words`, and empties the mailbox."""
        assert wait(lambda: any(words in text for text in self._texts), 60), f"no {words!r} in {self._texts}"
        texts, self._texts = self._texts, []
        return next(text for text in texts if words in text)

    def _serve(self, stream: BufferedRWPair) -> None:
        def reply(text: bytes) -> None:
            stream.write(text + b"\r\n")
            stream.flush()

        reply(b"220 ready")
        for line in stream:
            match line[:4].upper():
                case b"EHLO":
                    reply(b"250-hello\r\n250 AUTH PLAIN")
                case b"AUTH":
                    reply(b"235 accepted" if _LOGIN in line.split() else b"535 wrong password")
                case b"DATA":
                    reply(b"354 continue")
                    self._receive(stream)
                    reply(b"250 queued")
                case b"QUIT":
                    return reply(b"221 closing")
                case _:
                    reply(b"250 ok")

    def _receive(self, stream: BufferedRWPair) -> None:
        lines = []
        while (line := stream.readline()) not in (b".\r\n", b""):
            lines.append(line.removeprefix(b"."))
        message = email.message_from_bytes(b"".join(lines), policy=email.policy.default)
        if body := message.get_body(("plain",)):
            self._texts.append(f"{message['Subject']}\n{body.get_content()}")
