// STOP (F8) and DISTRESS (F9). This script runs before the page is parsed, and needs nothing of it.
// A press gets a name, under which the node acts once. The press is stored until the node has
// answered, so the next page sends it again if this page goes first.
(() => {
  "use strict";
  const KINDS = { F8: "STOP", F9: "DISTRESS" };
  const ADDRESS = "/act/urgent";
  const SLIP_MS = 1000; // a second press within this time is a slip of the finger
  const ANSWER_MS = 2500; // the node itself waits up to a second for its disk and for the delivery
  const RESEND_MS = 10000; // an older press is reported as not sent, never sent late
  const HELD_MS = 3000; // a key that is held repeats, or is released, within this time
  const RETRY_DELAYS_MS = [0, 200, 500, 1000];
  const PASSING_STATUSES = [401, 408, 502, 503, 504]; // 401 occurs while a sign-in replaces the cookie
  const opened = performance.now();
  const parsed = new Promise((done) => { addEventListener("DOMContentLoaded", done); });
  const marks = document.documentElement.classList;

  // A browser may forbid storage; then a press is known to this page only.
  const memory = new Map();
  function load(key) {
    try { return memory.has(key) ? memory.get(key) : JSON.parse(sessionStorage.getItem(`hotline.${key}`)); } catch { return null; }
  }
  function store(key, value) {
    try { sessionStorage.setItem(`hotline.${key}`, JSON.stringify(value)); } catch { memory.set(key, value); }
  }
  const within = (time, ms) => time !== null && Math.abs(Date.now() - time) < ms;

  function slips(what) {
    const before = load("pressed");
    if (before?.what === what && within(before.at, SLIP_MS)) return true;
    store("pressed", { what, at: Date.now() });
    return false;
  }

  const newName = () => [...crypto.getRandomValues(new Uint8Array(11))].map((byte) => byte.toString(16).padStart(2, "0")).join("");

  // Sends a form that has a name, and repeats it if the connection or a proxy fails. The node acts
  // once for each name. Nothing is repeated after ANSWER_MS, when the officer turns to the telephone.
  async function fetchNamed(address, options) {
    const started = performance.now();
    for (const delayMs of RETRY_DELAYS_MS) {
      const attempt = fetch(address, options);
      const answer = await attempt.catch(() => null);
      const failed = !answer || PASSING_STATUSES.includes(answer.status);
      if (!failed || performance.now() - started + delayMs > ANSWER_MS) return attempt;
      if (delayMs) await new Promise((done) => { setTimeout(done, delayMs); });
    }
    return fetch(address, options);
  }

  // An officer who is writing stays on the page: the list beside it shows the delivery.
  let writing = false;
  document.addEventListener("hotline:page", () => { writing = false; });
  addEventListener("input", (event) => { writing ||= event.target.form?.method === "post"; }, true);

  function markUnsent(kind) {
    marks.add(`unsent-${kind}`);
    document.getElementById(`unsent-${kind}`)?.scrollIntoView({ block: "nearest" });
  }
  function settle(kind) {
    store(kind, null);
    marks.remove(`unsent-${kind}`);
  }

  async function send(kind, name) {
    const fields = new URLSearchParams({ do: kind, draft: name });
    const late = setTimeout(markUnsent, ANSWER_MS, kind);
    await window.hotline.sign?.(ADDRESS, fields);
    const answer = await fetchNamed(ADDRESS, { method: "POST", body: fields, redirect: "manual", keepalive: true, priority: "high" }).catch(() => null);
    clearTimeout(late);
    if (load(kind)?.name !== name) return; // a later press has taken its place
    if (answer?.type !== "opaqueredirect") return markUnsent(kind);
    settle(kind);
    await parsed;
    if (!writing) window.hotline.open(ADDRESS, fields); // under the same name: only the result is fetched
  }

  function press(kind) {
    if (slips(kind)) return;
    const name = newName();
    store(kind, { name, at: Date.now() });
    send(kind, name);
  }

  // A browser drops key events during a reload. A key that is released or repeats without having
  // gone down on either page went down in that gap, and counts as a press.
  function onKey(event) {
    const kind = KINDS[event.key];
    if (!kind) return;
    const down = event.type === "keydown";
    const known = within(load(event.key), HELD_MS);
    store(event.key, down ? Date.now() : null);
    if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if ((down && !event.repeat) || (!known && performance.now() - opened < HELD_MS)) press(kind);
  }

  window.hotline = { slips, newName, fetchNamed };
  addEventListener("submit", (event) => {
    if (!event.target.matches(".urgent")) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    press(event.submitter.value);
  }, true);
  addEventListener("click", (event) => {
    if (event.target.matches?.("[data-called]")) Object.values(KINDS).forEach(settle);
  });

  for (const kind of Object.values(KINDS)) {
    const waiting = load(kind);
    if (waiting && within(waiting.at, RESEND_MS)) send(kind, waiting.name);
    else if (waiting) markUnsent(kind);
  }
  window.onkeydown = window.onkeyup = null;
  for (const type of ["keydown", "keyup"]) addEventListener(type, onKey, true);
  window.earlyKeys?.forEach(onKey);
})();
