// The audio thread's part of a call. It cuts the microphone's signal into frames for the encoder,
// and buffers and mixes the decoded tracks. Frames travel directly to and from call-worker.js, so a
// busy page cannot interrupt speech.
"use strict";
const FRAME_SAMPLES = 960;
const FRAME_MS = 20;
const MARGIN_FRAMES_MIN = 2;
const MARGIN_FRAMES_MAX = 10;
const ROUND_TRIP_FRAMES_MAX = 100;
const MARGIN_DECAY_FRAMES = 75; // The margin shrinks by one frame after this many without an underrun.
const BACKLOG_FRAMES_MAX = 250; // Beyond five seconds, playback jumps to the present.
const PAUSE_FRAMES_MIN = 4; // The start of a pause is always played, so that words do not run together.
const SILENCE_RMS_MIN = 0.001;
const SILENCE_RMS_MAX = 0.02; // Anything louder counts as speech, however steady it is.
const NOISE_RISE_PER_FRAME = 1.01;
const OUTPUT_RMS_MAX = 0.15; // Below the alarm tone's RMS of 0.23, so speech cannot mask an alarm.
const REPORT_FRAMES = 5;
const CALL_SAMPLE_RATE = 48000;
const CHUNK_SAMPLES = 480;
const CHUNKS_MIN = 4; // Covers the different rhythms of two audio threads.
const CHUNKS_MAX = 20;
const RINGBACK = { hertz: 425, gain: 0.06, onS: 1, everyS: 4 };

function rootMeanSquare(samples) {
  let sum = 0;
  for (const sample of samples) sum += sample * sample;
  return Math.sqrt(sum / samples.length);
}

// The jitter buffer of one speaker. After a stall it plays the backlog, and catches up by omitting
// silence. It drops speech only when the backlog overflows, and counts those frames as skipped.
class TrackBuffer {
  queue = [];
  margin = MARGIN_FRAMES_MIN;
  roundTripFrames = 0; // Packets arrive in groups of one round trip.
  filling = true;
  framesSinceUnderrun = 0;
  noise = SILENCE_RMS_MIN;
  silentRun = 0;
  played = 0; // Includes omitted silence.
  skipped = 0;

  get target() { return this.roundTripFrames + this.margin; }

  add(samples) {
    let rms = rootMeanSquare(samples);
    if (!Number.isFinite(rms)) {
      samples.fill(0);
      rms = 0;
    }
    this.noise = Math.max(SILENCE_RMS_MIN / 2, Math.min(rms, this.noise * NOISE_RISE_PER_FRAME));
    const silent = rms < Math.min(SILENCE_RMS_MAX, 2.5 * this.noise);
    this.silentRun = silent ? this.silentRun + 1 : 0;
    this.queue.push({ samples, silent, omissible: this.silentRun > PAUSE_FRAMES_MIN });
    if (this.queue.length > BACKLOG_FRAMES_MAX) this.jump();
  }

  jump() {
    const dropped = this.queue.splice(0, this.queue.length - this.target);
    const speech = dropped.filter(({ silent }) => !silent).length;
    this.skipped += speech;
    this.played += dropped.length - speech;
  }

  // Returns the next frame, or null while the buffer is filling.
  next() {
    const { queue } = this;
    if (this.filling && queue.length < this.target) return null;
    this.filling = queue.length === 0;
    if (this.filling) {
      this.margin = Math.min(MARGIN_FRAMES_MAX, this.margin + 1);
      this.framesSinceUnderrun = 0;
      return null;
    }
    this.framesSinceUnderrun += 1;
    if (this.framesSinceUnderrun % MARGIN_DECAY_FRAMES === 0) this.margin = Math.max(MARGIN_FRAMES_MIN, this.margin - 1);
    // The frame before speech is played too, because it can hold the quiet start of a word.
    while (queue.length > this.target && queue[0].omissible && queue[1].silent) {
      queue.shift();
      this.played += 1;
    }
    this.played += 1;
    return queue.shift().samples;
  }
}

// Runs in a second audio context, at the microphone's own rate, if the browser cannot convert it.
// It interpolates linearly, which is adequate for speech, and sends chunks to the CallProcessor.
class MicrophoneProcessor extends AudioWorkletProcessor {
  target = null;
  chunk = new Float32Array(CHUNK_SAMPLES);
  length = 0;
  previous = 0;
  phase = 0; // The position of the next output sample between the previous input sample and this one.

  constructor() {
    super();
    this.port.onmessage = ({ data }) => { this.target = data; };
  }

  process([[input = []]]) {
    for (const sample of input) {
      for (; this.phase < 1; this.phase += sampleRate / CALL_SAMPLE_RATE) {
        this.chunk[this.length] = this.previous + (sample - this.previous) * this.phase;
        this.length = (this.length + 1) % CHUNK_SAMPLES;
        if (this.length === 0) this.target?.postMessage(this.chunk);
      }
      this.phase -= 1;
      this.previous = sample;
    }
    return true;
  }
}

// Buffers the chunks of a MicrophoneProcessor, and bounds the delay if the two clocks drift apart.
class ConvertedInput {
  chunks = [];
  index = 0;
  filling = true;

  add(chunk) {
    if (this.chunks.push(chunk) > CHUNKS_MAX) this.chunks.splice(0, CHUNKS_MAX - CHUNKS_MIN);
  }

  next() {
    this.filling = this.chunks.length < (this.filling ? CHUNKS_MIN : 1);
    if (this.filling) return 0;
    const sample = this.chunks[0][this.index];
    this.index = (this.index + 1) % CHUNK_SAMPLES;
    if (this.index === 0) this.chunks.shift();
    return sample;
  }
}

class CallProcessor extends AudioWorkletProcessor {
  worker = null;
  transmitting = false;
  ringback = false;
  roundTripMs = 0;
  closed = false;
  tracks = new Map();
  converted = new ConvertedInput();
  captured = new Float32Array(FRAME_SAMPLES);
  mixed = new Float32Array(FRAME_SAMPLES);
  position = 0; // The index of the next sample in both frames.
  frames = 0;
  inputLevel = 0;
  outputLevel = 0;

  constructor() {
    super();
    this.port.onmessage = ({ data }) => {
      Object.assign(this, data);
      if (data.microphone) data.microphone.onmessage = ({ data: chunk }) => this.converted.add(chunk);
      if (data.worker) data.worker.onmessage = ({ data: { track, samples } }) => this.bufferOf(track).add(samples);
    };
  }

  bufferOf(track) {
    if (!this.tracks.has(track)) this.tracks.set(track, new TrackBuffer());
    return this.tracks.get(track);
  }

  // A muted page sends silence, so that the bit rate does not reveal who is speaking.
  sendCapturedFrame() {
    const samples = this.transmitting ? this.captured.slice() : new Float32Array(FRAME_SAMPLES);
    this.inputLevel = Math.max(this.inputLevel, rootMeanSquare(samples));
    this.worker?.postMessage({ samples }, [samples.buffer]);
  }

  mixNextFrame() {
    const { mixed } = this;
    mixed.fill(0);
    for (const buffer of this.tracks.values()) {
      buffer.roundTripFrames = Math.min(ROUND_TRIP_FRAMES_MAX, Math.floor(this.roundTripMs / FRAME_MS));
      const samples = buffer.next();
      for (let i = 0; samples && i < FRAME_SAMPLES; i++) mixed[i] += samples[i];
    }
    const rms = rootMeanSquare(mixed);
    const gain = rms > OUTPUT_RMS_MAX ? OUTPUT_RMS_MAX / rms : 1;
    for (let i = 0; i < FRAME_SAMPLES; i++) mixed[i] = Math.max(-1, Math.min(1, mixed[i] * gain));
    this.outputLevel = Math.max(this.outputLevel, rms * gain);
    if (this.ringback) this.addRingback();
  }

  addRingback() {
    for (let i = 0; i < FRAME_SAMPLES; i++) {
      const time = (this.frames * FRAME_SAMPLES + i) / sampleRate;
      if (time % RINGBACK.everyS < RINGBACK.onS) this.mixed[i] += RINGBACK.gain * Math.sin(2 * Math.PI * RINGBACK.hertz * time);
    }
  }

  report() {
    const buffers = [...this.tracks.values()];
    this.port.postMessage({
      inputLevel: this.inputLevel,
      outputLevel: this.outputLevel,
      bufferedMs: FRAME_MS * Math.max(0, ...buffers.map(({ queue }) => queue.length)),
      skippedMs: FRAME_MS * buffers.reduce((sum, { skipped }) => sum + skipped, 0),
    });
    this.inputLevel = this.outputLevel = 0;
    this.worker?.postMessage({ counts: [...this.tracks].map(([track, { played, skipped }]) => ({ track, played, skipped })) });
  }

  process([[input]], [[output]]) {
    for (let i = 0; i < output.length; i++) {
      this.captured[this.position] = input?.[i] ?? this.converted.next();
      output[i] = this.mixed[this.position];
      this.position += 1;
      if (this.position < FRAME_SAMPLES) continue;
      this.position = 0;
      this.frames += 1;
      this.sendCapturedFrame();
      this.mixNextFrame();
      if (this.frames % REPORT_FRAMES === 0) this.report();
    }
    return !this.closed;
  }
}

registerProcessor("microphone", MicrophoneProcessor);
registerProcessor("call", CallProcessor);
