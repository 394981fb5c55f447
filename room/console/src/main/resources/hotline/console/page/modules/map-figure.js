// The element <map-figure>, which shows a flight, the place of a message, or other outlines on the
// backdrop (map/figure.jte). It uses the same layers as the air picture, with a scene that the node
// has put into an attribute. A live update of that attribute keeps the map and its view.
import { addAirspaceLayer } from "./map-airspace.js";
import { createBaseMap } from "./map-base.js";
import { addTrafficLayer } from "./map-traffic.js";
import { path, timeOfDay } from "./map-units.js";

const NANODEGREES_PER_UNIT = 10_000;

/**
 * See MapFigure.java.
 *
 * @typedef {object} Figure
 * @property {(Omit<MapFlight, "key"> & { style: MapShape["style"], prominent: boolean, rings: number[][], lines: number[][] })[]} items
 * @property {(MarkerSource & { symbol: MapMarker["symbol"], position: number[] })[]} markers
 * @property {{ at: number, level: string, track?: number, position: number[] }[]} reports
 * @property {MapTerms} terms
 * @property {boolean} [dimmed] whether everything but the prominent items is dimmed
 */

/** @param {number[]} latLng */
const toPoints = (latLng) => path(latLng.map((value) => value * NANODEGREES_PER_UNIT));

/**
 * @param {Figure} figure
 * @returns {MapScene}
 */
export function toScene({ items, markers, reports, dimmed = false }) {
  return {
    shapes: items.flatMap(({ style, prominent, rings, lines, ...item }, index) => {
      const flight = { ...item, key: String(index) };
      return rings.map((ring, i) => ({
        style,
        flight,
        selected: prominent,
        named: true,
        ring: toPoints(ring),
        line: toPoints(lines[i] ?? []),
      }));
    }),
    markers: markers.map((source, i) => ({
      key: `marker ${i}`,
      symbol: source.symbol,
      source,
      point: toPoints(source.position)[0],
      selected: false,
    })),
    aircraft: reports.map(({ at, level, track, position }, i) => ({
      id: `report ${i}`,
      name: hotlineText("script.map.reported", timeOfDay(at)),
      state: "REPORTED",
      point: toPoints(position)[0],
      heading: track ?? null,
      levelText: level,
      prominent: true,
    })),
    encounters: [],
    focus: [],
    dimmed,
    isUnseen: () => false,
  };
}

/**
 * Creates the map, and returns the function that shows a figure on it.
 *
 * @param {HTMLElement} chart
 * @param {AbortSignal} signal
 */
function createFigure(chart, signal) {
  const base = createBaseMap(chart, "focus", signal);
  const airspace = addAirspaceLayer(base);
  const traffic = addTrafficLayer(base, {
    airspace,
    elapsedMs: () => null,
    showsLabels: () => true,
  });
  chart.parentElement?.addEventListener(
    "click",
    ({ target }) => {
      const steps =
        target instanceof Element && target.closest("[data-zoom]")?.getAttribute("data-zoom");
      if (steps === "reset") base.resetView();
      else if (steps) {
        base.markMoved();
        base.map.getView().adjustZoom(Number(steps));
      }
    },
    { signal },
  );
  Object.assign(chart, { figure: { base, shapes: airspace.painted, painted: traffic.painted } });

  return (/** @type {Figure} */ figure) => {
    const scene = toScene(figure);
    const points = [
      ...scene.shapes.flatMap(({ ring }) => ring),
      ...[...scene.markers, ...scene.aircraft].map(({ point }) => point),
    ];
    base.setArea("subject", () => points);
    base.setTerms(figure.terms);
    if (!base.isMoved()) base.resetView();
    airspace.show(scene);
    traffic.show(scene);
  };
}

class MapFigure extends HTMLElement {
  static observedAttributes = ["data-figure"];

  #connection = new AbortController();
  /** @type {((figure: Figure) => void) | null} */
  #show = null;

  connectedCallback() {
    const chart = this.querySelector(".chart");
    if (!(chart instanceof HTMLElement) || !("ol" in window)) return;
    chart.parentElement?.removeAttribute("hidden");
    this.#connection = new AbortController();
    this.#show = createFigure(chart, this.#connection.signal);
    this.attributeChangedCallback();
  }

  attributeChangedCallback() {
    if (this.dataset.figure) this.#show?.(JSON.parse(this.dataset.figure));
  }

  disconnectedCallback() {
    this.#show = null;
    this.#connection.abort();
  }
}

customElements.define("map-figure", MapFigure);
