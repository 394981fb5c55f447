#!/usr/bin/env python3
"""An example peer for Hotline's urgent profile, which ../urgent-profile.md specifies.

    peer.py init FOLDER PARTY URL [MODE]   creates the keys, and the file FOLDER/PARTY.party
    peer.py run FOLDER                     runs the peer; type "help" for its commands

The program shares no code with Hotline. It needs Python 3.9 or later and the packages cbor2 and
cryptography. Comments name the duty of the profile that each part fulfils.

It is written to be read, and lacks what an operations room would add: it keeps the root key on
disk, has no sign-in, retains every statement, and does not limit the number of connections.
"""

import datetime
import email.utils
import hashlib
import http.client
import http.server
import json
import os
import re
import socket
import sqlite3
import ssl
import sys
import threading
import time
import urllib.parse
from dataclasses import dataclass
from decimal import Decimal
from pathlib import Path

import cbor2
from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519

BEGIN, TERMS_SIGN, KEY_ENROL, KEY_REVOKE = 1, 11, 15, 16
STOP, DISTRESS, WARNING, LINE_CHECK = 40, 41, 42, 44
DELIVERED, DISPLAYED, ACCEPTED, ANSWER = 50, 51, 52, 53
MESSAGES = {STOP: "STOP", DISTRESS: "DISTRESS", WARNING: "WARNING", LINE_CHECK: "LINE-CHECK"}
REPLIES = {DELIVERED: "delivered", DISPLAYED: "displayed", ACCEPTED: "acknowledged", ANSWER: ""}
WORDS = ["WILCO", "UNABLE", "ROGER", "STANDBY", "AFFIRM", "NEGATIVE"]
MODES = ["live", "exercise", "test"]
URGENT, ROUTINE = 0, 1
EDDSA, STATEMENT_LABEL, DOCUMENT_LABEL, PARTY_FILE = -8, -70001, -70003, 4
PARTY_FILE_AAD = b"hotline/1/document" + bytes(32)
NODE, POST = "main", "ops"
BYTES_MAX, TEXT_MAX = 16384, 1000
LIFTING = re.compile(r"LIFTED: [^\[]*\[([0-9a-f]{64})\]")


class Refusal(Exception):
    """A statement or command is refused. The code is sent to the host in a 422 response."""

    def __init__(self, detail, code="malformed"):
        super().__init__(detail)
        self.code = code


def require(condition, detail, code="malformed"):
    if not condition:
        raise Refusal(detail, code)


# ---- Bytes, keys and signatures (section 1) ----


def encode(value):
    return cbor2.dumps(value, canonical=True)


def sha256(data):
    return hashlib.sha256(data).digest()


def now_us():
    return time.time_ns() // 1000


def public_key(seed):
    key = ed25519.Ed25519PrivateKey.from_private_bytes(seed).public_key()
    return b"\x01" + key.public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)


def key_id(key):
    return sha256(key)[:8]


def cose_sign(seed, label, header, aad, payload):
    protected = encode({1: EDDSA, 4: key_id(public_key(seed)), label: header})
    signed = encode(["Signature1", protected, aad, payload])
    signature = ed25519.Ed25519PrivateKey.from_private_bytes(seed).sign(signed)
    return encode(cbor2.CBORTag(18, [protected, {}, payload, signature]))


def cose_parse(data, label):
    """Returns the header, the key id, the protected bytes, the payload and the signature."""
    envelope = cbor2.loads(data)
    require(envelope.tag == 18, "this is not a COSE_Sign1 structure")
    protected, _, payload, signature = envelope.value
    fields = cbor2.loads(protected)
    require(fields[1] == EDDSA and fields[label][0] == 1, "unknown algorithm or format version")
    return fields[label], fields[4], protected, payload, signature


def verifies(key, signed, signature):
    try:
        ed25519.Ed25519PublicKey.from_public_bytes(key[1:]).verify(signature, signed)
        return True
    except (InvalidSignature, ValueError, TypeError):
        return False


class Statement:
    """A parsed statement. Parsing does not verify the signature."""

    def __init__(self, data):
        try:
            header, self.kid, protected, payload, self.signature = cose_parse(data, STATEMENT_LABEL)
            _, self.line, self.party, self.node, _, self.lane, _, _, _, _, *rest = header
            self.mode, self.kind, self.time_us = rest
            self.content = dict(cbor2.loads(payload)[0])
            self.signed = encode(["Signature1", protected, b"hotline/1" + self.line, payload])
            require(isinstance(self.kind, int) and self.mode in (0, 1, 2), "invalid mode or kind")
            require(isinstance(self.kid, bytes) and isinstance(self.node, str), "invalid signer")
        except (cbor2.CBORError, ValueError, TypeError, LookupError, AttributeError, EOFError):
            raise Refusal("this is not a statement") from None
        self.data = data
        self.id = sha256(self.signed)

    def field(self, key, expected_type):
        """Returns a field of the content, or None if it is absent or unreadable (duty 13)."""
        value = self.content.get(key)
        return value if isinstance(value, expected_type) else None


# ---- Party files and certificates (sections 2 and 3) ----


def read_party_file(data):
    _, _, protected, payload, signature = cose_parse(data, DOCUMENT_LABEL)
    fields = cbor2.loads(payload)
    signed = encode(["Signature1", protected, PARTY_FILE_AAD, payload])
    require(verifies(fields[2], signed, signature), "a party file has a wrong signature")
    return fields


def create_certificates(party):
    """Returns the authority's certificate in DER, and the node's key and certificate in PEM."""
    authority_key, node_key = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
    start = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(days=1)

    def issue(subject, key, extension):
        def name(text):
            return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])

        builder = x509.CertificateBuilder(
            issuer_name=name(party + " authority"),
            subject_name=name(subject),
            public_key=key.public_key(),
            serial_number=x509.random_serial_number(),
            not_valid_before=start.replace(tzinfo=None),
            not_valid_after=start.replace(tzinfo=None) + datetime.timedelta(days=3650),
        )
        return builder.add_extension(extension, True).sign(authority_key, hashes.SHA256())

    authority = issue(party + " authority", authority_key, x509.BasicConstraints(True, 0))
    uri = x509.UniformResourceIdentifier(f"hotline:{party}/{NODE}")
    node = issue(party, node_key, x509.SubjectAlternativeName([uri]))
    pem = serialization.Encoding.PEM
    secret = node_key.private_bytes(
        pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    return authority.public_bytes(serialization.Encoding.DER), secret + node.public_bytes(pem)


def read_confirmed_file(arguments):
    """Reads FILE PHRASE, and returns the file's bytes if the phrase is their hash (duty 2)."""
    match = re.fullmatch(r"(.+?) ((?:[0-9a-fA-F] *){64})", arguments)
    require(match, "give a file, and the 64 digits that the other party reads aloud")
    data = Path(match[1]).read_bytes()
    require(sha256(data) == bytes.fromhex(match[2].replace(" ", "")), "the phrase does not match")
    return data


def initialise(folder, party, url, mode="live"):
    """Creates a party's keys and its party file (duty 1)."""
    require(re.fullmatch("[a-z][a-z0-9-]{0,30}", party), "the party needs a name such as south")
    require(re.fullmatch(r"https://[^/]+:\d+", url), "give the URL as https://HOST:PORT")
    require(mode in MODES, "the mode is live, exercise or test")
    folder.mkdir(mode=0o700)
    store = Store(folder)
    seeds = [os.urandom(32) for _ in range(5)]
    root, node, log, outcome, cosigner = map(public_key, seeds)
    for seed in seeds:
        store.put(public_key(seed).hex(), seed)
    authority, credential = create_certificates(party)
    fields = {1: party, 2: root, 3: [[NODE, node]], 4: log, 5: outcome, 6: cosigner}
    fields.update({7: [POST], 8: [url], 9: authority})
    header = [1, bytes(32), party, "root", party, PARTY_FILE, os.urandom(16), now_us()]
    data = cose_sign(seeds[0], DOCUMENT_LABEL, header, PARTY_FILE_AAD, encode(fields))
    store.put("party-file", data)
    store.put("mode", MODES.index(mode))
    (folder / "tls.pem").write_bytes(credential)
    (folder / f"{party}.party").write_bytes(data)
    phrase = " ".join(re.findall("....", sha256(data).hex()))
    print(f"Give {folder / party}.party to the host, and read this aloud:\n{phrase}")


# ---- Storage (section 9) ----


class Store:
    """Settings and statements in SQLite. Each write is durable when it returns (duty 26)."""

    def __init__(self, folder):
        self.db = sqlite3.connect(folder / "peer.db", isolation_level=None, check_same_thread=False)
        self.db.executescript(
            """PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;
            CREATE TABLE IF NOT EXISTS setting (name PRIMARY KEY, value);
            CREATE TABLE IF NOT EXISTS statement (id UNIQUE, data, pending);"""
        )

    def put(self, name, value):
        self.db.execute("REPLACE INTO setting VALUES (?, ?)", (name, value))

    def get(self, name):
        row = self.db.execute("SELECT value FROM setting WHERE name = ?", (name,)).fetchone()
        return row and row[0]

    def save(self, statement, pending):
        """Stores a statement, and returns whether it is durable."""
        try:
            self.db.execute(
                "INSERT INTO statement VALUES (?, ?, ?) ON CONFLICT (id) DO UPDATE SET pending = ?",
                (statement.id, statement.data, pending, pending),
            )
            return True
        except sqlite3.Error as error:
            show(f"\aFAULT: a statement could not be stored: {error}")
            return False

    def load(self):
        rows = self.db.execute("SELECT data, pending FROM statement ORDER BY rowid").fetchall()
        return [(Statement(data), pending) for data, pending in rows]


# ---- The peer ----


@dataclass
class Pending:
    """One of our statements that the host does not have yet."""

    statement: Statement
    due: float = 0
    delay: float = 0.5


def show(line):
    """Prints one line, without any character of the host's that could control the terminal."""
    bell = "\a" if line.startswith(("ALARM", "\a")) and sys.stdout.isatty() else ""
    safe = "".join(c if c.isprintable() else " " for c in line.replace("\n", " / "))
    sys.stdout.write(bell + safe.strip() + "\n")
    sys.stdout.flush()


class Peer:
    """The state of our end of the line. `lock` guards it, and is never held during a call."""

    def __init__(self, folder):
        self.folder = folder
        self.lock = threading.Condition()
        self.store = Store(folder)
        self.own = read_party_file(self.store.get("party-file"))
        self.party, self.mode = self.own[1], self.store.get("mode")
        self.own_keys = [self.own[3][0][1]]  # Our node keys; the last one signs.
        self.incarnation, self.sequence = os.urandom(16), 0  # A new chain at each start (duty 15).
        self.line = None
        self.statements, self.outbox = {}, {}
        self.enrolled, self.revoked = {}, set()  # The host's keys.
        self.lifted, self.replies, self.refusals = set(), {}, set()
        self.reachable = False

    def start(self):
        """Reads the stored line, and starts the server, the sender and the heartbeats."""
        self.read_line()
        for statement, pending in self.store.load():
            self.apply(statement)
            if pending:
                self.outbox[statement.id] = Pending(statement)
        server = Server(self)
        for task in (server.serve_forever, self.send_for_ever, self.send_heartbeats):
            threading.Thread(target=task, daemon=True).start()

    def read_line(self):
        self.host, genesis, files = cbor2.loads(self.store.get("line-file"))
        self.line = sha256(encode(genesis))
        self.host_file = next(f for f in map(read_party_file, files) if f[1] == self.host)
        root, nodes = self.host_file[2], self.host_file[3]
        if terms := self.store.get("terms"):
            _, root, nodes, *_ = next(p for p in cbor2.loads(terms)[6] if p[0] == self.host)
        self.host_keys = {(node, key_id(key)): key for node, key in [["root", root], *nodes]}
        self.client_tls = self.tls_context(ssl.PROTOCOL_TLS_CLIENT)
        self.server_tls = self.tls_context(ssl.PROTOCOL_TLS_SERVER)

    def tls_context(self, protocol):
        """Trusts only the host's authority, as both client and server (duties 3 and 4)."""
        context = ssl.SSLContext(protocol)
        context.minimum_version = ssl.TLSVersion.TLSv1_3
        context.check_hostname = False
        context.verify_mode = ssl.CERT_REQUIRED
        context.load_verify_locations(cadata=self.host_file[9])
        context.load_cert_chain(self.folder / "tls.pem")
        return context

    def require_host(self, connection):
        names = connection.getpeercert().get("subjectAltName", ())
        uris = [name for kind, name in names if kind == "URI" and name.startswith("hotline:")]
        if len(uris) != 1 or not uris[0].startswith(f"hotline:{self.host}/"):
            raise ssl.SSLError("the certificate does not name the host")

    def call(self, path, body):
        """Posts to the host, and returns the status and the problem. Status 0 is no response."""
        headers = {"Content-Type": "application/cose", "Date": email.utils.formatdate(usegmt=True)}
        result = 0, {}
        for url in map(urllib.parse.urlsplit, self.host_file[8]):
            connection = http.client.HTTPSConnection(url.netloc, timeout=5, context=self.client_tls)
            try:
                connection.connect()
                self.require_host(connection.sock)
                connection.request("POST", f"{url.path.rstrip('/')}/peer/v1/{path}", body, headers)
                response = connection.getresponse()
                data = response.read(BYTES_MAX)
                is_problem = response.headers.get_content_type() == "application/problem+json"
                result = response.status, dict(json.loads(data)) if is_problem and data else {}
                if response.status not in (404, 421, 503):
                    break
            except (OSError, ValueError, TypeError, http.client.HTTPException):
                continue
            finally:
                connection.close()
        return result

    def apply(self, statement):
        """Updates the state with a verified statement of either party."""
        self.statements[statement.id] = statement
        is_own, key = statement.party == self.party, statement.field(2, bytes)
        if statement.kind == KEY_ENROL and is_own:
            self.own_keys.append(key)
        elif statement.kind == KEY_ENROL and key and statement.field(1, str) != "root":
            self.enrolled[statement.field(1, str), key_id(key)] = key  # Duty 21.
        elif statement.kind == KEY_REVOKE and not is_own:
            self.revoked.add(key_id(statement.field(1, bytes) or b""))  # Duty 22.
        elif statement.mode != self.mode:
            pass  # Duty 12.
        elif statement.kind == WARNING:
            # A lifting can arrive before its STOP, so it is remembered on its own (duty 18).
            if lifting := LIFTING.fullmatch(statement.field(3, str) or ""):
                self.lifted.add((statement.party, bytes.fromhex(lifting[1])))
        elif statement.kind in REPLIES:
            message = statement.party, statement.field(1, bytes)
            self.replies.setdefault(message, []).append(statement)

    # ---- Receiving (section 5) ----

    def verify(self, statement):
        """Refuses a statement unless the host has signed it with a valid key (duty 11)."""
        require(statement.line == self.line, "this is another line", "wrong-line")
        require(statement.party == self.host, "this is not the host", "wrong-party")
        require(statement.lane == URGENT, "this is not an urgent statement")
        require(statement.kid not in self.revoked, "the key is revoked", "key-revoked")
        signer = statement.node, statement.kid
        key = self.host_keys.get(signer) or self.enrolled.get(signer)
        is_valid = key and verifies(key, statement.signed, statement.signature)
        require(is_valid, "the key is unknown or the signature is wrong", "signature")
        if statement.kind in (KEY_ENROL, KEY_REVOKE):
            require(statement.node == "root", "only the root key changes keys", "keys-by-root")

    def receive(self, data):
        """Handles a statement of the host, and returns whether it is durable."""
        statement = Statement(data)
        with self.lock:
            self.verify(statement)
            is_message = statement.kind in MESSAGES and statement.mode == self.mode
            subject = self.statements.get(statement.field(1, bytes))
            if statement.id not in self.statements:  # Duty 10.
                self.apply(statement)
                if is_message:
                    show("ALARM " + self.describe(statement))  # Before the disk (duty 9).
                elif statement.kind in REPLIES and subject and subject.kind in MESSAGES:
                    show("REPLY " + self.describe(subject))
            if not self.store.save(statement, False):
                return False
            if subject and (self.host, subject.id) in self.replies:
                self.settle(subject)  # A signed reply ends the resending (duty 16).
            if is_message:
                self.submit(DELIVERED, {1: statement.id})  # Duty 8.
            return True

    # ---- Sending (section 6) ----

    def sign(self, kind, content, chain, by_root):
        """Signs a statement. The chain is its incarnation, lane, sequence and previous id."""
        node, key = ("root", self.own[2]) if by_root else (NODE, self.own_keys[-1])
        header = [1, self.line, self.party, node, *chain, None, None, self.mode, kind, now_us()]
        aad, payload = b"hotline/1" + self.line, encode([content, None])
        return Statement(cose_sign(self.store.get(key.hex()), STATEMENT_LABEL, header, aad, payload))

    def submit(self, kind, content):
        """Signs an urgent statement and queues it. It is sent even if it cannot be stored."""
        chain = self.incarnation, URGENT, self.sequence, None
        self.sequence += 1
        statement = self.sign(kind, content, chain, kind in (KEY_ENROL, KEY_REVOKE))
        self.apply(statement)
        self.outbox[statement.id] = Pending(statement)
        self.store.save(statement, True)
        self.lock.notify_all()
        return statement

    def settle(self, statement):
        if self.outbox.pop(statement.id, None):
            self.refusals.discard(statement.id)
            self.store.save(statement, False)

    def next_due(self):
        """Waits until a statement is due, and returns the most urgent one."""
        rank = {KEY_ENROL: 0, STOP: 1, DISTRESS: 1, WARNING: 2, KEY_REVOKE: 4}
        with self.lock:
            while True:
                due = [each for each in self.outbox.values() if each.due <= time.monotonic()]
                if due:
                    return min(due, key=lambda each: rank.get(each.statement.kind, 3))
                self.lock.wait(0.1 if self.outbox else None)

    def send_for_ever(self):
        while True:
            pending = self.next_due()
            statement = pending.statement
            status, problem = self.call("urgent", statement.data)
            is_final = status == 422 and problem.get("code") not in ("signature", "wrong-line")
            with self.lock:
                if status == 422 and statement.id not in self.refusals:
                    self.refusals.add(statement.id)
                    show(f"\aREFUSED {statement.id.hex()}: {problem.get('detail')}")
                if statement.kind not in MESSAGES and (status == 204 or is_final):
                    self.settle(statement)
                pending.delay = min(2 * pending.delay, 60) if status in (204, 422) else 0.5
                pending.due = time.monotonic() + pending.delay
            if status == 0:
                time.sleep(0.5)  # The host is unreachable, so start again with the most urgent.
                pending.due = 0

    def send_heartbeats(self):
        """Tests the line, and reports each change (duties 24 and 25)."""
        while True:
            reachable = self.call("urgent", b"")[0] == 422
            if reachable != self.reachable:
                self.reachable = reachable
                show(("" if reachable else "\a") + self.describe_link())
            time.sleep(4 if reachable else 1)

    # ---- What the officer sees ----

    def describe_link(self):
        state = "reachable" if self.reachable else "unreachable: use the telephone"
        return f"LINK {self.host} is {state}"

    def describe(self, message):
        is_own = message.party == self.party
        parts = [message.id.hex(), MESSAGES[message.kind], "from " + message.party]
        parts.append(format_time(message.time_us))
        if message.mode != self.mode:
            parts.append(f"({MODES[message.mode]}, not for this line)")
        elif message.kind in (STOP, DISTRESS):
            parts.append("lifted" if (message.party, message.id) in self.lifted else "in-effect")
        replies = self.replies.get((self.host if is_own else self.party, message.id), [])
        parts += dict.fromkeys(map(describe_reply, replies))  # Duty 17.
        if is_own and not replies:
            parts.append("REFUSED" if message.id in self.refusals else "NO RECEIPT")
        return " ".join(parts + describe_content(message))


def format_time(us):
    try:
        return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(us // 1_000_000))
    except (TypeError, ValueError, OverflowError, OSError):
        return "(unreadable time)"


def describe_reply(reply):
    if reply.kind != ANSWER:
        return REPLIES[reply.kind]
    word = dict(enumerate(WORDS)).get(reply.field(2, int), "(unknown answer)")
    return f"{word} ({reply.field(3, str)})" if reply.field(3, str) else word


def describe_content(message):
    content, parts = message.content, ["|", message.field(3, str) or ""]
    try:
        if content[5] is not None:
            lat, lng = (Decimal(each).scaleb(-9) for each in content[5])
            parts.append("| at " + format_point(lat, lng))
        if content[6] is not None:
            datum, floor, ceiling = content[6]
            scale, unit = [(1000, "m W84"), (1, "ft STD")][datum]
            parts.append(f"| {floor // scale} to {-(-ceiling // scale)} {unit}")
        if content[2] is not None:
            parts.append("| reply by " + format_time(content[2]))
        if 8 in content:
            parts.append("| first passed by voice at " + format_time(content[8]))
    except (ValueError, TypeError, LookupError, ArithmeticError):
        parts.append("| PARTLY UNREADABLE: call the sender")  # Duty 13.
    return parts


def format_point(lat, lng):
    return f"{abs(lat).normalize():f}{'NS'[lat < 0]} {abs(lng).normalize():f}{'EW'[lng < 0]}"


# ---- The server (section 3) ----


class Server(http.server.ThreadingHTTPServer):
    def __init__(self, peer):
        self.peer = peer
        url = urllib.parse.urlsplit(peer.own[8][0])
        self.address_family = socket.AF_INET6 if ":" in url.hostname else socket.AF_INET
        is_local = url.hostname in ("127.0.0.1", "::1", "localhost")
        super().__init__((url.hostname if is_local else "", url.port), Handler)

    def finish_request(self, request, address):
        """Performs the handshake on the connection's own thread, so that it delays no other."""
        try:
            request.settimeout(60)
            with self.peer.server_tls.wrap_socket(request, server_side=True) as connection:
                self.peer.require_host(connection)
                Handler(connection, address, self)
        except OSError:
            pass


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self):
        length = self.headers.get("Content-Length", "0")
        if not re.fullmatch("[0-9]{1,5}", length) or int(length) > BYTES_MAX:
            self.close_connection = True
            return self.respond(413, "too-large", "the body is too large")
        body = self.rfile.read(int(length))
        if self.command != "POST" or self.path != "/peer/v1/urgent":
            return self.respond(404, "not-found", "this peer has only the urgent profile")
        if not body:
            return self.respond(422, "malformed", "this is a heartbeat")  # Duty 5.
        try:
            if self.server.peer.receive(body):
                return self.respond(204)
            return self.respond(503, "disk", "the statement is displayed, but not stored")
        except Refusal as refusal:
            return self.respond(422, refusal.code, str(refusal))

    do_GET = do_POST

    def respond(self, status, code=None, detail=None):
        self.send_response(status)
        body = b""
        if code:
            body = json.dumps({"status": status, "code": code, "detail": detail}).encode()
            self.send_header("Content-Type", "application/problem+json")
            self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


# ---- The terminal ----


class Terminal:
    """The officer's commands. The method do_NAME implements the command NAME."""

    def __init__(self, peer):
        self.peer = peer

    def run(self):
        for line in sys.stdin:
            name, _, arguments = line.strip().partition(" ")
            name = name.lower().replace("-", "_")
            try:
                require(hasattr(self, "do_" + name), 'unknown command; type "help"')
                require(self.peer.line or name in ("join", "help"), "join a line first")
                getattr(self, "do_" + name)(arguments.strip())
                show("ok")
            except Exception as error:  # A mistyped command must never end the peer.
                show(f"error: {error}")

    def do_help(self, _):
        """help: lists the commands. The first digits of an ID are enough."""
        for name, method in vars(Terminal).items():
            if name.startswith("do_"):
                show(method.__doc__)

    def do_join(self, arguments):
        """join FILE PHRASE: joins the line that the host's line file describes."""
        peer, data = self.peer, read_confirmed_file(arguments)
        host, genesis, files = cbor2.loads(data)
        roots = sorted([each[1], each[2]] for each in map(read_party_file, files))
        with peer.lock:
            require(peer.store.get("party-file") in files, "our party file is not in the line file")
            others = [party for party, _ in roots if party != peer.party]
            require(len(roots) == 2 and others == [host], "the other party must be the only host")
            require(genesis[2] == roots, "the genesis has other root keys than the party files")
            require(peer.line in (None, sha256(encode(genesis))), "we belong to another line")
            peer.store.put("line-file", data)
            if peer.line:
                peer.read_line()
            else:
                peer.start()

    def do_terms(self, path):
        """terms FILE: prints the clauses of proposed terms."""
        for clause, value in cbor2.loads(Path(path).read_bytes()).items():
            show(f"clause {clause}: {json.dumps(value, default=bytes.hex, ensure_ascii=False)}")

    def do_sign(self, arguments):
        """sign FILE HASH: signs the terms that the host has proposed."""
        peer, data = self.peer, read_confirmed_file(arguments)
        terms = cbor2.loads(data)
        parties = {each[0]: each for each in terms[6]}
        require(terms[4] == peer.host and set(parties) == {peer.host, peer.party}, "wrong parties")
        _, root, nodes, *others = parties[peer.party]  # Duty 6.
        require([root, *others] == [peer.own[key] for key in (2, 4, 5, 6, 7)], "not our keys")
        require(all(n == NODE and key in peer.own_keys for n, key in nodes), "not our node key")
        require(terms.get(26) is None, "terms with an effective time cannot be signed")
        with peer.lock:  # Duty 7.
            chain = os.urandom(16), ROUTINE
            begin = peer.sign(BEGIN, {1: [], 2: None}, (*chain, 0, None), True)
            signature = peer.sign(TERMS_SIGN, {1: sha256(data)}, (*chain, 1, begin.id), True)
        for statement in (begin, signature):
            status, problem = peer.call("statements", statement.data)
            require(status == 200, f"{problem.get('detail', 'no answer from the host')}; try again")
        with peer.lock:
            peer.store.put("terms", data)
            peer.read_line()

    def send(self, kind, text):
        content = {1: [], 2: None, 3: clean(text), 4: None, 5: None, 6: None, 7: []}
        with self.peer.lock:
            show("SENT " + self.peer.describe(self.peer.submit(kind, content)))

    def do_stop(self, text):
        """stop [TEXT]: sends a STOP."""
        self.send(STOP, text)

    def do_distress(self, text):
        """distress [TEXT]: sends a DISTRESS."""
        self.send(DISTRESS, text)

    def do_warning(self, text):
        """warning [TEXT]: sends a WARNING."""
        self.send(WARNING, text)

    def do_check(self, text):
        """check [TEXT]: sends a line check."""
        self.send(LINE_CHECK, text)

    def do_keep_out(self, arguments):
        """keep-out LATITUDE LONGITUDE NM: closes a circle at all heights, until it is lifted."""
        degrees = r"(-?\d{1,3}(?:\.\d{1,9})?)"
        match = re.fullmatch(rf"{degrees} {degrees} (\d{{1,4}})", arguments)
        require(match, "give decimal degrees and whole miles, such as 47.05 -8.3 20")
        lat, lng, radius = map(Decimal, match.groups())
        require(abs(lat) < 90 and abs(lng) < 180 and 0 < radius < 2700, "no such circle")
        area = f"{radius} NM around {format_point(lat, lng)}, GND to UNL"
        period = f"from {format_time(now_us())} until lifted"
        self.send(STOP, f"KEEP OUT: keep all aircraft out of {area}, {period}.")  # Duty 20.

    def find(self, prefix, party):
        with self.peer.lock:
            found = [
                each
                for each in self.peer.statements.values()
                if each.kind in MESSAGES and (each.party, each.mode) == (party, self.peer.mode)
                if prefix and each.id.hex().startswith(prefix)
            ]
        require(len(found) == 1, f"{len(found)} messages of {party} have such an id")
        return found[0]

    def do_lift(self, prefix):
        """lift ID: lifts one of our STOP or DISTRESS messages."""
        stop = self.find(prefix, self.peer.party)
        require(stop.kind in (STOP, DISTRESS), "only a STOP or DISTRESS can be lifted")
        words = f"our {MESSAGES[stop.kind]} of {format_time(stop.time_us)} no longer stands."
        self.send(WARNING, f"LIFTED: {words} [{stop.id.hex()}]")  # Duty 19.

    def do_ack(self, arguments):
        """ack ID [OFFICER]: acknowledges that an officer has read a message."""
        prefix, _, officer = arguments.partition(" ")
        message = self.find(prefix, self.peer.host)
        with self.peer.lock:  # Duty 14.
            self.peer.submit(ACCEPTED, {1: message.id, 2: POST, 3: clean(officer, 40) or "officer"})

    def do_answer(self, arguments):
        """answer ID WORD [TEXT]: answers WILCO, UNABLE, ROGER, STANDBY, AFFIRM or NEGATIVE."""
        prefix, word, text = (arguments.split(" ", 2) + ["", ""])[:3]
        message = self.find(prefix, self.peer.host)
        require(word.upper() in WORDS, "the answer is one of " + ", ".join(WORDS))
        content = {1: message.id, 2: WORDS.index(word.upper()), 3: clean(text), 4: None}
        with self.peer.lock:
            self.peer.submit(ANSWER, content)

    def do_replace_key(self, _):
        """replace-key: enrols a new node key, and revokes the old one."""
        peer, seed = self.peer, os.urandom(32)
        with peer.lock:  # Duty 23.
            require(peer.store.get("terms"), "sign the terms first")
            old = peer.own_keys[-1]
            peer.store.put(public_key(seed).hex(), seed)
            peer.submit(KEY_ENROL, {1: NODE, 2: public_key(seed)})
            peer.submit(KEY_REVOKE, {1: old, 2: "replaced"})

    def do_list(self, _):
        """list: shows the state of the link and of every message."""
        with self.peer.lock:
            show(self.peer.describe_link())
            for statement in self.peer.statements.values():
                if statement.kind in MESSAGES:
                    show(self.peer.describe(statement))


def clean(text, length_max=TEXT_MAX):
    """Returns typed text as a valid field, or None if it is empty."""
    require(len(text) <= length_max, f"the text has more than {length_max} characters")
    return re.sub("[\x00-\x1f\x7f-\x9f]", " ", text) or None


def main(arguments):
    sys.stdin.reconfigure(encoding="utf-8", errors="replace")
    sys.stdout.reconfigure(encoding="utf-8")
    if arguments[:1] == ["init"] and len(arguments) in (4, 5):
        initialise(Path(arguments[1]), *arguments[2:])
    elif arguments[:1] == ["run"] and len(arguments) == 2:
        require(Path(arguments[1], "peer.db").exists(), 'create the folder with "init" first')
        peer = Peer(Path(arguments[1]))
        if peer.store.get("line-file"):
            peer.start()
        Terminal(peer).run()
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except (Refusal, OSError, sqlite3.Error, KeyboardInterrupt) as problem:
        sys.exit(f"error: {problem}")
