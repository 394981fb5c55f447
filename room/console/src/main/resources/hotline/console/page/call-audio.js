// The microphone, the loudspeaker and the audio thread of a call or a microphone test. A call has
// its own audio context, so its output device and its failures do not affect the alarms.
(() => {
  "use strict";
  const SAMPLE_RATE = 48000;
  const OPUS = { codec: "opus", sampleRate: SAMPLE_RATE, numberOfChannels: 1 };
  const PROCESSING = { echoCancellation: true, noiseSuppression: true, autoGainControl: true, channelCount: 1 };
  const METER_RANGE_DB = 60;
  const paths = () => document.querySelector("meta[name=call-scripts]").dataset;

  // A browser may forbid storage. A preference then lasts as long as the document.
  const memory = new Map();
  function preference(name) {
    try { return memory.get(name) ?? localStorage.getItem(`hotline.call.${name}`) ?? ""; } catch { return ""; }
  }
  function setPreference(name, value) {
    try { localStorage.setItem(`hotline.call.${name}`, value); } catch { memory.set(name, value); }
  }

  async function isSupported() {
    if (!window.AudioEncoder || !window.AudioDecoder || !window.AudioWorkletNode || !navigator.mediaDevices) return false;
    const answers = await Promise.all([AudioEncoder.isConfigSupported(OPUS), AudioDecoder.isConfigSupported(OPUS)]).catch(() => [{}]);
    return answers.every(({ supported }) => supported);
  }

  const listDevices = async (kind) => (await navigator.mediaDevices?.enumerateDevices() ?? []).filter((each) => each.kind === kind && each.deviceId);

  // Opens the chosen microphone or, if that is unavailable, the default one.
  async function requestMicrophone() {
    const request = (more) => navigator.mediaDevices.getUserMedia({ audio: { ...PROCESSING, ...more } });
    const chosen = preference("audioinput");
    if (!chosen) return request();
    return request({ deviceId: { exact: chosen } }).catch((error) => (error.name === "NotAllowedError" ? Promise.reject(error) : request()));
  }

  const stopTracks = (stream) => stream?.getTracks().forEach((track) => track.stop());

  // Create an instance only in response to a click or key press. It calls onChange whenever one of
  // its fields has changed.
  class CallAudio {
    microphone = "opening"; // Then "open", "replaced", "denied", "missing" or "lost".
    loudspeakerLost = false;
    report = { inputLevel: 0, outputLevel: 0, bufferedMs: 0, skippedMs: 0 };
    #context = new AudioContext({ sampleRate: SAMPLE_RATE, latencyHint: "interactive" });
    #closed = new AbortController();
    #source = null;
    #microphoneContext = null; // Used only if the call's own context refuses the microphone.
    #attempt = 0;
    #onChange;
    #node;

    constructor(onChange) {
      this.#onChange = onChange;
      this.#node = this.#createNode();
      this.ready = Promise.all([this.#node, this.openMicrophone(), this.selectLoudspeaker()]);
      navigator.mediaDevices.addEventListener("devicechange", () => this.#recoverDevices(), { signal: this.#closed.signal });
      this.#context.addEventListener("statechange", () => { // An incoming telephone call suspends audio.
        if (!this.#closed.signal.aborted && this.#context.state !== "running") this.#context.resume().catch(() => {});
      });
    }

    get hasMicrophone() { return ["open", "replaced"].includes(this.microphone); }

    async #createNode() {
      await this.#context.audioWorklet.addModule(paths().worklet);
      const node = new AudioWorkletNode(this.#context, "call", { channelCount: 1, channelCountMode: "explicit", outputChannelCount: [1] });
      node.port.onmessage = ({ data }) => { this.report = data; this.#onChange(); };
      node.connect(this.#context.destination);
      return node;
    }

    // Sets fields of the processor in call-worklet.js.
    configure(fields) {
      this.#node.then((node) => node.port.postMessage(fields, fields.worker ? [fields.worker] : []), () => {});
    }

    // Firefox before version 148 connects a microphone only to a context with the default rate.
    async #connectMicrophone(stream, node) {
      this.#source?.disconnect();
      this.#closeMicrophoneContext();
      try {
        this.#source = this.#context.createMediaStreamSource(stream);
        this.#source.connect(node);
        return;
      } catch (error) {
        if (error.name !== "NotSupportedError") throw error;
      }
      const context = this.#microphoneContext = new AudioContext({ latencyHint: "interactive" });
      const source = this.#source = context.createMediaStreamSource(stream);
      await context.audioWorklet.addModule(paths().worklet);
      if (context !== this.#microphoneContext) return;
      const converter = new AudioWorkletNode(context, "microphone", { channelCount: 1, channelCountMode: "explicit" });
      const { port1, port2 } = new MessageChannel();
      converter.port.postMessage(port1, [port1]);
      node.port.postMessage({ microphone: port2 }, [port2]);
      source.connect(converter).connect(context.destination); // The converter's output is silent.
    }

    #closeMicrophoneContext() {
      this.#microphoneContext?.close().catch(() => {});
      this.#microphoneContext = null;
    }

    async openMicrophone(afterLoss = false) {
      const attempt = this.#attempt += 1;
      const isCurrent = () => attempt === this.#attempt && !this.#closed.signal.aborted;
      let stream = null;
      stopTracks(this.#source?.mediaStream);
      try {
        stream = await requestMicrophone();
        const node = await this.#node;
        if (!isCurrent()) return stopTracks(stream);
        await this.#connectMicrophone(stream, node);
        if (!isCurrent()) return stopTracks(stream);
        this.microphone = afterLoss ? "replaced" : "open";
        stream.getAudioTracks()[0].addEventListener("ended", () => {
          if (!isCurrent()) return;
          this.microphone = "lost";
          this.#onChange();
          this.openMicrophone(true);
        });
      } catch (error) {
        stopTracks(stream);
        if (isCurrent()) this.microphone = afterLoss ? "lost" : error.name === "NotAllowedError" ? "denied" : "missing";
      }
      this.#onChange();
      document.dispatchEvent(new Event("hotline:devices")); // Device names need the microphone permission.
    }

    async selectLoudspeaker() {
      const chosen = preference("audiooutput");
      if (!this.#context.setSinkId || (!chosen && !this.#context.sinkId)) return;
      this.loudspeakerLost = chosen !== "" && !(await listDevices("audiooutput")).some(({ deviceId }) => deviceId === chosen);
      await this.#context.setSinkId(this.loudspeakerLost ? "" : chosen).catch(() => { this.loudspeakerLost = true; });
      this.#onChange();
    }

    #recoverDevices() {
      if (["lost", "missing", "replaced"].includes(this.microphone)) this.openMicrophone(this.microphone !== "missing");
      this.selectLoudspeaker();
    }

    close() {
      this.#closed.abort();
      stopTracks(this.#source?.mediaStream);
      this.#closeMicrophoneContext();
      this.configure({ closed: true });
      this.#context.close().catch(() => {});
    }
  }

  // Shows a level on a logarithmic scale.
  function showLevel(meter, rms) {
    const value = Math.round(100 * Math.max(0, 1 + 20 * Math.log10(rms) / METER_RANGE_DB));
    if (meter && meter.value !== value) meter.value = value;
  }

  async function fillDeviceChoices() {
    for (const select of document.querySelectorAll("select[data-call-device]")) {
      const kind = select.dataset.callDevice;
      const devices = (await listDevices(kind)).filter(({ deviceId }) => deviceId !== "default");
      select.replaceChildren(select.options[0], ...devices.map(({ label, deviceId }) => new Option(label, deviceId)));
      select.value = devices.some(({ deviceId }) => deviceId === preference(kind)) ? preference(kind) : "";
      select.disabled = kind === "audiooutput" && !window.AudioContext?.prototype.setSinkId;
    }
  }
  document.addEventListener("hotline:devices", fillDeviceChoices);
  document.addEventListener("toggle", ({ target }) => { if (target.open && target.matches(".call-devices")) fillDeviceChoices(); }, true);
  navigator.mediaDevices?.addEventListener("devicechange", fillDeviceChoices);

  hotline.callAudio = { CallAudio, isSupported, showLevel, preference, setPreference, paths };
})();
