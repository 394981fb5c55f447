// The time bar under the air picture. It shows how many flights are declared, and when conflicts,
// alerts and messages occur. A slider over its whole width chooses the instant on the map.
"use strict";
hotline.timeBar = (bar, clock) => {
  const { MINUTE_MS, SOON_MS, hoursMinutes, timeOfDay } = hotline.mapUnits;
  const PAST_SHARE = 0.25;
  const LOAD_BARS = 60;
  const REPLAY_SPEED = 10;
  const PLAY_THROUGH_MS = 120_000; // The future plays at a speed that crosses the bar in this time.
  const SNAP_PX = 6;
  const TICK_MINUTES = [5, 10, 15, 30, 60, 120, 180, 360, 720];
  const TICK_SPACING_MIN_PX = 90;
  const [track, scale, load, marks, cursor, nowLine, soon, selectedPeriod] =
    ["track", "scale", "load", "marks", "cursor", "now", "soon", "period"].map((name) => bar.querySelector(`.time-${name}`));
  const slider = bar.querySelector("input");
  const spanChoice = bar.querySelector("select");
  const playButton = bar.querySelector("[data-time=play]");
  const isReplayedPage = clock.mode() === "past";
  let width = track.clientWidth;
  let content = {};

  const spanMs = () => spanChoice.value * MINUTE_MS;
  const startMs = () => clock.anchor() - PAST_SHARE * spanMs();
  const endMs = () => Math.min(startMs() + spanMs(), isReplayedPage ? clock.now() : Infinity);
  const toX = (time) => Math.max(0, Math.min(width, (time - startMs()) / spanMs() * width));
  const moveTo = (element, from, to) => {
    element.style.left = `${toX(from).toFixed(1)}px`;
    if (to !== undefined) element.style.width = `${(toX(to) - toX(from)).toFixed(1)}px`;
  };
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

  // ---- Choosing an instant
  function seek(instant, snapMs) {
    const nearNow = !isReplayedPage && Math.abs(instant - clock.now()) < snapMs;
    clock.pause();
    clock.seek(nearNow ? null : Math.max(startMs(), Math.min(instant, endMs())));
  }
  slider.addEventListener("input", () => seek(clock.anchor() + slider.value * 1000, SNAP_PX / width * spanMs()));
  slider.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    const step = event.shiftKey ? 10_000 : spanMs() / LOAD_BARS;
    const change = { ArrowRight: step, ArrowUp: step, ArrowLeft: -step, ArrowDown: -step, PageUp: 10 * step, PageDown: -10 * step }[event.key];
    if (change) seek(clock.instant() + change, step / 2);
    else if (event.key === " ") togglePlay();
    else if (event.key === "Escape" && clock.mode() !== "live") clock.seek(null);
    else return;
    event.preventDefault();
  });

  function togglePlay() {
    if (clock.isPlaying()) clock.pause();
    else clock.play(clock.mode() === "past" ? REPLAY_SPEED : spanMs() / PLAY_THROUGH_MS, endMs());
  }
  playButton.addEventListener("click", togglePlay);
  spanChoice.addEventListener("change", () => {
    if (clock.mode() !== "live") seek(clock.instant(), 0);
    draw();
  });

  // The marks are one stop of the Tab key, and the arrow keys move between them.
  marks.addEventListener("keydown", (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const all = [...marks.children].sort((a, b) => parseFloat(a.style.left) - parseFloat(b.style.left));
    all[all.indexOf(event.target) + step]?.focus();
  });

  // ---- Drawing
  function drawCursor() {
    const instant = clock.instant();
    const live = clock.mode() === "live";
    cursor.hidden = live;
    cursor.firstElementChild.textContent = timeOfDay(instant);
    cursor.classList.toggle("near-end", toX(instant) > width - 80);
    moveTo(cursor, instant);
    Object.assign(slider, { min: -PAST_SHARE * spanMs() / 1000, max: (1 - PAST_SHARE) * spanMs() / 1000 });
    slider.value = Math.round((instant - clock.anchor()) / 1000);
    slider.ariaValueText = live ? hotlineText("script.map.time.live") : timeOfDay(instant);
    playButton.setAttribute("aria-pressed", String(clock.isPlaying()));
  }

  function drawScale() {
    const stepMs = (TICK_MINUTES.find((minutes) => minutes * MINUTE_MS / spanMs() * width >= TICK_SPACING_MIN_PX) ?? TICK_MINUTES.at(-1)) * MINUTE_MS;
    const ticks = [];
    for (let time = Math.ceil(startMs() / stepMs) * stepMs; time < startMs() + spanMs(); time += stepMs) {
      const fromNow = toX(time) - toX(clock.now());
      if (toX(time) < 22 || toX(time) > width - 22 || (!isReplayedPage && fromNow > -24 && fromNow < nowLine.firstElementChild.offsetWidth + 28)) continue;
      ticks.push(create("span", { textContent: hoursMinutes(time) }));
      moveTo(ticks.at(-1), time);
    }
    scale.replaceChildren(...ticks);
  }

  // The node lists no flights that have ended, so the load is known only from the data's time on.
  function drawLoad({ notices, made }) {
    const stepMs = spanMs() / LOAD_BARS;
    const first = Math.floor(Math.max(made, startMs()) / stepMs) * stepMs;
    const counts = Array.from({ length: Math.max(0, Math.ceil((startMs() + spanMs() - first) / stepMs)) }, (_, i) =>
      notices.filter(({ start, end }) => start < first + (i + 1) * stepMs && end > first + i * stepMs).length);
    const highest = Math.max(5, ...counts);
    load.replaceChildren(...counts.map((count, i) => {
      const column = create("span");
      moveTo(column, Math.max(made, first + i * stepMs), first + (i + 1) * stepMs);
      column.style.height = `${100 * count / highest}%`;
      return column;
    }));
  }

  // Returns the marks that fit without overlapping. The more important ones get the room.
  function chooseMarks({ conflicts, messages }, alerts, selection) {
    const conflictMarks = conflicts.map((conflict) => {
      const prominent = conflict.key === selection || conflict.start <= clock.anchor() + SOON_MS;
      return {
        key: conflict.key, at: Math.max(conflict.start, clock.anchor()), kind: prominent ? "conflict" : "later", text: "",
        name: hotlineText("script.map.time.conflict", conflict.name, timeOfDay(conflict.start)),
      };
    });
    const all = [
      ...messages.map(({ key, at, stop, name }) => ({ key, at, kind: stop ? "stop" : "message", text: "!", name: `${name}, ${timeOfDay(at)}` })),
      ...alerts.map(({ key, at, name }) => ({ key, at, kind: "alert", text: "!", name: hotlineText("script.map.time.alert", name, timeOfDay(at)) })),
      ...conflictMarks,
    ].filter(({ at }) => at >= startMs() && at <= startMs() + spanMs());
    const halfWidth = ({ kind }) => (kind === "later" ? 7 : 14);
    const chosen = [];
    for (const mark of [...all.filter(({ key }) => key === selection), ...all.filter(({ key }) => key !== selection)]) {
      if (chosen.every((other) => Math.abs(toX(mark.at) - toX(other.at)) >= halfWidth(mark) + halfWidth(other))) chosen.push(mark);
    }
    return { chosen, omitted: all.filter((mark) => !chosen.includes(mark)) };
  }

  // A button stays the same element while its mark is shown, so it keeps the keyboard focus.
  function drawMarks({ chosen, omitted }) {
    const buttons = new Map([...marks.children].map((button) => [button.dataset.select, button]));
    chosen.forEach(({ key, at, kind, text, name }, i) => {
      const button = buttons.get(key) ?? marks.appendChild(create("button", { type: "button" }));
      buttons.delete(key);
      Object.assign(button, { className: `time-mark ${kind}`, title: name, ariaLabel: name, tabIndex: i ? -1 : 0 });
      if (button.textContent !== text) button.textContent = text;
      button.dataset.select = key;
      moveTo(button, at);
    });
    for (const button of buttons.values()) button.remove();
    hotline.selection.mark();
    // Whatever has no room for a button is still visible as a tick at the bottom of the bar.
    for (const x of new Set(omitted.map(({ at }) => Math.round(toX(at) / 3) * 3))) load.appendChild(create("i")).style.left = `${x}px`;
  }

  function draw() {
    if (!width) return;
    nowLine.hidden = clock.now() > startMs() + spanMs();
    moveTo(nowLine, clock.now());
    moveTo(soon, clock.anchor(), clock.anchor() + SOON_MS);
    drawScale();
    drawCursor();
    const { data, traffic } = content;
    if (!data) return;
    const selection = hotline.selection.get();
    const flight = data.notices.find(({ key }) => key === selection);
    selectedPeriod.hidden = !flight;
    if (flight) moveTo(selectedPeriod, flight.start, flight.end);
    drawLoad(data);
    drawMarks(chooseMarks(data, traffic?.alerts ?? [], selection));
  }

  const observer = new ResizeObserver(() => { width = track.clientWidth; draw(); });
  observer.observe(track);
  hotline.page.addEventListener("abort", () => observer.disconnect());
  return { drawCursor, show(next) { content = next; draw(); } };
};
