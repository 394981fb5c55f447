// The menus that float over the air picture: the range of levels, and the layers.
// The layers are remembered in this browser. The levels are not, because a filter hides aircraft.
"use strict";
hotline.mapMenus = ({ map, backdrop, termsLayer, stroke, ink, chart }, onChange) => {
  const { flightLevel } = hotline.mapUnits;
  const STORED_LAYERS = "hotline.map-layers";
  const filter = document.getElementById("map-filter");
  const checkboxes = [...document.querySelectorAll("#map-layers input")];
  const menus = [...document.querySelectorAll("#map-tools details")];

  // ---- Levels
  function levels() {
    if (!filter) return { low: -Infinity, high: Infinity };
    const { low, high } = filter.elements;
    const [lowest, highest] = [Math.min(low.value, high.value), Math.max(low.value, high.value)];
    return { low: lowest === 0 ? -Infinity : lowest * 100, high: highest >= Number(high.max) ? Infinity : highest * 100 };
  }
  function showLevels() {
    const name = (feet) => (feet === Infinity ? hotlineText("script.map.any-level") : flightLevel(Math.max(feet, 0)));
    for (const output of filter.querySelectorAll("output")) {
      const slider = filter.elements[output.dataset.for];
      output.textContent = slider.ariaValueText = name(slider.value === slider.max ? Infinity : slider.value * 100);
    }
    const { low, high } = levels();
    const filtered = Number.isFinite(low) || Number.isFinite(high);
    const summary = document.getElementById("map-levels");
    const range = high === Infinity ? `≥ ${name(low)}` : low === -Infinity ? `≤ ${name(high)}` : `${name(low)}–${name(high)}`;
    summary.textContent = filtered ? `\u2066${range}\u2069` : hotlineText("script.map.all-levels");
    summary.classList.toggle("filtered", filtered);
  }
  if (filter) {
    filter.addEventListener("input", () => { showLevels(); onChange(); });
    filter.addEventListener("submit", (event) => event.preventDefault());
    showLevels();
  }

  // ---- Layers
  const gridStroke = stroke(ink()["map-grid"], 1);
  chart.addEventListener("restyled", () => gridStroke.setColor(ink()["map-grid"]));
  const grid = new ol.layer.Graticule({ strokeStyle: gridStroke, targetSize: 160, visible: false });
  map.addLayer(grid);
  const mapLayers = new Map([...backdrop.layers.map(({ name, layer }) => [name, layer]), ["terms", termsLayer], ["grid", grid]]);

  // map-backdrop.js applies this choice to the maps that have no menu.
  let chosen = {};
  try {
    chosen = { ...JSON.parse(localStorage.getItem(STORED_LAYERS)) };
  } catch {
    // Nothing is remembered if the browser forbids storage.
  }
  const isOn = (name) => chosen[name] ?? mapLayers.get(name)?.getVisible() ?? name === "labels";
  const applyLayers = () => mapLayers.forEach((layer, name) => layer.setVisible(Boolean(isOn(name))));
  for (const checkbox of checkboxes) {
    checkbox.checked = isOn(checkbox.name);
    checkbox.closest("label").hidden = !mapLayers.has(checkbox.name) && !["labels", "cells"].includes(checkbox.name);
    checkbox.addEventListener("change", () => {
      chosen[checkbox.name] = checkbox.checked;
      try {
        localStorage.setItem(STORED_LAYERS, JSON.stringify(chosen));
      } catch {
        // The choice then lasts until the next page.
      }
      applyLayers();
      onChange();
    });
  }
  applyLayers();

  // ---- A menu closes on Escape, and when the pointer or the focus goes elsewhere.
  const closeOthers = ({ target }) => menus.filter((menu) => !menu.contains(target)).forEach((menu) => { menu.open = false; });
  hotline.on("pointerdown", closeOthers, true);
  hotline.on("focusin", (event) => { if (!event.target.matches(".content")) closeOthers(event); });
  hotline.on("keydown", (event) => {
    const open = menus.find((menu) => menu.open);
    if (event.key !== "Escape" || !open) return;
    event.preventDefault();
    open.open = false;
    open.querySelector("summary").focus();
  }, true);

  return { levels, isOn };
};
