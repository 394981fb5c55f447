// The base of every map: its view, the backdrop, and the shapes of the terms. map-chart.js builds a
// page's main map on it, and map-figure.js the maps that illustrate a flight or another place.
import { addBackdrop } from "./map-backdrop.js";
import { addTermsLayer, titleOf } from "./map-terms.js";
import { path, project } from "./map-units.js";
import { WORLD_ZOOM, manageView } from "./map-view.js";

/** The elements that float over a map. No label or danger is placed beneath them. */
const CONTROLS =
  ".map-controls :is(.btn, summary), .map-banner, .map-key, .map-missing > *, .map-said:not(:empty), .ol-scale-line, .map-credit";

/** @typedef {ReturnType<typeof createBaseMap>} BaseMap */

/**
 * @param {HTMLElement} chart
 * @param {"always" | "drag" | "focus"} pointer whether the wheel and dragging move a map that
 *     lacks the focus: both, only dragging, or neither. Otherwise they scroll the page.
 */
function createMap(chart, pointer) {
  const interactions = ol.interaction.defaults.defaults({
    mouseWheelZoom: false,
    altShiftDragRotate: false,
    pinchRotate: false,
    zoomDuration: 0,
    onFocusOnly: pointer === "focus",
  });
  const { always, focus } = ol.events.condition;
  interactions.push(
    new ol.interaction.MouseWheelZoom({
      duration: 0,
      condition: pointer === "always" ? always : focus,
    }),
  );
  const view = new ol.View({
    center: [0, 0],
    zoom: WORLD_ZOOM,
    minZoom: 1,
    maxZoom: 14,
    enableRotation: false,
    showFullExtent: true,
  });
  return new ol.Map({
    target: chart,
    view,
    interactions,
    controls: [new ol.control.ScaleLine({ units: "nautical" })],
  });
}

/**
 * Creates a map in an element, which receives the event "restyled" when the theme has changed.
 *
 * @param {HTMLElement} chart
 * @param {Parameters<typeof createMap>[1]} pointer
 * @param {AbortSignal} signal disposes of the map
 */
export function createBaseMap(chart, pointer, signal) {
  const map = createMap(chart, pointer);
  const view = manageView(map, chart);
  const terms = addTermsLayer(map);
  const backdrop = addBackdrop(map, chart, (screen) => [
    ...controlBoxes(),
    ...terms.labelBoxes(screen),
  ]);
  signal.addEventListener("abort", () => map.dispose());

  function controlBoxes() {
    const { x, y } = chart.getBoundingClientRect();
    return [...(chart.parentElement?.querySelectorAll(CONTROLS) ?? [])]
      .map((control) => control.getBoundingClientRect())
      .filter(({ width }) => width)
      .map(({ left, top, right, bottom }) => [left - x, top - y, right - x, bottom - y]);
  }

  let termsJson = "";
  /** @param {MapTerms} shapes */
  function setTerms(shapes) {
    if (JSON.stringify(shapes) === termsJson) return;
    termsJson = JSON.stringify(shapes);
    terms.show(shapes);
    const named = shapes.points.map((each) => ({
      name: titleOf(each),
      point: project(each.lat, each.lng),
    }));
    backdrop.towns.omitNamesakes(named);
    view.setArea("zones", () => shapes.zones.flatMap(({ outline }) => path(outline)));
    view.setArea("landmarks", () => [
      ...shapes.lines.flatMap(({ points }) => path(points)),
      ...named.map(({ point }) => point),
    ]);
  }

  function restyle() {
    backdrop.restyle();
    map.getLayers().forEach((layer) => layer.changed());
    chart.dispatchEvent(new Event("restyled"));
  }
  document.addEventListener("hotline:theme", restyle, { signal });

  return { chart, map, backdrop, terms, setTerms, controlBoxes, ...view };
}
