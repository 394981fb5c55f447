// The element <track-map>, which shows recorded tracks and declared airspace on the backdrop
// (incident/trackMap.jte). A live update of its attribute keeps the map and its view.

import { createBaseMap } from "./map-base.js";
import { addCanvasLayer } from "./map-canvas.js";
import { extentOf, path } from "./map-units.js";
import { paintTracks } from "./track-painter.js";
import { sliderTimeMs } from "./track-slider.js";

const FIT_PADDING_PX = [24, 24, 24, 24];

/** Returns the keys of the tracks that are ticked, or null if the page offers no choice. */
function chosenKeys() {
  const form = document.getElementById("track-choice");
  return form instanceof HTMLFormElement ? new FormData(form).getAll("aircraft") : null;
}

/**
 * Creates the map, and returns the function that shows data on it.
 *
 * @param {HTMLElement} chart
 * @param {AbortSignal} signal
 */
function createMap(chart, signal) {
  const base = createBaseMap(chart, "focus", signal);
  /** @type {import("./track-painter.js").TrackData | null} */
  let shown = null;
  const layer = addCanvasLayer(base.map, 10, (pen, screen) => {
    if (shown) paintTracks(pen, screen, shown, sliderTimeMs(), chosenKeys());
  });

  // The base map would show at least 60 NM, in which two aircraft that pass are one dot.
  function fit() {
    const size = base.map.getSize();
    if (!shown || !size?.[0] || !size[1]) return;
    base.map.getView().fit(extentOf(path(shown.view)), { size, padding: FIT_PADDING_PX });
    base.markMoved();
  }

  base.map.on("change:size", fit);
  for (const type of ["input", "hotline:shown"])
    document.addEventListener(type, layer.repaint, { signal });
  chart.addEventListener("restyled", layer.repaint);
  chart.parentElement?.addEventListener(
    "click",
    ({ target }) => {
      const steps =
        target instanceof Element && target.closest("[data-zoom]")?.getAttribute("data-zoom");
      if (steps === "reset") fit();
      else if (steps) base.map.getView().adjustZoom(Number(steps));
    },
    { signal },
  );

  return (/** @type {import("./track-painter.js").TrackData} */ data) => {
    const isNewView = String(data.view) !== String(shown?.view);
    shown = data;
    base.setTerms(data.terms);
    if (isNewView) fit();
    layer.repaint();
    chart.dataset.tracks = String(data.lines.length);
  };
}

class TrackMap extends HTMLElement {
  static observedAttributes = ["data-map"];

  #connection = new AbortController();
  /** @type {ReturnType<typeof createMap> | null} */
  #show = null;

  connectedCallback() {
    const chart = this.querySelector(".chart");
    if (!(chart instanceof HTMLElement) || !("ol" in window)) return;
    chart.parentElement?.removeAttribute("hidden");
    this.#connection = new AbortController();
    this.#show = createMap(chart, this.#connection.signal);
    this.attributeChangedCallback();
  }

  attributeChangedCallback() {
    if (this.dataset.map) this.#show?.(JSON.parse(this.dataset.map));
  }

  disconnectedCallback() {
    this.#show = null;
    this.#connection.abort();
  }
}

customElements.define("track-map", TrackMap);
