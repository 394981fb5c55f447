// Ringing (F7), answering and joining, and the controls on a call's card. The node renders the card
// as an item of the to-do list. This script runs once, so a call continues from page to page. The
// microphone opens only on a user's action, and closes when the call's card disappears.
(() => {
  "use strict";
  const TALK_KEY = "F4";
  const CARD_MISSING_MS = 5000; // An outdated list can lack the card for a moment.
  const CARD_MISSING_UPDATES = 2; // The first update may have been requested before the call began.
  const RING_MS_MAX = 90000; // Longer than the node's ring timeout, to detect a lost node.
  const DEVICE_DELAY_MS = 100; // An estimate for the microphone, the codec and the loudspeaker.
  const DELAY_SHOWN_MS = 400; // ITU-T G.114 gives this as the limit for conversation.
  const { CallAudio, isSupported, showLevel, preference, setPreference, paths } = hotline.callAudio;
  const frame = document.querySelector(".frame");
  const write = (element, text) => { if (element.textContent !== text) element.textContent = text; };
  const setPressed = (button, pressed) => { if (button.ariaPressed !== String(pressed)) button.ariaPressed = pressed; };
  const seconds = (ms) => (ms / 1000).toFixed(1);
  const isPushToTalk = () => preference("push-to-talk") === "yes";

  let permission = null;
  navigator.permissions?.query({ name: "microphone" }).then((status) => { permission = status; }, () => {});

  // This page's participation in a call, from the button press until the call ends or the officer
  // leaves it.
  class Session {
    call = null; // The call's id, once the node has accepted the request.
    connection = "waiting"; // Then "connecting", "open" or "lost".
    roundTripMs = 0;
    lostMs = 0;
    muted = false;
    talkHeld = false;
    acceptedAt = 0;
    cardSeenAt = 0;
    updatesWithoutCard = 0;
    cardRevealed = false;
    audio = new CallAudio(render);
    worker = new Worker(paths().worker);

    constructor() {
      const { port1, port2 } = new MessageChannel();
      this.audio.configure({ worker: port1 });
      this.worker.postMessage({ audio: port2 }, [port2]);
      this.worker.onerror = () => end(this, "failed");
      this.worker.onmessage = ({ data }) => {
        if (data.outcome) return end(this, data.outcome);
        Object.assign(this, data);
        this.audio.configure({ roundTripMs: this.roundTripMs });
        render();
      };
    }

    // Each session numbers its packets from zero, so it needs a unique page id.
    connect({ post = "", officer = "" }) {
      const address = new URL(`/voice/${this.call}?${new URLSearchParams({ page: hotline.newName(), post, officer })}`, location.href);
      this.connection = "connecting";
      this.worker.postMessage({ address: address.href.replace(/^http/, "ws") });
    }

    get transmitting() { return isPushToTalk() ? this.talkHeld : !this.muted; }
  }
  let session = null;

  function showProblem(key) {
    frame.toggleAttribute("data-call-problem", key !== null);
    if (key === null) return;
    write(document.getElementById("call-problem-why"), hotlineText(key));
    document.getElementById("call-problem").scrollIntoView({ block: "nearest" });
  }

  const PROBLEMS = {
    unsupported: "script.call.unsupported",
    denied: "script.call.microphone.denied",
    missing: "script.call.microphone.missing",
    "call-full": "script.call.full",
  };
  function end(which, outcome = "ended") {
    if (which !== session || !session) return;
    session = null;
    which.audio.close();
    which.worker.postMessage("leave");
    if (!["ended", "call-over"].includes(outcome)) showProblem(PROBLEMS[outcome] ?? "script.call.failed");
    render();
  }

  function openSession(action) {
    hotline.stopMicrophoneTest();
    const own = session = new Session();
    own.muted = action !== "ring" && hotline.answersMuted === true;
    own.audio.ready.catch(() => end(own, "failed"));
    return own;
  }

  // Rings, answers or joins. An officer without a microphone must not take a call that another post
  // could answer, but may join one to listen. If the microphone is already permitted, the ring does
  // not wait for it.
  let starting = false;
  async function start(button) {
    if (starting) return;
    if (session) return showProblem("script.call.busy");
    const action = button.dataset.callAction;
    let own = null;
    let call = button.closest("[data-call]")?.dataset.call;
    starting = true;
    showProblem(null);
    frame.removeAttribute("data-call-choice");
    try {
      if (!await isSupported()) return showProblem(PROBLEMS.unsupported);
      if (action === "answer" || (action === "ring" && permission?.state !== "granted")) {
        own = openSession(action);
        await own.audio.ready;
        if (!own.audio.hasMicrophone) return end(own, own.audio.microphone);
      }
      if (action !== "join") {
        const answer = await hotline.sendInPlace(button.form, button).catch(hotline.unanswered);
        if (!answer?.ok) return end(own);
        if (action === "ring") call = new URL(answer.url).pathname.split("/").pop();
      }
      own ??= openSession(action);
      Object.assign(own, { call, acceptedAt: performance.now(), cardSeenAt: performance.now() });
      render();
    } catch {
      end(own);
      showProblem("script.call.failed");
    } finally {
      starting = false;
    }
  }

  // ---- The card
  const cardOf = (call) => document.querySelector(`#todo [data-call="${call}"]`);

  // On a slow node or browser, the card can arrive late. Only a newer list shows that the call is over.
  function awaitCard() {
    const missingMs = performance.now() - session.cardSeenAt;
    if (missingMs > CARD_MISSING_MS && session.updatesWithoutCard >= CARD_MISSING_UPDATES) end(session);
    else if (missingMs > RING_MS_MAX) end(session, "failed");
  }
  document.addEventListener("hotline:changed", () => {
    if (session?.call && !cardOf(session.call)) session.updatesWithoutCard += 1;
  });

  function followCard() {
    if (!session?.call) return;
    const card = cardOf(session.call);
    if (!card) return awaitCard();
    session.cardSeenAt = performance.now();
    session.updatesWithoutCard = 0;
    if (!session.cardRevealed) card.closest(".item").scrollIntoView({ block: "nearest" });
    session.cardRevealed = true;
    const { state } = card.dataset;
    if (state !== "ringing" && state !== "connected") return end(session);
    if (state === "connected" && session.connection === "waiting") session.connect(card.dataset);
    if (state === "ringing" && performance.now() - session.acceptedAt > RING_MS_MAX) return end(session, "failed");
    session.audio.configure({ transmitting: session.transmitting, ringback: "ringback" in card.dataset });
  }

  function warnings({ audio, connection }) {
    const microphone = { opening: null, open: null, replaced: "script.call.microphone.replaced", lost: "script.call.microphone.lost" };
    return [
      connection === "lost" && "script.call.reconnecting",
      audio.microphone in microphone ? microphone[audio.microphone] : PROBLEMS[audio.microphone],
      audio.loudspeakerLost && "script.call.loudspeaker.lost",
    ].filter(Boolean).map((key) => hotlineText(key));
  }

  function measurements({ audio: { report }, roundTripMs, lostMs }) {
    const delayMs = report.bufferedMs + roundTripMs / 2 + DEVICE_DELAY_MS;
    const skippedMs = report.skippedMs + lostMs;
    return [
      delayMs > DELAY_SHOWN_MS && hotlineText("script.call.delay", seconds(delayMs)),
      skippedMs > 0 && hotlineText("script.call.skipped", seconds(Math.max(100, skippedMs))),
    ].filter(Boolean);
  }

  function renderControls(controls, own) {
    const part = (name) => controls.querySelector(`[data-call-part=${name}]`);
    const connection = own ? own.connection : "none";
    if (controls.dataset.connection !== connection) controls.dataset.connection = connection;
    if (!own) return;
    controls.toggleAttribute("data-unheard", own.connection === "lost" || !(own.audio.hasMicrophone || own.audio.microphone === "opening"));
    write(part("warnings"), warnings(own).join(" "));
    if (!part("mute")) return;
    write(part("measurements"), measurements(own).join(" "));
    showLevel(part("input"), own.audio.report.inputLevel);
    showLevel(part("output"), own.audio.report.outputLevel);
    controls.toggleAttribute("data-push-to-talk", isPushToTalk());
    controls.toggleAttribute("data-muted", !own.transmitting);
    part("mute").classList.toggle("go", own.muted);
    setPressed(part("talk"), own.talkHeld);
    part("push-to-talk").checked = isPushToTalk();
  }

  function render() {
    followCard();
    frame.toggleAttribute("data-on-call", session !== null);
    for (const controls of document.querySelectorAll(".call-controls")) {
      renderControls(controls, controls.closest("[data-call]").dataset.call === session?.call ? session : null);
    }
  }
  for (const type of ["hotline:shown", "hotline:page", "hotline:tick"]) document.addEventListener(type, render);

  // ---- Buttons and keys
  function change(fields) {
    if (!session) return;
    Object.assign(session, fields);
    render();
  }

  // Handles F7: answers a ringing call, shows the current call, or starts a new one. If several
  // parties can be called, or a ring would not arrive, the officer sees the choices first.
  function pressCallKey() {
    if (hotline.slips("call")) return;
    const answer = document.querySelector("#todo [data-call-action=answer]");
    const ring = [...document.querySelectorAll("#call-parties [data-call-action=ring]")];
    const current = document.querySelector("#todo [data-call]:is([data-state=ringing], [data-state=connected])");
    if (answer && !session) return start(answer);
    if (current && (session || ring.length === 1)) return current.closest(".item").scrollIntoView({ block: "nearest" });
    if (ring.length === 1 && !ring[0].closest(".call-by-telephone")) return start(ring[0]);
    const hasChoice = ring.length > 0 || document.querySelector("#call-parties [data-telephone-only]");
    if (!hasChoice || !frame.toggleAttribute("data-call-choice")) return;
    document.getElementById("call-choice").scrollIntoView({ block: "nearest" });
    document.querySelector("#call-parties :is(a, button)")?.focus();
  }

  const ACTIONS = {
    call: pressCallKey,
    ring: start,
    answer: start,
    join: start,
    mute: () => change({ muted: !session?.muted }),
    leave: () => end(session),
    dismiss() {
      showProblem(null);
      frame.removeAttribute("data-call-choice");
    },
  };
  document.addEventListener("click", (event) => {
    const button = event.target.closest("[data-call-action]");
    if (!button || event.defaultPrevented) return;
    const action = button.dataset.callAction;
    if (action === "hang-up") { // Submit the form, and close the microphone without waiting.
      const own = button.closest("[data-call]").dataset.call === session?.call ? session : null;
      setTimeout(end, 0, own);
      return;
    }
    event.preventDefault();
    ACTIONS[action](button);
  });

  document.addEventListener("change", ({ target }) => {
    const kind = target.dataset.callDevice;
    if (target.dataset.callPart === "push-to-talk") {
      setPreference("push-to-talk", target.checked ? "yes" : "");
      change({ talkHeld: false, muted: !target.checked }); // Leaving push-to-talk must not start transmitting.
    } else if (kind) {
      setPreference(kind, target.value);
      if (kind === "audioinput") session?.audio.openMicrophone();
      else session?.audio.selectLoudspeaker();
    }
  });

  const isTalkButton = (target) => target.matches?.("[data-call-part=talk]");
  const isTalkKey = ({ key, target }) => key === TALK_KEY || (isTalkButton(target) && [" ", "Enter"].includes(key));
  const releaseTalk = () => change({ talkHeld: false });
  document.addEventListener("pointerdown", ({ target }) => { if (isTalkButton(target.closest("button") ?? target)) change({ talkHeld: true }); });
  for (const type of ["pointerup", "pointercancel", "blur"]) addEventListener(type, releaseTalk);
  addEventListener("keyup", ({ key }) => { if ([TALK_KEY, " ", "Enter"].includes(key)) releaseTalk(); });
  addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    if (event.key === "F7") {
      event.preventDefault();
      if (!event.repeat) pressCallKey();
    } else if (session && isTalkKey(event)) {
      event.preventDefault();
      change({ talkHeld: true });
    }
  });
})();
