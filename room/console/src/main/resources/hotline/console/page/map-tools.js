// The buttons of a map, and what a click or Enter does on it: identify items, or measure.
// Distances are computed on a sphere, and are accurate to 0.6%.
"use strict";
hotline.mapTools = ({ chart, map, termsAt, showAll, markMoved, stroke, label, ink }) => {
  const { NM, radians, pad, scaleAt, angle } = hotline.mapUnits;
  const { Point, LineString, Polygon } = ol.geom;
  const { Style, Fill, RegularShape } = ol.style;
  const RING_STEPS_NM = [1, 2, 5, 10, 25, 50, 100, 250];
  const RING_COUNT = 4;
  const REACH_PX = 6;
  const NAMED_ITEMS_MAX = 3;
  const status = document.getElementById("map-said");
  const toolbar = document.getElementById("map-tools");
  const view = map.getView();
  const say = (...parts) => status.replaceChildren(...parts);

  const formatPosition = ([lng, lat]) => `${angle(lat, "N", "S", 2)} ${angle(lng, "E", "W", 3)}`;
  const formatDistance = (metres) => `${(metres / NM).toFixed(1)} NM (${(metres / 1000).toFixed(1)} km)`;
  function formatBearing(from, to) {
    const [lat1, lat2, turn] = [from[1], to[1], to[0] - from[0]].map(radians);
    const east = Math.sin(turn) * Math.cos(lat2);
    const north = Math.cos(lat1) * Math.sin(lat2) - Math.sin(lat1) * Math.cos(lat2) * Math.cos(turn);
    return `${pad(Math.round((Math.atan2(east, north) * 180 / Math.PI + 360) % 360) || 360, 3)}°`;
  }

  function addSketchLayer(lineDash) {
    const source = new ol.source.Vector();
    const style = (feature) => [
      new Style({
        stroke: stroke(lineDash ? ink().soft : ink().text, lineDash ? 1 : 1.5, lineDash),
        image: new RegularShape({ points: 4, radius: 5, fill: new Fill({ color: ink().text }) }),
      }),
      new Style({
        geometry: feature.get("anchor"),
        text: feature.get("text") && label(feature.get("text"), ink().text, { offsetX: 8, offsetY: -9 }),
      }),
    ];
    map.addLayer(new ol.layer.Vector({ source, style, zIndex: 1 }));
    return source;
  }
  const measurement = addSketchLayer();
  const rings = addSketchLayer([4, 4]);

  // ---- Identifying. The air picture replaces `picker` to offer its own items, and to select them.
  const picker = { itemsAt: () => [], picked() {} };
  function describe({ name, address, levels, words, trackId, askable }) {
    const title = Object.assign(document.createElement(address ? "a" : "b"), { textContent: name });
    if (address?.startsWith("/")) title.href = address;
    const details = hotlineText.isolated([levels, words].filter(Boolean).join(", "));
    const parts = [title, " ", Object.assign(document.createElement("bdi"), { textContent: details })];
    if (!askable) return parts;
    const hex = [...new TextEncoder().encode(trackId)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
    return [...parts, " ", Object.assign(document.createElement("a"), { href: `/ask/track-${hex}`, textContent: hotlineText("script.map.ask") })];
  }
  function identify(pixel) {
    const own = picker.itemsAt(pixel);
    const items = [...own, ...termsAt(pixel, REACH_PX)];
    picker.picked(own[0]);
    const parts = items.slice(0, NAMED_ITEMS_MAX).flatMap((item, i) => [i ? " · " : "", ...describe(item)]);
    if (items.length > NAMED_ITEMS_MAX) parts.push(" · ", hotlineText("script.map.more", items.length - NAMED_ITEMS_MAX));
    const position = formatPosition(ol.proj.toLonLat(map.getCoordinateFromPixel(pixel)));
    say(document.dir === "rtl" ? `\u2066${position}\u2069: ` : `${position}: `, ...(items.length ? parts : [hotlineText("script.map.nothing")]));
  }

  // ---- Measuring
  let measured = [];
  function measure(point) {
    measured.push(point);
    const places = measured.map((each) => ol.proj.toLonLat(each));
    const legs = places.slice(1).map((place, i) => ol.sphere.getDistance(places[i], place));
    const total = formatDistance(legs.reduce((sum, leg) => sum + leg, 0));
    measurement.clear();
    measurement.addFeature(new ol.Feature(new LineString(measured)));
    measurement.addFeatures(measured.map((each, i) => new ol.Feature({ geometry: new Point(each), text: i && i === legs.length ? total : undefined })));
    if (!legs.length) return say(hotlineText("script.map.measure-from", formatPosition(places[0])));
    const [from, to] = places.slice(-2);
    const leg = hotlineText("script.map.leg", formatDistance(legs.at(-1)), formatBearing(from, to), formatPosition(to));
    say(leg, legs.length > 1 ? ` ${hotlineText("script.map.total", total)}` : "");
  }
  function setMeasuring(on) {
    press("measure", on);
    measured = [];
    measurement.clear();
    chart.classList.toggle("measuring", on);
    say(on ? hotlineText("script.map.measure") : "");
  }

  function setRings(on) {
    press("rings", on);
    rings.clear();
    if (!on) return say();
    const centre = ol.proj.toLonLat(view.getCenter());
    const toEdgeNm = view.getResolution() * Math.min(...map.getSize()) / 2 / scaleAt(view.getCenter()[1]) / NM;
    const step = RING_STEPS_NM.findLast((nm) => nm * (RING_COUNT - 1) <= toEdgeNm) ?? RING_STEPS_NM[0];
    const radii = Array.from({ length: RING_COUNT }, (_, i) => step * (i + 1));
    for (const nm of radii) {
      const geometry = Polygon.circular(centre, nm * NM, 96).transform("EPSG:4326", "EPSG:3857");
      rings.addFeature(new ol.Feature({ geometry, text: `${nm} NM`, anchor: new Point(geometry.getFirstCoordinate()) }));
    }
    rings.addFeature(new ol.Feature(new Point(view.getCenter())));
    say(hotlineText("script.map.rings", radii.join(", "), formatPosition(centre)));
  }

  const markPlace = (point) => measurement.addFeature(new ol.Feature(new Point(point)));

  // ---- Buttons. Other scripts add the actions of their own buttons to `doing`.
  const button = (tool) => toolbar.querySelector(`[data-tool=${tool}]`);
  const isPressed = (tool) => button(tool)?.getAttribute("aria-pressed") === "true";
  const press = (tool, on) => button(tool)?.setAttribute("aria-pressed", String(on));
  const zoomBy = (steps) => { markMoved(); view.adjustZoom(steps); };
  const doing = {
    in: () => zoomBy(1),
    out: () => zoomBy(-1),
    all: showAll,
    rings: () => setRings(!isPressed("rings")),
    measure: () => setMeasuring(!isPressed("measure")),
  };
  toolbar.addEventListener("click", (event) => { doing[event.target.closest("[data-tool]")?.dataset.tool]?.(); });

  const actAt = (pixel) => (isPressed("measure") ? measure(map.getCoordinateFromPixel(pixel)) : identify(pixel));
  map.on("click", (event) => { actAt(event.pixel); });
  chart.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.target !== chart) return;
    event.preventDefault();
    map.renderSync(); // The arrow keys may have moved the view since the last frame.
    actAt(map.getSize().map((length) => length / 2));
  });
  hotline.on("keydown", (event) => {
    if (event.key !== "Escape") return;
    if (!isPressed("measure")) return say();
    event.preventDefault();
    setMeasuring(false);
  }, true);
  return { doing, press, say, picker, markPlace };
};
