// The instant that the air picture shows: the present, or a time that the officer has chosen.
// All times are in milliseconds by the node's clock. `replayedAt` is the instant of a replayed page,
// whose map never becomes live; it is null on any other page.
"use strict";
hotline.mapClock = ({ nodeTime, replayedAt, onChange }) => {
  const PLAY_STEP_MS = 100;
  let offset = nodeTime - Date.now();
  let chosen = replayedAt; // This is null while the map is live.
  let player = null;
  hotline.page.addEventListener("abort", () => clearInterval(player));

  const now = () => Date.now() + offset;

  function mode() {
    if (chosen === null) return "live";
    return replayedAt !== null || chosen < now() ? "past" : "future";
  }

  function stop() {
    clearInterval(player);
    player = null;
  }

  let lastMode = mode();
  function seek(instant) {
    chosen = replayedAt === null ? instant : Math.min(instant ?? replayedAt, now());
    if (instant === null) stop();
    lastMode = mode();
    onChange();
  }

  // Plays at `speed` times real time until `end`. A replay that catches up becomes live.
  function play(speed, end) {
    stop();
    let previous = performance.now();
    seek(chosen ?? now() + 1000);
    player = setInterval(() => {
      const next = chosen + speed * Math.min(performance.now() - previous, 1000);
      previous = performance.now();
      if (replayedAt === null && lastMode === "past" && next >= now()) return seek(null);
      if (next >= end) stop();
      seek(Math.min(next, end));
    }, PLAY_STEP_MS);
    onChange();
  }

  return {
    now, mode, seek, play,
    instant: () => chosen ?? now(),
    anchor: () => replayedAt ?? now(),
    isPlaying: () => player !== null,
    pause() { stop(); onChange(); },
    synchronise(time) { offset = time - Date.now(); },
    // A chosen future becomes live when the present reaches it, instead of turning into a replay.
    tick() { if (lastMode === "future" && mode() === "past") seek(null); },
  };
};
