#!/usr/bin/env python3
"""A stand-in for SQL Server on loopback: tds_server.py NAME

Speaks just enough MS-TDS for sqlcmd, and executes nothing. It uses files in the working directory:
server.pem is its certificate and key, NAME.port gets its port, and NAME.sql gets the batches that it receives.
A FOR JSON batch is answered with NAME.json, followed by the error in NAME.error if that exists.
"""
import socket
import socketserver
import ssl
import struct
import sys
from collections.abc import Callable
from pathlib import Path

PASSWORD = "correct horse"
REPLY, PRELOGIN = 4, 18
COLLATION = bytes.fromhex("0904d00034")
FOR_JSON_ROW_LENGTH = 2033


def file(suffix: str) -> Path:
    return Path(sys.argv[1] + suffix)


def string(text: str, length_format: str = "B") -> bytes:
    data = text.encode("utf-16-le")
    return struct.pack(length_format, len(data) // 2) + data


def token(kind: int, body: bytes) -> bytes:
    return struct.pack("<BH", kind, len(body)) + body


def done(status: int = 0) -> bytes:
    return struct.pack("<BHHQ", 0xFD, status, 0, 0)


def error(number: int, message: str) -> bytes:
    body = struct.pack("<IBB", number, 1, 16) + string(message, "<H") + string("STANDIN") + string("") + struct.pack("<I", 1)
    return token(0xAA, body) + done(2)


def json_rows(text: str) -> bytes:
    """One nvarchar(max) column, split into rows as FOR JSON does."""
    result = struct.pack("<BHIHBH", 0x81, 1, 0, 1, 0xE7, 0xFFFF) + COLLATION + string("JSON_F52E2B61-18A1-11d1-B105-00805F49916B")
    for at in range(0, len(text), FOR_JSON_ROW_LENGTH):
        data = text[at:at + FOR_JSON_ROW_LENGTH].encode("utf-16-le")
        result += struct.pack("<BQI", 0xD1, len(data), len(data)) + data + bytes(4)
    return result


def packets(kind: int, message: bytes) -> bytes:
    size = 4088
    result = b""
    for at in range(0, len(message), size):
        part = message[at:at + size]
        result += struct.pack(">BBHI", kind, at + size >= len(message), len(part) + 8, 0) + part
    return result


def read_message(read: Callable[[int], bytes]) -> bytes:
    message, status = b"", 0
    while not status & 1:
        _, status, length, _ = struct.unpack(">BBHI", read(8))
        message += read(length - 8)
    return message


def password_in(login: bytes) -> str:
    offset, length = struct.unpack_from("<HH", login, 44)
    swapped = [byte ^ 0xA5 for byte in login[offset:offset + 2 * length]]
    return bytes((byte << 4 | byte >> 4) & 0xFF for byte in swapped).decode("utf-16-le")


class Connection(socketserver.BaseRequestHandler):
    def setup(self) -> None:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.maximum_version = ssl.TLSVersion.TLSv1_2
        context.load_cert_chain("server.pem")
        self.incoming, self.outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self.tls = context.wrap_bio(self.incoming, self.outgoing, server_side=True)

    def read_plain(self, count: int) -> bytes:
        data: bytes = self.request.recv(count, socket.MSG_WAITALL)
        if len(data) < count:
            raise ConnectionError
        return data

    def read_encrypted(self, count: int) -> bytes:
        data = b""
        while len(data) < count:
            try:
                part = self.tls.read(count - len(data))
                if not part:
                    raise ConnectionError
                data += part
            except ssl.SSLWantReadError:
                header = self.read_plain(5)
                self.incoming.write(header + self.read_plain(int.from_bytes(header[3:], "big")))
        return data

    def reply(self, message: bytes) -> None:
        self.tls.write(packets(REPLY, message))
        self.request.sendall(self.outgoing.read())

    def negotiate(self) -> None:
        """Requires encryption. The TLS handshake travels inside PRELOGIN packets."""
        read_message(self.read_plain)
        options = struct.pack(">BHHBHHB", 0, 11, 6, 1, 17, 1, 0xFF)
        self.request.sendall(packets(REPLY, options + bytes([16, 0, 0, 0, 0, 0, 1])))
        while self.tls.version() is None:
            self.incoming.write(read_message(self.read_plain))
            try:
                self.tls.do_handshake()
            except ssl.SSLWantReadError:
                pass
            self.request.sendall(packets(PRELOGIN, self.outgoing.read()))

    def answer_batch(self) -> None:
        message = read_message(self.read_encrypted)
        batch = message[int.from_bytes(message[:4], "little"):].decode("utf-16-le")
        with file(".sql").open("a", encoding="utf-8") as log:
            log.write(batch)
        if "FOR JSON" not in batch:
            self.reply(done())
            return
        rows = json_rows(file(".json").read_text(encoding="utf-8").replace("\n", ""))
        self.reply(rows + (error(50000, file(".error").read_text(encoding="utf-8")) if file(".error").exists() else done()))

    def handle(self) -> None:
        try:
            self.negotiate()
            if password_in(read_message(self.read_encrypted)) != PASSWORD:
                self.reply(error(18456, "Login failed for user 'dba'."))
                return
            self.reply(token(0xAD, bytes.fromhex("0174000004") + string("stand-in") + bytes([16, 0, 0, 0])) + done())
            while True:
                self.answer_batch()
        except (ConnectionError, ssl.SSLError):
            pass  # The client has hung up.


if __name__ == "__main__":
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Connection) as server:
        file(".port").write_text(f"{server.server_address[1]}\n", encoding="utf-8")
        server.serve_forever()
