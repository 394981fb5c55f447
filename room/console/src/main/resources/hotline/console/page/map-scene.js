// Decides what the air picture shows at one instant. This script draws nothing and loads nothing.
//
// The result has these lists:
//   shapes    outlines of volumes and cells, for map-airspace.js
//   aircraft  tracks, and declared or reported positions, for map-traffic.js
//   markers   conflicts and messages
//   encounters  the pairs of aircraft whose alert is open or has just ended
//   passes    the predicted closest points of the open ones
//   focus     the points that must be in view for the selection to be understood
//   soon      the flights of the next 15 minutes that the level filter admits
// Its number omitted counts those for which there is no room.
// Its function isUnseen tells whether a flight is active although no feed shows its aircraft.
"use strict";
hotline.mapScene = ({ data, traffic, instant, mode, stale, hasFeed, selection, pinned, levels, allCells, cards }) => {
  const { NM, SOON_MS, radians, project, nearestCopy, path, scaleAt, circle, timeOfDay } = hotline.mapUnits;
  const CIRCLE_CORNERS = 48;
  const LABELLED_KEEP_OUTS_MAX = 3;
  const LOST_TRACK_SHOWN_MS = 30_000; // How long a lost track stays on the map. The Traffic page lists it for longer.
  const scene = { shapes: [], aircraft: [], markers: [], focus: [], soon: [], trackCount: 0, flightCount: 0, omitted: data?.leftSoon ?? 0 };
  const { notices: flights = [], conflicts = [], messages = [], keepOuts = [] } = data ?? {};
  const { tracks = [], alerts = [], ended = [] } = traffic ?? {};

  const isActive = ({ start, end }) => start <= instant && instant < end;
  const isSoon = ({ start, end }) => start <= instant + SOON_MS && instant < end;
  const isUnseen = (flight) => mode === "live" && Boolean(flight.unseen);
  const bandInLevels = ({ lowFeet, highFeet }) => highFeet >= levels.low && lowFeet <= levels.high;
  const heightInLevels = (feet) => feet === null || (feet >= levels.low && feet <= levels.high);

  const selectedConflict = conflicts.find(({ key }) => key === selection);
  const selectedMessage = messages.find(({ key }) => key === selection);
  const selectedAlert = [...alerts, ...ended].find(({ key }) => key === selection);
  const selectedKeepOut = keepOuts.find(({ key }) => key === selection);
  const selectedFlights = new Set((selectedConflict ?? selectedKeepOut ?? selectedMessage)?.flights ?? [selection]);
  // An area that the selected flight crosses must not be dimmed with the rest.
  const obstacles = new Set(conflicts.filter((each) => each.flights.includes(selection)).flatMap((each) => each.flights));
  const uncertainFlights = new Set(conflicts.filter((each) => !each.position.length && isSoon(each)).flatMap((each) => each.flights));

  // ---- Tracks
  // A replay does not store which track flew which flight, so the call sign decides there.
  const flightsByTrack = new Map(flights.filter((flight) => flight.own && (mode === "past" ? isActive(flight) : flight.track))
    .map((flight) => (mode === "past" ? [flight.name.toUpperCase(), flight] : [flight.track, flight])));
  const ownTracks = new Set([...traffic?.own ?? [], ...alerts.flatMap((alert) => alert.own)]);
  const selectedTrack = selection?.startsWith("track:")
    && new TextDecoder().decode(Uint8Array.from(selection.slice("track:".length).match(/../g) ?? [], (byte) => parseInt(byte, 16)));
  const activeAlerts = alerts.filter(({ state }) => state !== "PAST");
  const alertsByTrack = new Map();
  const gravity = ({ silent, pass, state }) => (silent ? 0 : 4) + (pass?.collision ? 2 : 0) + (state === "CURRENT" ? 1 : 0);
  for (const alert of activeAlerts.toSorted((a, b) => gravity(a) - gravity(b))) {
    for (const id of alert.aircraft) alertsByTrack.set(id, alert);
  }

  // A danger takes its colour from its card. An alert that is only a line on another card has none.
  const cardOfTrack = (id) => cards.find(({ danger, aircraft }) => danger && aircraft.includes(id));
  const cardOf = (alert) => cards.find(({ select }) => select === alert.key) ?? alert.aircraft.map(cardOfTrack).find(Boolean);
  const toneOf = (alert) => cardOf(alert)?.tone ?? (alert.pass?.collision && !alert.silent ? "p1" : "p2");
  const parted = new Set(ended.flatMap((alert) => alert.aircraft));

  const trackedFlights = new Set();
  const shownTracks = new Map();
  for (const track of tracks) {
    const flight = track.report ? flights.find(({ key }) => key === track.report.flight)
      : flightsByTrack.get(mode === "past" ? track.name.toUpperCase() : track.id);
    const inSelectedAlert = selectedAlert?.aircraft.includes(track.id) ?? false;
    const alert = inSelectedAlert && activeAlerts.includes(selectedAlert) ? selectedAlert : alertsByTrack.get(track.id);
    const tone = alert ? toneOf(alert) : cardOfTrack(track.id)?.tone;
    const selected = inSelectedAlert || track.id === selectedTrack || selectedFlights.has(flight?.key);
    trackedFlights.add(flight);
    if (!selected && !tone && !heightInLevels(track.feet)) continue;
    const isMissed = selected || alert || (flight && (flight.start <= instant || flight.offPlan));
    if ((track.lostForMs ?? 0) > LOST_TRACK_SHOWN_MS && !isMissed) continue;
    const state = stale ? "STALE" : track.tooOld ? "TOO_OLD" : track.state;
    const point = track.point ??= project(track.lat, track.lng);
    const speed = state === "LIVE" && track.track !== null ? (track.knots ?? 0) * NM / 3600 * scaleAt(point[1]) : 0;
    const aircraft = {
      id: track.id, key: alert?.key ?? flight?.key, name: track.name, flight, state, point, selected,
      heading: track.track, feet: track.feet, geometricFeet: track.geometricFeet, climb: track.climb, knots: track.knots, ageMs: track.ageMs,
      velocity: speed ? [speed * Math.sin(radians(track.track)), speed * Math.cos(radians(track.track))] : null,
      own: !track.report && (Boolean(flight) || ownTracks.has(track.id)),
      report: track.report,
      feed: track.feed ?? "",
      inside: mode === "live" ? traffic.inside?.[track.id] : undefined,
      askable: mode === "live" && !track.report && !flight && !ownTracks.has(track.id),
      doubtful: track.doubtful, delayMs: track.delayMs,
      alert: alert?.state, tone, hasPassed: alert?.passed,
      threat: alert?.pass?.threat,
      prominent: selected || Boolean(alert ? !alert.silent || alert.own.length : tone) || parted.has(track.id) || track.id === pinned,
    };
    scene.aircraft.push(aircraft);
    shownTracks.set(track.id, aircraft);
    if (selected) scene.focus.push(point);
  }
  scene.trackCount = scene.aircraft.length;
  scene.encounters = [...activeAlerts, ...ended].map((alert) => ({
    key: alert.key, alert, pair: alert.aircraft.map((id) => shownTracks.get(id)), selected: alert === selectedAlert,
    ...ended.includes(alert) ? { ended: alert } : { tone: toneOf(alert), card: cardOf(alert) },
  })).filter(({ pair }) => pair.every(Boolean));
  scene.passes = scene.encounters.filter(({ alert, selected }) => alert.pass?.inMs > 0 && (!alert.silent || selected)).flatMap(({ alert, pair, tone }) => {
    if (!pair.every((each) => each?.state === "LIVE")) return [];
    const ends = pair.map(({ point, velocity, ageMs }) => point.map((value, i) => value + (velocity?.[i] ?? 0) * (ageMs + alert.pass.inMs) / 1000));
    if (alert === selectedAlert) scene.focus.push(...ends);
    return [{ ...alert.pass, pair, ends, tone }];
  });

  // ---- Flights
  // Returns where the flight's path puts the aircraft at the instant, or null if it has no path then.
  function declaredPosition(flight) {
    for (const { path: waypoints } of flight.volumes) {
      const index = waypoints.findIndex(({ at }) => at > instant);
      if (index < 1) continue;
      const [from, to] = [waypoints[index - 1], waypoints[index]];
      const [[x0, y0], [x1, y1]] = [project(from.lat, from.lng), project(to.lat, to.lng)];
      const [dx, dy] = [nearestCopy(x1, x0) - x0, y1 - y0];
      const [share, seconds] = [(instant - from.at) / (to.at - from.at), (to.at - from.at) / 1000];
      return {
        point: [x0 + share * dx, y0 + share * dy],
        velocity: [dx / seconds, dy / seconds],
        heading: dx || dy ? Math.atan2(dx, dy) * 180 / Math.PI : null,
        knots: Math.round(Math.hypot(dx, dy) / scaleAt(y0) / NM * 3600 / seconds),
        feet: from.feet === null ? null : from.feet + share * (to.feet - from.feet),
        climb: from.feet === null ? null : (to.feet - from.feet) / seconds * 60,
      };
    }
    return null;
  }

  // Projected outlines are cached on the data, which also lets map-airspace.js detect a change.
  const outlineOf = (volume) => volume.ring ??= volume.radiusMm === null
    ? path(volume.outline) : circle(project(...volume.outline), volume.radiusMm / 1000, CIRCLE_CORNERS);
  const centreLineOf = (volume) => volume.line ??= path(volume.path.flatMap(({ lat, lng }) => [lat, lng]));

  function addSelectedVolumes(flight) {
    // The conflicts of a broad flight lie in its blocks, and may be far from its route.
    for (const ring of flight.blockRings ??= (flight.blocks ?? []).map(path)) scene.shapes.push({ style: "cells", flight, ring, selected: true });
    const known = flight.volumes.filter((volume) => volume.outline.length);
    const remaining = known.some(({ end }) => end > instant) ? known.filter(({ end }) => end > instant) : known;
    for (const volume of remaining) {
      scene.shapes.push({ style: "selected", flight, ring: outlineOf(volume), line: centreLineOf(volume) });
      // A corridor can be far longer than the part that is in conflict.
      if (selectedKeepOut) continue;
      if (!selectedConflict || (volume.start < selectedConflict.end && volume.end > selectedConflict.start)) scene.focus.push(...volume.ring);
    }
  }

  // Draws a flight that has neither an aircraft nor an area on the map: our route, or else its cells.
  function addUpcoming(flight) {
    const pieces = flight.own ? flight.volumes.filter((volume) => volume.path.length && instant < volume.end) : [];
    if (pieces.length) {
      const line = flight.route ??= path(pieces.flatMap((volume) => volume.path.flatMap(({ lat, lng }) => [lat, lng])));
      scene.shapes.push({ style: "planned", flight, ring: line, line });
      return;
    }
    for (const ring of flight.cellRings ??= flight.cells.map(path)) scene.shapes.push({ style: "cells", flight, ring, named: true });
  }

  function addAreas(flight) {
    const areas = flight.volumes.filter((volume) => !volume.path.length && isSoon(volume));
    const shown = areas.some(isActive) ? areas.filter(isActive) : areas;
    for (const volume of shown) {
      const style = obstacles.has(flight.key) ? "selected" : isActive(volume) ? "active" : "soon";
      scene.shapes.push({ style, flight, ring: outlineOf(volume) });
    }
  }

  function addCells(flight, selected) {
    const explainsSelection = selected && !selectedConflict?.position.length;
    const matters = flight.offPlan || isUnseen(flight) || uncertainFlights.has(flight.key) || ((allCells || flight.own) && isActive(flight));
    if (!explainsSelection && !matters) return;
    for (const ring of flight.cellRings ??= flight.cells.map(path)) {
      scene.shapes.push({ style: "cells", flight, ring, selected: explainsSelection });
      if (explainsSelection && !selectedConflict) scene.focus.push(...ring);
    }
  }

  function addDeclaredAircraft(flight, selected) {
    // Another party's aircraft is probably among the tracks, and must not appear twice.
    if (trackedFlights.has(flight) || (!flight.own && mode !== "future" && hasFeed && !isUnseen(flight))) return;
    const position = declaredPosition(flight);
    if (!position || !(selected || heightInLevels(position.feet))) return;
    scene.aircraft.push({
      id: flight.key, key: flight.key, name: flight.name, flight, own: flight.own, state: "DECLARED", selected, prominent: selected,
      ...position, levelText: position.feet === null ? flight.levels : undefined,
    });
    if (selected) scene.focus.push(position.point);
  }

  function addReportedAircraft(source, id, position, at, selected, details) {
    const point = project(...position);
    scene.aircraft.push({
      id, key: source.key, source, state: "REPORTED", point, selected, prominent: true, heading: null, levelText: "",
      name: hotlineText("script.map.reported", timeOfDay(at)), ...details,
    });
    if (selected) scene.focus.push(point);
  }

  const flown = new Set(scene.aircraft.map(({ flight }) => flight));
  for (const flight of flights) {
    const selected = selectedFlights.has(flight.key);
    if (!selected && !flight.offPlan && !bandInLevels(flight)) continue;
    const before = scene.shapes.length + scene.aircraft.length;
    if (selected) addSelectedVolumes(flight);
    else addAreas(flight);
    addCells(flight, selected);
    addDeclaredAircraft(flight, selected);
    if (flight.seen) addReportedAircraft(flight, `seen ${flight.key}`, flight.seen.position, flight.seen.at, selected, { levelText: flight.name });
    const isDrawn = () => scene.shapes.length + scene.aircraft.length > before;
    if (isSoon(flight)) {
      scene.soon.push(flight);
      if (!isDrawn() && !flown.has(flight) && flight.alwaysDrawn) addUpcoming(flight);
      if (!isDrawn() && !flown.has(flight)) scene.omitted += 1;
    }
    if (isDrawn()) scene.flightCount += 1;
  }

  // ---- Keep-outs. No filter hides them, and a few get a full data block.
  const current = keepOuts.filter((keepOut) => instant < keepOut.end);
  for (const keepOut of current) {
    const selected = keepOut === selectedKeepOut || current.length <= LABELLED_KEEP_OUTS_MAX;
    const style = keepOut.checked && isSoon(keepOut) ? "keep-out" : "keep-out-faint";
    for (const ring of keepOut.projected ??= keepOut.rings.map(path)) {
      scene.shapes.push({ style, flight: keepOut, ring, selected });
      const area = new ol.geom.Polygon([ring]);
      for (const each of scene.aircraft) each.hatched ||= area.intersectsCoordinate(each.point);
      if (keepOut === selectedKeepOut) scene.focus.push(...ring);
    }
  }

  // ---- Messages and conflicts
  function addMarker(source, symbol) {
    const marker = { source, symbol, key: source.key, point: project(...source.position), selected: source.key === selection };
    scene.markers.push(marker);
    if (marker.selected) scene.focus.push(marker.point);
  }
  // Our own WARNING would cover the aircraft that it is about.
  const ownWarnings = new Set(activeAlerts.map(({ warning }) => `message:${warning}`));
  for (const message of messages) {
    if (ownWarnings.has(message.key) && message !== selectedMessage) continue;
    if (message.position.length) addMarker(message, message.stop ? "stop" : "message");
    message.mentioned.forEach(({ position, level, track }, i) =>
      addReportedAircraft(message, `${message.key} ${i}`, position, message.at, message === selectedMessage, { heading: track, levelText: level }));
  }
  for (const conflict of conflicts) {
    const shown = conflict === selectedConflict || cards.some(({ select }) => select === conflict.key) || conflict.flights.includes(selection) || (isSoon(conflict) && bandInLevels(conflict));
    if (shown && conflict.position.length) addMarker(conflict, "conflict");
  }

  scene.isUnseen = isUnseen;
  scene.dimmed = scene.focus.length > 0;
  return scene;
};
