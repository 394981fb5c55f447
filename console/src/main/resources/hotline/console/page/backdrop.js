// The backdrop of every map: relief, water, borders, towns, airports, and the party's own base map.
// Only the tiles in view are loaded, and all of them come from this node.
"use strict";
hotline.backdrop = (map, chart) => {
  const { Style, Stroke, Fill, Text, Circle, RegularShape } = ol.style;
  const settings = JSON.parse(document.querySelector("meta[name=backdrop]").content);
  const view = map.getView();
  const WORLD = 2 * Math.PI * 6378137; // The width of the projected world, in metres.
  const LABEL_ZOOM_MAX = 13;
  const LABEL_TILES_KEPT = 200;
  const LABEL_OFFSET = 7;

  let styles = {};
  let ink = {};
  const measure = document.createElement("canvas").getContext("2d");
  function readTheme() {
    const css = getComputedStyle(document.documentElement);
    const token = (name) => css.getPropertyValue(name).trim();
    ink = { land: token("--map-land"), town: token("--map-town"), font: `13px ${token("--sans")}` };
    const water = token("--map-water");
    const border = token("--map-border");
    styles = {
      water: new Style({ fill: new Fill({ color: water }), zIndex: 1 }),
      river: new Style({ stroke: new Stroke({ color: water, width: 1.2 }) }),
      border: new Style({ stroke: new Stroke({ color: border, width: 1 }) }),
      disputed: new Style({ stroke: new Stroke({ color: border, width: 1, lineDash: [4, 4] }) }),
    };
    measure.font = ink.font;
    chart.style.backgroundColor = ink.land;
  }
  readTheme();

  // ---- Relief, water and borders. The land is the background, and the water is drawn over it.
  const relief = new ol.layer.Tile({
    zIndex: -9, opacity: 0.075, maxZoom: 11,
    source: new ol.source.XYZ({ url: `${settings.atlas}relief/{z}/{x}/{y}`, tileSize: 512, maxZoom: 4, transition: 0 }),
  });
  const shapeLayer = (zIndex, layers) => new ol.layer.VectorTile({
    zIndex, style: (shape) => styles[shape.get("layer")],
    source: new ol.source.VectorTile({
      url: `${settings.atlas}shapes/{z}/{x}/{y}`, format: new ol.format.MVT({ layers }), maxZoom: 6, transition: 0, zDirection: -1,
    }),
  });
  const water = shapeLayer(-8, ["water", "river"]);
  const borders = shapeLayer(-6, ["border", "disputed"]);
  water.getSource().once("tileloadend", () => { chart.dataset.land = "drawn"; });
  water.getSource().once("tileloaderror", () => { chart.dataset.land ??= "none"; });

  // ---- The party's own base map covers the shipped water and relief wherever it has tiles.
  const tiles = settings.tiles && new ol.layer.Tile({
    zIndex: -7, minZoom: settings.minZoom - 1,
    source: new ol.source.XYZ({ url: `${settings.tiles}{z}/{x}/{y}`, minZoom: settings.minZoom, maxZoom: settings.maxZoom, transition: 0 }),
  });

  // ---- Towns and airports
  function stylePlace(place) {
    const fill = new Fill({ color: ink.town });
    const image = place.get("kind") === "town"
      ? new Circle({ radius: 2, fill })
      : new RegularShape({ points: 4, radius: 4, stroke: new Stroke({ color: ink.town, width: 1 }) });
    const halo = new Stroke({ color: ink.land, width: tiles ? 3 : 1 });
    const text = new Text({ text: place.get("name"), font: ink.font, textAlign: "left", offsetX: LABEL_OFFSET, fill, stroke: halo, padding: [2, 4, 2, 0] });
    return place.get("covered") ? undefined : new Style({ image, text });
  }
  const placeLayer = (zIndex, minZoom) =>
    new ol.layer.Vector({ zIndex, minZoom, declutter: true, source: new ol.source.Vector(), style: stylePlace });
  const airports = placeLayer(-5, 8.6); // In a wider view, the airports' codes would clutter the traffic.
  const towns = placeLayer(-4, 0);
  let places = [];

  const labelTiles = new Map();
  function loadLabels(address) {
    if (labelTiles.size > LABEL_TILES_KEPT) labelTiles.clear();
    if (!labelTiles.has(address)) {
      labelTiles.set(address, fetch(`${settings.atlas}places/${address}`)
        .then((response) => (response.ok ? response.text() : Promise.reject(new Error(response.statusText))))
        .then((text) => text.split("\n").filter(Boolean).map((line) => {
          const [kind, lng, lat, name] = line.split("\t");
          return new ol.Feature({ kind, name, geometry: new ol.geom.Point(ol.proj.fromLonLat([Number(lng), Number(lat)])) });
        }))
        .catch(() => { labelTiles.delete(address); return []; })); // The next move tries again.
    }
    return labelTiles.get(address);
  }

  function labelTilesInView() {
    const zoom = Math.max(0, Math.min(LABEL_ZOOM_MAX, Math.floor(view.getZoom() + 0.35)) - 2);
    const count = 2 ** zoom;
    const index = (metres) => Math.floor((metres / WORLD + 0.5) * count);
    const [left, bottom, right, top] = view.calculateExtent(map.getSize());
    const addresses = new Set();
    for (let x = index(left); x <= index(right); x += 1) {
      for (let y = Math.max(0, index(-top)); y <= Math.min(count - 1, index(-bottom)); y += 1) {
        addresses.add(`${zoom}/${(x % count + count) % count}/${y}`); // Columns wrap at the date line.
      }
    }
    return [...addresses];
  }

  let wanted = "";
  map.on("moveend", async () => {
    const addresses = labelTilesInView();
    const key = wanted = addresses.join();
    const loaded = (await Promise.all(addresses.map(loadLabels))).flat();
    if (key !== wanted) return;
    places = loaded;
    hideCovered();
    for (const [layer, kind] of [[towns, "town"], [airports, "airport"]]) {
      layer.getSource().clear(true);
      layer.getSource().addFeatures(places.filter((place) => place.get("kind") === kind));
    }
    chart.dataset.towns = String(towns.getSource().getFeatures().length);
  });

  // A label is hidden while it lies under one of these boxes, which are given in CSS pixels.
  let obstacles = [];

  // A town is not labelled beside a reference point of the same name.
  const NAMESAKE_RANGE_M = 30_000;
  const { compare } = new Intl.Collator("en", { sensitivity: "base" });
  let namedPoints = [];
  const hasNamesake = (place, [east, north]) => namedPoints.some(({ name, point: [x, y] }) =>
    Math.hypot(x - east, y - north) < NAMESAKE_RANGE_M && compare(name, place.get("name")) === 0);

  function hideCovered() {
    const [centreX, centreY] = view.getCenter();
    const [width, height] = map.getSize() ?? [0, 0];
    const resolution = view.getResolution();
    for (const place of places) {
      const [east, north] = place.getGeometry().getCoordinates();
      const x = width / 2 + (east - centreX - WORLD * Math.round((east - centreX) / WORLD)) / resolution;
      const y = height / 2 - (north - centreY) / resolution;
      place.labelWidth ??= LABEL_OFFSET + measure.measureText(place.get("name")).width;
      const covered = hasNamesake(place, [east, north]) || obstacles.some(([left, top, right, bottom]) =>
        x - 2 < right && x + place.labelWidth > left && y - 7 < bottom && y + 7 > top);
      if (covered !== Boolean(place.get("covered"))) place.set("covered", covered);
    }
  }

  const credit = Object.assign(document.createElement("p"), { className: "map-credit" });
  credit.textContent = [settings.attribution, "Natural Earth", "GeoNames"].filter(Boolean).join(" · ");
  map.addControl(new ol.control.Control({ element: credit }));

  const layers = Object.entries({ borders, towns, airports, tiles }).filter(([, layer]) => layer).map(([name, layer]) => ({ name, layer }));
  for (const layer of [relief, water, ...layers.map((each) => each.layer)]) map.addLayer(layer);

  return {
    layers,
    restyle() {
      readTheme();
      for (const layer of [water, borders, towns, airports]) layer.changed();
    },
    omitNamesakes(points) {
      namedPoints = points;
      hideCovered();
    },
    avoid(boxes) {
      obstacles = boxes;
      hideCovered();
    },
  };
};
