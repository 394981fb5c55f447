// Sound, and staying awake. An item sounds on every screen of its party until a person accepts it;
// a page that has lost its node sounds too. The tone is a loop in the browser's audio thread, which
// is not throttled in the background. A browser plays nothing before its page has been touched.
(() => {
  "use strict";
  const frame = document.querySelector(".frame");
  if (!window.AudioContext) { frame.dataset.sound = "off"; return; }
  const audio = new AudioContext();
  const RATE = 16000;
  const FADE_S = 0.01; // no clicks at the ends of a tone
  const LOUD = 0.4;
  const START_MS = 500; // an allowed sound has started by then
  const TELL_MS = 4900;
  const opened = performance.now();

  // The first alarm whose selector matches is played. Tones are [hertz, start, length] in seconds.
  const SOUNDING = ":is(#todo, #alarm-banner) .item[data-state=unaccepted]";
  const URGENT = { when: `${SOUNDING}.p1, .unsent-STOP, .unsent-DISTRESS`, everyS: 1, tones: [[880, 0, 0.35], [660, 0.4, 0.35]] };
  const ALARMS = [
    { when: `${SOUNDING}[data-late]`, everyS: 0.5, tones: [[1047, 0, 0.2], [880, 0.25, 0.2]] },
    URGENT,
    { when: `${SOUNDING}[data-key^="call-"]`, everyS: 3, tones: [0, 0.1, 0.2, 0.3, 0.6, 0.7, 0.8, 0.9].map((start, i) => [i % 2 ? 784 : 587, start, 0.1]) },
    { when: SOUNDING, everyS: 5, tones: [[660, 0, 0.3]] },
    { when: ".frame[data-stale]", everyS: 10, tones: [[660, 0, 0.3]] },
  ];

  function render({ everyS, tones }) {
    const buffer = new AudioBuffer({ length: everyS * RATE, sampleRate: RATE });
    const samples = buffer.getChannelData(0);
    for (const [hertz, start, length] of tones) {
      for (let i = 0; i < length * RATE; i++) {
        const time = i / RATE;
        const triangle = Math.abs(4 * (time * hertz % 1) - 2) - 1;
        samples[Math.round(start * RATE) + i] = LOUD * triangle * Math.min(1, time / FADE_S, (length - time) / FADE_S);
      }
    }
    return buffer;
  }

  function play(alarm, loop) {
    const source = new AudioBufferSourceNode(audio, { buffer: alarm.buffer ??= render(alarm), loop });
    source.connect(audio.destination);
    source.start();
    return source;
  }

  let playing = null;
  function update() {
    const alarm = ALARMS.find(({ when }) => document.querySelector(when));
    const on = audio.state === "running";
    if ((on ? alarm : undefined) !== playing?.alarm) {
      playing?.source.stop();
      playing = on && alarm ? { alarm, source: play(alarm, true) } : null;
    }
    if (on || performance.now() - opened > START_MS) frame.dataset.sound = !on ? "off" : alarm ? "sounding" : "on";
    const banner = document.getElementById("alarm-title")?.textContent;
    const title = banner ? `${banner} · ${hotline.title}` : hotline.title;
    document.title = alarm && Date.now() % 2000 < 1000 ? `▲ ${title}` : title;
  }
  setInterval(update, 250);
  audio.addEventListener("statechange", update);
  document.addEventListener("hotline:tick", update); // the worker's clock, for a hidden page
  document.addEventListener("hotline:shown", update);

  // The node hears that alarms can sound here, and tells all posts when that ends.
  let told = -Infinity;
  document.addEventListener("hotline:tick", () => {
    if (audio.state !== "running" || performance.now() - told < TELL_MS) return;
    told = performance.now();
    fetch("/sounding", { cache: "no-store", signal: AbortSignal.timeout(TELL_MS) }).catch(() => {});
  });

  // Browsers are slower to freeze or discard a page that holds a lock.
  navigator.locks?.request("hotline", { mode: "shared" }, () => new Promise(() => {})).catch(() => {});

  // While somebody has the watch, the screen stays on, and the browser is asked to keep its storage.
  let lock = null;
  let asking = false;
  let storage = null;
  document.addEventListener("hotline:tick", async () => {
    const wanted = document.querySelector("#who[data-watch]") !== null;
    if (asking || document.visibilityState !== "visible" || wanted === (lock?.released === false)) return;
    asking = true;
    storage ??= navigator.storage?.persist?.().catch(() => {});
    try {
      if (wanted) lock = await navigator.wakeLock.request("screen");
      else await lock.release();
    } catch {
      lock = null;
    }
    asking = false;
    frame.toggleAttribute("data-may-sleep", wanted && !lock && !sessionStorage.getItem("hotline.sleep-off"));
  });

  // On a click, not on its start: the item "The sound is off" must not vanish under the pointer.
  const wake = () => audio.resume().catch(() => {});
  document.addEventListener("keydown", wake);
  document.addEventListener("click", ({ target }) => {
    if (target.closest("[data-sleep-off]")) sessionStorage.setItem("hotline.sleep-off", "yes");
    // During a handover the bar plays no test: the next officer must not wonder what it was.
    const test = target.closest("[data-sound-test]:not([data-held])");
    wake().then(() => { if (test) play(URGENT, false); });
  });
})();
