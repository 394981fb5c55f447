// The air picture: flights, conflicts, messages and traffic on the base map of map-chart.js.
//
// map-clock.js holds the instant that is shown, and map-feed.js loads the data for it. Whenever
// either changes, or the selection, a menu or the theme does, map-scene.js decides what is visible.
// map-airspace.js and map-traffic.js then paint it, map-framing.js moves the view, and time-bar.js
// draws the bar below the map.
// The flight form uses the same picture without traffic, menus and time bar. Once its draft has been
// checked, the flights around the draft (DraftMap.java) take the place of those of the present.
(() => {
  "use strict";
  const chart = document.getElementById("chart");
  const base = chart?.forDrawing;
  if (!base || !chart.dataset.map) return;
  const { project, nearestCopy, timeOfDay } = hotline.mapUnits;
  const { map } = base;
  const TICK_MS = 1000;
  const page = hotline.page;
  const watch = chart.closest(".air-picture");
  const banner = document.getElementById("map-banner");
  const omittedNote = document.getElementById("map-omitted");
  const outsideNote = document.getElementById("map-outside");
  const selection = () => hotline.selection.get();
  let scene = null;
  let builtAt = 0;
  let pinned = null; // The id of a track that was clicked, but belongs to nothing that is selectable.

  const clock = hotline.mapClock({
    nodeTime: Date.parse(chart.dataset.now),
    replayedAt: chart.dataset.replayed ? Date.parse(chart.dataset.replayed) : null,
    onChange() { timeBar?.drawCursor(); reload(); },
  });
  const menus = hotline.mapMenus(base, reload);
  const feed = hotline.mapFeed({
    chart, clock,
    query: () => ({ ...selection() && { select: selection() }, ...menus.isOn("cells") && { cells: "all" } }),
    onChange() { timeBarChanged = true; invalidate(); },
  });
  const timeBar = watch && hotline.timeBar(document.getElementById("time-bar"), clock);
  const airspace = hotline.mapAirspace(base);
  const framing = hotline.mapFraming(base);
  const addTrails = hotline.mapTrails(invalidate);
  const traffic = hotline.mapTraffic(base, { airspace, elapsedMs, showsLabels: () => menus.isOn("labels") });

  // Returns by how much tracks and declared positions must be advanced, or null if they must not be.
  // A paused replay shows the positions exactly as they were stored.
  function elapsedMs() {
    const { receivedAt, taken } = feed.shown().traffic ?? {};
    if (clock.mode() === "live") return { track: Date.now() - receivedAt, scene: Date.now() - builtAt };
    return clock.isPlaying() ? { track: Math.max(0, clock.instant() - taken), scene: 0 } : null;
  }

  // ---- Building the picture
  let frame = 0;
  let timeBarChanged = true;
  function invalidate() { frame ||= requestAnimationFrame(build); }
  let draft = null;
  function readDraft() {
    const figure = document.getElementById("check")?.dataset.figure;
    draft = figure ? hotline.mapFigureScene(JSON.parse(figure)) : null;
    invalidate();
  }
  hotline.on("hotline:checked", readDraft);
  function reload() { feed.update(); invalidate(); }

  function build() {
    frame = 0;
    if (page.aborted) return;
    const shown = feed.shown();
    builtAt = Date.now();
    const inputs = {
      ...shown, instant: clock.instant(), mode: clock.mode(), stale: feed.isTrafficStale(), hasFeed: feed.hasFeed(),
      selection: selection(), pinned, levels: menus.levels(), allCells: menus.isOn("cells"),
      cards: watch ? framing.readCards() : [],
    };
    scene = hotline.mapScene(inputs);
    if (draft) scene = { ...scene, ...draft, shapes: [...draft.shapes, ...scene.shapes.filter(({ style }) => style.startsWith("keep-out"))] };
    if (shown.traffic && inputs.mode === "live") addTrails(scene, pinned, shown.traffic);
    if (banner) showBanner(shown);
    offerAreas(shown);
    airspace.show(scene);
    traffic.show(scene);
    if (timeBarChanged) timeBar?.show(feed.forTimeBar());
    timeBarChanged = false;
    if (shown.data) chart.dataset.drawn = scene.flightCount;
    if (shown.traffic || chart.dataset.tracked) chart.dataset.tracked = scene.trackCount;
    if (watch && shown.data && !feed.isLoading()) {
      framing.update(scene, {
        cards: inputs.cards, isLive: inputs.mode === "live", keepOuts: shown.data.keepOuts ?? [],
        hasSelection: shown.data.query.get("select") === selection(),
        focusOf: (key) => hotline.mapScene({ ...inputs, selection: key }).focus,
      });
    }
    if (omittedNote) showMissingFlights();
    animate();
  }

  function offerAreas({ data, traffic: picture }) {
    if (data) {
      base.setTerms(data.terms);
      const [southWest, northEast] = [0, 2].map((i) => data.bounds.length && project(data.bounds[i], data.bounds[i + 1]));
      base.setArea("flights", () => (data.bounds.length ? [southWest, [nearestCopy(northEast[0], southWest[0]), northEast[1]]] : []));
    }
    if (picture) base.setArea("traffic", () => picture.tracks.map(({ lat, lng }) => project(lat, lng)));
  }

  function showBanner({ data, traffic: picture }) {
    const mode = clock.mode();
    const time = timeOfDay(clock.instant());
    const state = feed.isTrafficStale() ? "stale" : feed.isLoading() ? "loading" : mode;
    let text = "";
    if (state === "loading" || (state === "past" && !picture)) text = hotlineText("script.map.banner.loading");
    if (state === "stale") text = hotlineText("script.map.banner.stale", timeOfDay(picture.taken));
    if (state === "future") text = hotlineText("script.map.banner.future", time);
    if (state === "future" && data?.left) text += ` ${hotlineText("script.map.banner.omitted", data.left)}`;
    if (state === "past") text = `${hotlineText("script.map.banner.past", time)} ${text}`.trim();
    if (state === "past" && picture) {
      text += ` ${picture.taken === null ? hotlineText("script.map.banner.no-tracks") : hotlineText("script.map.banner.tracks", timeOfDay(picture.taken))}`;
    }
    watch.dataset.time = state;
    banner.hidden = state === "live";
    const line = banner.querySelector("span");
    if (line.textContent !== text) line.textContent = text;
  }

  // Returns the flight and the points of each shape and aircraft of the next 15 minutes.
  function upcomingParts() {
    const soon = new Set(scene.soon);
    const [centreX] = map.getView().getCenter();
    return [...scene.shapes, ...scene.aircraft].filter(({ flight }) => soon.has(flight))
      .map(({ flight, ring, point }) => ({ flight, points: (ring ?? [point]).map(([x, y]) => [nearestCopy(x, centreX), y]) }));
  }

  // The map must never look complete while it lacks a flight of the next 15 minutes.
  function showMissingFlights() {
    const parts = map.getSize()?.[1] ? upcomingParts() : [];
    const outside = new Set(parts.map(({ flight }) => flight));
    const view = parts.length && map.getView().calculateExtent(map.getSize());
    for (const { flight, points } of parts) {
      if (ol.extent.intersects(ol.extent.boundingExtent(points), view)) outside.delete(flight);
    }
    for (const [note, count, text] of [
      [omittedNote, scene.omitted, hotlineText("script.map.omitted", scene.omitted)],
      [outsideNote, outside.size, hotlineText("script.map.outside", outside.size)],
    ]) {
      note.hidden = count === 0;
      if (count && note.textContent !== text) note.textContent = text;
    }
  }
  outsideNote?.addEventListener("click", () => {
    framing.bringIntoView(upcomingParts().flatMap(({ points }) => points));
    base.markMoved();
    chart.focus(); // The button disappears.
    invalidate();
  });

  let animation = 0;
  const prefersStill = matchMedia("(prefers-reduced-motion: reduce)");
  function animate() {
    clearTimeout(animation);
    const interval = traffic.frameIntervalMs();
    if (clock.mode() !== "live" || interval >= TICK_MS || prefersStill.matches || !scene.aircraft.some(({ velocity }) => velocity)) return;
    animation = setTimeout(() => {
      if (page.aborted || document.hidden) return;
      traffic.repaint();
      animate();
    }, interval);
  }

  // Without new data, the picture still ages: declared flights advance and tracks become stale.
  const ticker = setInterval(() => {
    clock.tick();
    timeBarChanged = true;
    if (Date.now() - builtAt >= TICK_MS) invalidate();
  }, TICK_MS / 2);
  page.addEventListener("abort", () => clearInterval(ticker));
  chart.airPicture = { clock, scene: () => scene, shapes: airspace.painted, painted: traffic.painted };

  // ---- The selection
  map.on("change:size", invalidate);
  let picking = false;
  hotline.on("hotline:selected", () => {
    timeBarChanged = true;
    if (!picking) { pinned = null; base.say(); }
    reload();
  });

  Object.assign(base.picker, {
    itemsAt: (pixel) => [...new Set([...traffic.itemsAt(pixel), ...airspace.flightsAt(pixel)])].filter((item) => !draft || item.address),
    // A second click on the selected item clears the selection, because a phone has no Escape key.
    picked(item) {
      pinned = item?.key || item?.trackId === pinned ? null : item?.trackId ?? null;
      picking = true;
      if (!pinned) hotline.selection.set(item?.key === selection() ? null : item?.key ?? null);
      picking = false;
      invalidate();
    },
  });
  map.on("pointermove", ({ pixel, dragging }) => {
    if (!dragging) chart.classList.toggle("over-item", traffic.itemsAt(pixel).length > 0);
  });

  // ---- Returning to the present
  banner?.querySelector("button")?.addEventListener("click", () => {
    clock.seek(null);
    document.querySelector("#time-bar input").focus(); // The button disappears with the banner.
  });
  const soundingKeys = () => [...document.querySelectorAll(".alarm-banner, #todo [data-state=unaccepted]")].map((item) => item.dataset.key);
  let knownAlarms = new Set(soundingKeys());
  hotline.on("hotline:shown", () => {
    const keys = soundingKeys();
    if (keys.some((key) => !knownAlarms.has(key)) && clock.mode() !== "live" && !chart.dataset.replayed) {
      clock.seek(null);
      base.say(hotlineText("script.map.alarm-made-live"));
    }
    knownAlarms = new Set(keys);
  });

  feed.start();
  readDraft();
})();
