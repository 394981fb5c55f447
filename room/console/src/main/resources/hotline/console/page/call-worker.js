// The codec and the WebSocket of a call. They run in a worker, so that a busy page cannot delay
// speech, and a flood of packets cannot delay the STOP key. spec/calls.md describes the
// frames.
"use strict";
const SAMPLE_RATE = 48000;
const FRAME_US = 20000;
const FRAME_SAMPLES = 960;
const OPUS = { codec: "opus", sampleRate: SAMPLE_RATE, numberOfChannels: 1 };
const TRACKS_PER_PARTY = 4;
const HEADER_BYTES = 10;
const PACKET_BYTES_MAX = 160;
const RESENT_PACKETS_MAX = 250; // Five seconds of speech.
const UNSENT_BYTES_MAX = 32768;
const DECODE_QUEUE_MAX = 600; // The node replays up to ten seconds after an outage.
const SILENT_SOCKET_MS = 4000; // The node sends its status every second.
const RETRY_MS = 500;
const OUTAGE_MS_MAX = 60000;
const ROUND_TRIP_SAMPLES = 5;

let audio = null; // The port of call-worklet.js.
let address = null;
let socket = null;
let encoder = null;
let lastContact = 0;
let lastActivity = 0; // The last contact, or the last attempt to connect.
let nextSequence = null;
let capturedCount = 0;
let encodedCount = 0;
let playbackCounts = [];
const recentPackets = [];
const roundTrips = [];
const tracks = new Map(); // The other party's tracks are 0 to 3, and this party's 4 to 7.

function send(data) {
  if (socket?.readyState === WebSocket.OPEN && socket.bufferedAmount < UNSENT_BYTES_MAX) socket.send(data);
}

function finish(outcome) {
  disconnect();
  postMessage({ outcome });
  close();
}

// ---- Speaking
function sendChunk(chunk) {
  const packet = new Uint8Array(4 + chunk.byteLength);
  new DataView(packet.buffer).setUint32(0, encodedCount++);
  chunk.copyTo(packet.subarray(4));
  if (recentPackets.push(packet) > RESENT_PACKETS_MAX) recentPackets.shift();
  send(packet);
}

// The bit rate is constant, because packet lengths would reveal speech through TLS (RFC 6562).
function createEncoder() {
  const created = new AudioEncoder({ output: sendChunk, error: () => finish("failed") });
  created.configure({ ...OPUS, bitrate: 24000, bitrateMode: "constant", opus: { frameDuration: FRAME_US, application: "voip", complexity: 5 } });
  return created;
}

function encode(samples) {
  if (encoder?.state !== "configured") return;
  const timestamp = FRAME_US * capturedCount++;
  const frame = new AudioData({ format: "f32-planar", sampleRate: SAMPLE_RATE, numberOfChannels: 1, numberOfFrames: samples.length, timestamp, data: samples });
  encoder.encode(frame);
  frame.close();
}

// ---- Listening. The packets come from the other party, and are untrusted.
class TrackDecoder {
  #decoder = null;
  #pending = 0;
  #timestamp = 0;
  lost = 0; // The packets that could not be decoded.

  constructor(track) { this.track = track; }

  decode(data) {
    if (this.#decoder?.state !== "configured") this.#restart();
    if (data.length === 0 || data.length > PACKET_BYTES_MAX || this.#pending >= DECODE_QUEUE_MAX) {
      this.lost += 1;
      return;
    }
    this.#pending += 1;
    this.#decoder.decode(new EncodedAudioChunk({ type: "key", timestamp: this.#timestamp += FRAME_US, data }));
  }

  // An error closes a decoder and discards its queue, so the next packet needs a new decoder.
  #restart() {
    this.#countPendingAsLost();
    const decoder = new AudioDecoder({
      output: (frame) => this.#play(frame),
      error: () => { if (decoder === this.#decoder) this.#countPendingAsLost(); },
    });
    this.#decoder = decoder;
    decoder.configure(OPUS);
  }

  #countPendingAsLost() {
    this.lost += this.#pending;
    this.#pending = 0;
  }

  #play(frame) {
    this.#pending -= 1;
    const samples = new Float32Array(FRAME_SAMPLES);
    frame.copyTo(samples, { planeIndex: 0, format: "f32-planar", frameCount: Math.min(FRAME_SAMPLES, frame.numberOfFrames) });
    frame.close();
    audio.postMessage({ track: this.track, samples }, [samples.buffer]);
  }
}

function receivePacket(bytes) {
  if (bytes.byteLength < HEADER_BYTES) return;
  const header = new DataView(bytes);
  const track = (header.getUint8(0) ? TRACKS_PER_PARTY : 0) + header.getUint8(1) % TRACKS_PER_PARTY;
  nextSequence = header.getUint32(6) + 1;
  if (!tracks.has(track)) tracks.set(track, new TrackDecoder(track));
  tracks.get(track).decode(new Uint8Array(bytes, HEADER_BYTES));
}

// Handles a control message. The shortest recent round trip is reported, to ignore brief stalls.
function receiveText({ type, code, roundTripMs }) {
  if (type === "ended") return finish("ended");
  if (type === "refused") return finish(code);
  if (type !== "status") return;
  if (roundTrips.push(roundTripMs) > ROUND_TRIP_SAMPLES) roundTrips.shift();
  const lostMs = [...tracks.values()].reduce((sum, { lost }) => sum + lost, 0) * FRAME_US / 1000;
  postMessage({ connection: "open", roundTripMs: Math.min(...roundTrips), lostMs });
}

// ---- The socket
function disconnect() {
  if (!socket) return;
  socket.onopen = socket.onmessage = socket.onclose = null;
  socket.close();
  socket = null;
}

function connect() {
  lastActivity = performance.now();
  socket = new WebSocket(nextSequence === null ? address : `${address}&from=${nextSequence}`);
  socket.binaryType = "arraybuffer";
  socket.onopen = () => recentPackets.forEach(send); // The node ignores duplicate packets.
  socket.onclose = reconnect;
  socket.onmessage = ({ data }) => {
    lastContact = lastActivity = performance.now();
    if (typeof data === "string") receiveText(JSON.parse(data));
    else receivePacket(data);
  };
}

function reconnect() {
  disconnect();
  if (performance.now() - lastContact > OUTAGE_MS_MAX) return finish("failed");
  postMessage({ connection: "lost" });
  setTimeout(connect, RETRY_MS);
}

// The audio thread has no counts for a track of which no packet could be decoded.
function reportPlayback() {
  for (const [track, { lost }] of tracks) {
    const { played = 0, skipped = 0 } = playbackCounts.find((counts) => counts.track === track) ?? {};
    if (track < TRACKS_PER_PARTY) send(JSON.stringify({ type: "played", track, played, skipped: skipped + lost }));
  }
}

setInterval(() => {
  if (socket && performance.now() - lastActivity > SILENT_SOCKET_MS) reconnect();
  reportPlayback();
}, 1000);

// The page sends the audio port first, the address once the call is answered, and finally "leave".
onmessage = ({ data }) => {
  if (data.audio) {
    audio = data.audio;
    audio.onmessage = ({ data: { samples, counts } }) => { if (samples) encode(samples); else playbackCounts = counts; };
  } else if (data.address) {
    address = data.address;
    lastContact = performance.now();
    encoder = createEncoder();
    connect();
  } else {
    reportPlayback();
    finish("ended");
  }
};
