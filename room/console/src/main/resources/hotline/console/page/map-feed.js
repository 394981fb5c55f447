// Loads the data of the air picture from this node: map.json for flights, conflicts and messages,
// and tracks.json for traffic. The live data is always loaded, because the time bar shows it. The
// data of a past instant is loaded in addition while the map replays.
"use strict";
hotline.mapFeed = ({ chart, clock, query, onChange }) => {
  const TIMEOUT_MS = 15_000;
  const REQUEST_PAUSE_MS = 150; // Requests never follow each other more closely than this.
  const TRACKS_INTERVAL_MS = 1000;
  const CHANGE_INTERVAL_MS = 1000;
  const TRACKS_STALE_MS = 5000;
  const REPLAYED_TRACKS_STEP_MS = 5000; // The node stores tracks at most this often.
  const REPLAYED_FLIGHTS_STEP_MS = 30_000;
  const page = hotline.page;
  const [mapPath, replayQuery] = chart.dataset.map.split("?");
  const live = { data: null, traffic: null };
  const past = { data: null, traffic: null };

  // Returns a function that loads `address()`, with at most one request in flight. `receive` gets
  // the parsed answer, or null after a failure.
  function loader(address, receive) {
    let busy = false;
    let again = false;
    let lastAddress = null;
    async function load({ onlyIfChanged = false } = {}) {
      const url = address();
      if (page.aborted || !url || (onlyIfChanged && url === lastAddress)) return;
      if (busy) { again = true; return; }
      [busy, lastAddress] = [true, url];
      const answer = await fetch(url, { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) })
        .then((response) => (response.ok ? response.json() : null)).catch(() => null);
      setTimeout(() => { busy = false; if (again) { again = false; load(); } }, REQUEST_PAUSE_MS);
      if (page.aborted) return;
      if (answer) Object.assign(answer, { receivedAt: Date.now(), query: new URL(url, location.href).searchParams });
      else lastAddress = null;
      receive(answer);
      onChange();
    }
    return load;
  }

  // While playing, the instant is rounded so that the node is not asked for every frame.
  function replayedInstant(stepMs) {
    const step = clock.isPlaying() ? stepMs : 1000;
    return new Date(Math.floor(clock.instant() / step) * step).toISOString();
  }
  const mapAddress = (more) => `${mapPath}?${new URLSearchParams({ ...query(), ...more })}`;
  // The legend names the address only while the node has a feed, which a restart can change.
  const tracksAddress = () => document.getElementById("map-legend")?.dataset.tracks;
  const minutesAhead = () => Math.max(0, Math.floor((clock.instant() - clock.now()) / 300_000) * 5);

  const loadLiveData = loader(() => !replayQuery && mapAddress({ ahead: minutesAhead() }), (data) => {
    if (!data) return; // The frame reports a node that does not answer.
    live.data = data;
    clock.synchronise(data.made);
  });
  const loadLiveTraffic = loader(() => !replayQuery && !document.hidden && tracksAddress(), (traffic) => {
    live.traffic = traffic ?? (live.traffic && { ...live.traffic, failed: true });
  });
  const loadPastData = loader(
    () => clock.mode() === "past" && mapAddress({ at: replayedInstant(REPLAYED_FLIGHTS_STEP_MS) }),
    (data) => { past.data = data; });
  const loadPastTraffic = loader(
    () => clock.mode() === "past" && `/tracks.json?at=${replayedInstant(REPLAYED_TRACKS_STEP_MS)}`,
    (traffic) => { past.traffic = traffic; });

  // Loads whatever the selection, the layers or the chosen instant now require.
  function update() {
    if (clock.mode() !== "past") past.data = past.traffic = null;
    for (const load of [loadLiveData, loadPastData, loadPastTraffic]) load({ onlyIfChanged: true });
  }

  let changed = false;
  hotline.on("hotline:changed", () => { changed = true; });
  hotline.on("visibilitychange", () => loadLiveTraffic());
  const timers = [
    setInterval(loadLiveTraffic, TRACKS_INTERVAL_MS),
    setInterval(() => {
      if (changed) loadLiveData();
      changed = false;
      update(); // This retries a failed request.
    }, CHANGE_INTERVAL_MS),
  ];
  page.addEventListener("abort", () => timers.forEach(clearInterval));

  return {
    update,
    start() { update(); loadLiveTraffic(); },
    hasFeed: () => Boolean(tracksAddress()),
    // Returns the data for the instant on the map. There are no tracks in the future.
    shown: () => ({ live, past, future: { data: live.data, traffic: null } })[clock.mode()],
    forTimeBar: () => (replayQuery ? past : live),
    isLoading: () => clock.mode() === "live" && (live.data === null || (Boolean(tracksAddress()) && live.traffic === null)),
    isTrafficStale: () => clock.mode() === "live" && live.traffic !== null
      && (live.traffic.failed === true || Math.abs(Date.now() - live.traffic.receivedAt) > TRACKS_STALE_MS),
  };
};
