"""SMTP server that accepts every email, delivers none, and keeps the sign-in codes."""

import email
import email.policy
import itertools
import logging
import re
import socket
import ssl
import threading

from network import LOCAL_IP

HOST = "mail.example"
PORT = 465


class MailServer:
    def __init__(self) -> None:
        #: The latest sign-in code of each recipient.
        self.codes: dict[str, str] = {}
        #: Number of other emails, which are order confirmations.
        self.confirmations = 0
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self._tls.load_cert_chain("web.pem", "web.key")
        self._listener = socket.create_server((LOCAL_IP, PORT))
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        while True:
            connection, _ = self._listener.accept()
            threading.Thread(target=self._serve, args=(connection,), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        try:
            with self._tls.wrap_socket(connection, server_side=True) as stream, stream.makefile("rb") as lines:
                stream.sendall(b"220 ready\r\n")
                recipient = ""
                for line in lines:
                    match line[:4].upper():
                        case b"RCPT":
                            recipient = re.split("[<>]", line.decode())[1]
                        case b"DATA":
                            stream.sendall(b"354 continue\r\n")
                            self._record(recipient, b"".join(itertools.takewhile(b".\r\n".__ne__, lines)))
                        case b"QUIT":
                            stream.sendall(b"221 closing\r\n")
                            return
                    stream.sendall(b"250 ok\r\n")
        except OSError as error:
            logging.debug("an SMTP connection broke: %s", error)

    def _record(self, recipient: str, message: bytes) -> None:
        head = email.message_from_bytes(message.partition(b"\r\n\r\n")[0], policy=email.policy.default)
        if code := re.search(r"\b\d{3} ?\d{3}\b", str(head["subject"])):
            self.codes[recipient] = code[0].replace(" ", "")
        else:
            self.confirmations += 1
