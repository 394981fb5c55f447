// The backdrop of every map: relief, water, borders, towns, airports, and the party's own base map.
// Only the tiles in view are loaded, and all of them come from this node.
import { ink, stroke } from "./map-ink.js";
import { createReliefLayer } from "./map-relief.js";
import { addTowns } from "./map-towns.js";

/** The key under which map-menus.js stores the layers that the officer has switched. */
const STORED_LAYERS = "hotline.map-layers";

/**
 * See Backdrop.java.
 *
 * @typedef {{ atlas: string, tiles?: string, minZoom: number, maxZoom: number, attribution?: string }} Settings
 */

/** @returns {Record<string, import("ol/style.js").Style>} */
function shapeStyles() {
  const { Style, Fill } = ol.style;
  const { "map-water": water, "map-border": border } = ink();
  return {
    water: new Style({ fill: new Fill({ color: water }), zIndex: 1 }),
    river: new Style({ stroke: stroke(water, 1.2) }),
    border: new Style({ stroke: stroke(border, 1) }),
    disputed: new Style({ stroke: stroke(border, 1, [4, 4]) }),
  };
}

/** @returns {Record<string, unknown>} */
function readChosenLayers() {
  try {
    return { ...JSON.parse(localStorage.getItem(STORED_LAYERS) ?? "{}") };
  } catch {
    return {}; // The browser forbids storage.
  }
}

/**
 * Returns the party's own base map, which covers the shipped water and relief where it has tiles.
 *
 * @param {Settings} settings
 */
function createOwnLayer({ tiles, minZoom, maxZoom }) {
  const source = new ol.source.XYZ({ url: `${tiles}{z}/{x}/{y}`, minZoom, maxZoom, transition: 0 });
  return new ol.layer.Tile({ zIndex: -7, minZoom: minZoom - 1, source });
}

/**
 * @param {OlMap} map
 * @param {HTMLElement} chart
 * @param {(screen: MapScreen) => Box[]} obstacles returns the boxes that never have a town's name
 */
export function addBackdrop(map, chart, obstacles) {
  /** @type {Settings} */
  const settings = JSON.parse(
    document.querySelector("meta[name=backdrop]")?.getAttribute("content") ?? "",
  );
  let styles = shapeStyles();

  // The land is the background, and the water is drawn over it.
  /** @type {(zIndex: number, layers: string[]) => import("ol/layer.js").VectorTile} */
  const shapeLayer = (zIndex, layers) =>
    new ol.layer.VectorTile({
      zIndex,
      style: (shape) => styles[shape.get("layer")],
      source: new ol.source.VectorTile({
        url: `${settings.atlas}shapes/{z}/{x}/{y}`,
        format: new ol.format.MVT({ layers }),
        maxZoom: 6,
        transition: 0,
        zDirection: -1,
      }),
    });
  const water = shapeLayer(-8, ["water", "river"]);
  const borders = shapeLayer(-6, ["border", "disputed"]);
  water.getSource()?.once("tileloadend", () => {
    chart.dataset.land = "drawn";
  });
  water.getSource()?.once("tileloaderror", () => {
    chart.dataset.land ??= "none";
  });
  const own = settings.tiles ? { tiles: createOwnLayer(settings) } : {};
  for (const layer of [createReliefLayer(settings.atlas), water, borders, ...Object.values(own)])
    map.addLayer(layer);
  const towns = addTowns(map, chart, settings.atlas, obstacles);

  const credit = Object.assign(document.createElement("p"), { className: "map-credit" });
  credit.textContent = [settings.attribution, "Natural Earth", "GeoNames"]
    .filter(Boolean)
    .join(" · ");
  map.addControl(new ol.control.Control({ element: credit }));

  // Borders and names may be disputed, so the officer's choice applies to every map.
  const chosen = readChosenLayers();
  const layers = Object.entries({ borders, ...towns.switches, ...own }).map(([name, layer]) => ({
    name,
    layer,
  }));
  for (const { name, layer } of layers) layer.setVisible(chosen[name] !== false);

  return {
    layers,
    towns,
    restyle() {
      styles = shapeStyles();
      towns.update();
    },
  };
}
