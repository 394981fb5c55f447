// The base map in #chart: the view, the backdrop, and the zones, lines and points of the terms.
// Everything comes from this node. Other scripts build on it through chart.forDrawing.
(() => {
  "use strict";
  const chart = document.getElementById("chart");
  if (!chart || !window.ol) return;
  const { NM, project, path, scaleAt, extentOf, angle } = hotline.mapUnits;
  const { Style, Stroke, Fill, Text, RegularShape } = ol.style;
  const { Point, LineString, Polygon } = ol.geom;
  const STORED_VIEW = "hotline.map-view";
  const WORLD_ZOOM = 2;
  const AREA_WIDTH_MIN_M = 60 * NM;
  const FIT_PADDING_PX = [56, 32, 44, 32]; // This leaves room for the floating controls.
  const TOKENS = ["map-land", "map-grid", "map-ink", "north", "south", "traffic", "p1", "p1-edge", "p1-on",
    "p2", "p2-edge", "p2-on", "p2-text", "pane", "text", "soft", "sans"];

  // ---- Colours
  let ink;
  function readInk() {
    const style = getComputedStyle(document.documentElement);
    ink = Object.fromEntries(TOKENS.map((name) => [name, style.getPropertyValue(`--${name}`).trim()]));
  }
  readInk();

  const stroke = (color, width, lineDash) => new Stroke({ color, width, lineDash });
  // Without the isolate, a right-to-left page would reverse a text such as "5 NM".
  const label = (text, color, options) => new Text({
    text: `\u2066${text}\u2069`, font: `13px ${ink.sans}`, textAlign: "left",
    fill: new Fill({ color }), stroke: stroke(ink["map-land"], 3), ...options,
  });
  const ring = (latLng) => { const points = path(latLng); return [[...points, points[0]]]; };

  // ---- The terms
  const POINT_LABEL_OFFSET_PX = [8, -7];
  const ZONE_LABEL_OFFSET_PX = [6, 12];
  const titleOf = ({ name, title, words }) => (title ?? words) || name;
  const topCornerOf = (zone) => zone.getCoordinates()[0].reduce((best, [x, y]) => (y - x > best[1] - best[0] ? [x, y] : best));
  const offset = ([offsetX, offsetY]) => ({ offsetX, offsetY });

  function styleTerms(feature) {
    const geometry = feature.getGeometry();
    const name = titleOf(feature.get("item"));
    const colour = ink["map-ink"];
    if (geometry instanceof Point) {
      const cross = new RegularShape({ declutterMode: "obstacle", points: 4, radius: 6, radius2: 0, stroke: stroke(colour, 1.25) });
      return new Style({ image: cross, text: label(name, colour, offset(POINT_LABEL_OFFSET_PX)) });
    }
    if (geometry instanceof LineString) {
      const text = label(name, colour, { placement: "line", textAlign: "center", textBaseline: "bottom" });
      return new Style({ stroke: stroke(colour, 1.25, [14, 4, 3, 4]), text });
    }
    return [
      new Style({ stroke: stroke(colour, 1.25, [2, 5]) }),
      new Style({ geometry: new Point(topCornerOf(geometry)), text: label(name, colour, offset(ZONE_LABEL_OFFSET_PX)) }),
    ];
  }
  const termsSource = new ol.source.Vector();
  const termsLayer = new ol.layer.Vector({ source: termsSource, declutter: true, style: styleTerms });

  let termsJson = "";
  function setTerms(terms) {
    if (JSON.stringify(terms) === termsJson) return;
    termsJson = JSON.stringify(terms);
    const feature = (item, geometry) => new ol.Feature({ geometry, item });
    termsSource.clear();
    termsSource.addFeatures([
      ...terms.zones.map((zone) => feature(zone, new Polygon(ring(zone.outline)))),
      ...terms.lines.map((line) => feature(line, new LineString(path(line.points)))),
      ...terms.points.map((point) => feature(point, new Point(project(point.lat, point.lng)))),
    ]);
    const corners = [
      ...terms.zones.flatMap((zone) => path(zone.outline)),
      ...terms.lines.flatMap((line) => path(line.points)),
      ...terms.points.map((point) => project(point.lat, point.lng)),
    ];
    setArea("terms", () => corners);
    backdrop.omitNamesakes(terms.points.map((point) => ({ name: titleOf(point), point: project(point.lat, point.lng) })));
  }

  // Returns the boxes, in CSS pixels, that the names of the points and zones occupy.
  const measure = document.createElement("canvas").getContext("2d");
  function termsLabelBoxes(toPixel) {
    measure.font = `13px ${ink.sans}`;
    const labelled = termsLayer.getVisible() ? termsSource.getFeatures().filter((each) => !(each.getGeometry() instanceof LineString)) : [];
    return labelled.map((feature) => {
      const geometry = feature.getGeometry();
      const isPoint = geometry instanceof Point;
      const [x, y] = toPixel(isPoint ? geometry.getCoordinates() : topCornerOf(geometry));
      const [dx, dy] = isPoint ? POINT_LABEL_OFFSET_PX : ZONE_LABEL_OFFSET_PX;
      feature.labelWidth ??= measure.measureText(titleOf(feature.get("item"))).width;
      return [isPoint ? x - 6 : x, y + dy - 7, x + dx + feature.labelWidth, y + Math.max(dy + 7, 6)];
    });
  }

  // ---- The map
  // The wheel scrolls the page, unless the map has the focus or fills the page.
  const fillsPage = chart.closest(".air-picture:not(.replayed-picture)") !== null;
  const interactions = ol.interaction.defaults.defaults({ mouseWheelZoom: false, altShiftDragRotate: false, pinchRotate: false, zoomDuration: 0 });
  interactions.push(new ol.interaction.MouseWheelZoom({ duration: 0, condition: (event) => fillsPage || ol.events.condition.focus(event) }));
  const view = new ol.View({ center: [0, 0], zoom: WORLD_ZOOM, minZoom: 1, maxZoom: 14, enableRotation: false, showFullExtent: true });
  const pane = chart.closest(".air-picture, .pane") ?? chart.parentElement;
  pane.classList.add("charted"); // This hides the static drawing.
  for (const element of pane.querySelectorAll("[data-needs-map]")) element.hidden = false;
  const map = new ol.Map({ target: chart, view, interactions, layers: [termsLayer], controls: [new ol.control.ScaleLine({ units: "nautical" })] });
  const backdrop = hotline.backdrop(map, chart);
  hotline.page.addEventListener("abort", () => map.dispose());

  function restyle() {
    readInk();
    backdrop.restyle();
    map.getLayers().forEach((layer) => layer.changed());
    chart.dispatchEvent(new Event("restyled"));
  }
  hotline.on("hotline:theme", restyle);

  // ---- The view
  // Until the officer moves the map, it shows the first of these areas that is known. Each is a
  // function that returns points.
  const areas = { terms: () => [], flights: () => [], traffic: () => [] };
  let shownArea = null;
  let shownWidth = 0;
  let moved = false;

  function fit(points, options) {
    const size = map.getSize();
    if (!points.length || !size?.[0] || !size[1]) return false;
    const extent = extentOf(points);
    const [x, y] = ol.extent.getCenter(extent);
    const reach = AREA_WIDTH_MIN_M * scaleAt(y) / 2;
    ol.extent.extend(extent, [x - reach, y, x + reach, y]);
    view.fit(extent, { size, padding: FIT_PADDING_PX, ...options });
    return true;
  }

  function openOnArea() {
    const onWorld = view.getZoom() < WORLD_ZOOM + 1 && shownArea === null;
    if ((moved && !onWorld) || chart.dataset.drafted) return;
    const name = Object.keys(areas).find((each) => areas[each]().length);
    const width = map.getSize()?.[0];
    if (!name || (name === shownArea && width === shownWidth) || !fit(areas[name]())) return;
    [shownArea, shownWidth, moved] = [name, width, false];
  }
  function setArea(name, points) {
    areas[name] = points;
    openOnArea();
  }
  map.on("change:size", openOnArea); // On a phone, the map has no size while the list is shown.

  const markMoved = () => { moved = true; };
  map.on(["pointerdrag", "dblclick"], markMoved);
  chart.addEventListener("wheel", (event) => { if (event.defaultPrevented) markMoved(); }, { passive: true });
  chart.addEventListener("keydown", (event) => { if (/^(Arrow|[+-]$)/.test(event.key)) markMoved(); });

  function showAll() {
    if (fit(Object.values(areas).flatMap((points) => points()))) markMoved();
  }

  // Forgets the view that the officer chose, and shows the line's area again.
  function resetView() {
    [moved, shownArea] = [false, null];
    try {
      sessionStorage.removeItem(STORED_VIEW);
    } catch {
      // The browser forbids storage, so no view is stored.
    }
    openOnArea();
  }

  // The watch page remembers a view that the officer chose, and the flight form opens on it.
  function restoreView() {
    const query = new URLSearchParams(location.search);
    const [lat, lng] = ["lat", "lng"].map((name) => Number(query.get(name)?.trim() || NaN));
    if (Math.abs(lat) <= 90 && Math.abs(lng) <= 180) {
      const place = project(lat * 1e9, lng * 1e9);
      view.setCenter(place);
      view.setZoom(9);
      tools.markPlace(place);
      return markMoved();
    }
    try {
      const { center, zoom } = JSON.parse(sessionStorage.getItem(STORED_VIEW));
      if (!chart.dataset.map || ![center[0], center[1], zoom].every(Number.isFinite)) return;
      view.setCenter(center);
      view.setZoom(zoom);
      markMoved();
    } catch {
      // Nothing is stored, or the browser forbids storage.
    }
  }
  map.on("moveend", () => {
    if (!moved || !pane.matches(".air-picture")) return;
    try {
      sessionStorage.setItem(STORED_VIEW, JSON.stringify({ center: view.getCenter(), zoom: view.getZoom() }));
    } catch {
      // The view is then not remembered.
    }
  });

  function termsAt(pixel, reachPx) {
    const box = ol.extent.buffer(ol.extent.boundingExtent([map.getCoordinateFromPixel(pixel)]), reachPx * view.getResolution());
    const items = [];
    termsSource.forEachFeatureIntersectingExtent(box, (feature) => { items.push(feature.get("item")); });
    return items;
  }

  const base = { chart, map, backdrop, termsLayer, termsAt, termsLabelBoxes, setTerms, setArea, fit, showAll, resetView, markMoved, angle, ring, stroke, label, ink: () => ink };
  const tools = hotline.mapTools(base);
  chart.forDrawing = { ...base, ...tools };
  restoreView();
  setTerms(JSON.parse(chart.dataset.terms));
})();
