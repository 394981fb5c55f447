// Starts the main map of a page, in the element #chart. The classic scripts that follow this module
// (air-picture.js, draw.js and terms-map.js) build on it through chart.forDrawing.
import { onEachPage } from "./each-page.js";
import { addAirspaceLayer } from "./map-airspace.js";
import { createBaseMap } from "./map-base.js";
import { toScene } from "./map-figure.js";
import { createFraming } from "./map-framing.js";
import { ink, label, stroke } from "./map-ink.js";
import { addTrafficLayer } from "./map-traffic.js";
import { createTrails } from "./map-trails.js";
import * as units from "./map-units.js";

const STORED_VIEW = "hotline.map-view";
const PLACE_ZOOM = 9;

/**
 * @typedef {object} StoredView
 * @property {number[] | undefined} center
 * @property {number | undefined} zoom
 * @property {import("./map-view.js").FittedArea | null} [fitted] null if the officer chose the view
 */

/** @returns {StoredView | null} */
function loadView() {
  try {
    const { center, zoom, fitted } = JSON.parse(sessionStorage.getItem(STORED_VIEW) ?? "");
    return [center[0], center[1], zoom].every(Number.isFinite) ? { center, zoom, fitted } : null;
  } catch {
    return null; // Nothing is stored, or the browser forbids storage.
  }
}

/** @param {StoredView | null} view */
function storeView(view) {
  try {
    sessionStorage.setItem(STORED_VIEW, JSON.stringify(view));
  } catch {
    // The view is then not remembered.
  }
}

/** Returns the place that the page's address names, as a result of the search does. */
function requestedPlace() {
  const query = new URLSearchParams(location.search);
  const [lat, lng] = ["lat", "lng"].map((name) => Number(query.get(name)?.trim() || NaN));
  return Math.abs(lat) <= 90 && Math.abs(lng) <= 180 ? units.project(lat * 1e9, lng * 1e9) : null;
}

function start() {
  const chart = document.getElementById("chart");
  const pane = chart?.closest(".air-picture, .pane");
  if (!chart || !pane || !("ol" in window) || !hotline.mapTools) return;
  pane.classList.add("charted"); // This hides the static drawing.
  for (const element of pane.querySelectorAll("[data-needs-map]"))
    element.removeAttribute("hidden");

  const fillsPage = pane.matches(".air-picture:not(.replayed-picture)");
  const base = createBaseMap(chart, fillsPage ? "always" : "drag", hotline.page);
  const view = base.map.getView();
  const shared = {
    ...base,
    termsLayer: base.terms.layer,
    termsAt: base.terms.itemsAt,
    ring: units.ring,
    ink,
    label,
    stroke,
  };
  const tools = hotline.mapTools(shared);

  // The watch page remembers its view, and the flight form opens on it.
  const place = requestedPlace();
  const stored = chart.dataset.map ? loadView() : null;
  const first = place ? { center: place, zoom: PLACE_ZOOM, fitted: null } : stored;
  if (place) tools.markPlace(place);
  if (first) {
    view.setCenter(first.center);
    view.setZoom(first.zoom ?? PLACE_ZOOM);
    if (first.fitted) base.keepFitted(first.fitted);
    else base.markMoved();
  }
  base.map.on("moveend", () => {
    const fitted = base.isMoved() ? null : base.fittedArea();
    if ((base.isMoved() || fitted) && pane.matches(".air-picture"))
      storeView({ center: view.getCenter(), zoom: view.getZoom(), fitted });
  });
  function resetView() {
    storeView(null);
    base.resetView();
  }

  Object.assign(chart, { forDrawing: { ...shared, ...tools, resetView } });
  base.setTerms(JSON.parse(chart.dataset.terms ?? ""));
}

Object.assign(hotline, {
  mapUnits: units,
  mapAirspace: addAirspaceLayer,
  mapFigureScene: toScene,
  mapFraming: createFraming,
  mapTraffic: addTrafficLayer,
  mapTrails: createTrails,
});
onEachPage(start);
