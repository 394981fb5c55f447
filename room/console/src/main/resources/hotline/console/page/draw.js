// The map of the forms of a flight and a keep-out. A shape drawn on it fills the field "where", and what the
// node reads in that field is drawn. The field is what is sent.
(() => {
  "use strict";
  const chart = document.getElementById("chart");
  const where = document.querySelector("[name=where]");
  if (!chart?.forDrawing || !where) return;
  const { map, doing, press, say, ring, stroke, ink } = chart.forDrawing;
  const NM = 1852;
  const CORNERS_MAX = Number(where.dataset.pointsMax ?? 50);

  const drafted = new ol.source.Vector();
  // The draft lies above the airspace (layer 2) and below the markers (layer 3), and has a halo.
  const draftedStyle = () => [[ink().pane, 7], [ink().text, 3]].map(([colour, width], zIndex) => new ol.style.Style({ stroke: stroke(colour, width), zIndex }));
  map.addLayer(new ol.layer.Vector({ source: drafted, style: draftedStyle, zIndex: 2.5 }));

  const obstacles = new ol.source.Vector();
  const obstacleStyle = () => new ol.style.Style({ stroke: new ol.style.Stroke({ color: ink().text, width: 1, lineDash: [8, 5] }) });
  map.addLayer(new ol.layer.Vector({ source: obstacles, style: obstacleStyle }));

  function show() {
    const outlines = [...document.querySelectorAll("[data-obstacles]")].flatMap(({ dataset }) => JSON.parse(dataset.obstacles));
    obstacles.clear();
    obstacles.addFeatures(outlines.map((each) => new ol.Feature(new ol.geom.Polygon(ring(each)))));
    const { outline = "", route, stays = "" } = document.getElementById("check").dataset;
    if (outline + stays === chart.dataset.drafted) return;
    chart.dataset.drafted = outline + stays;
    drafted.clear();
    if (!outline) return;
    const closed = ring(JSON.parse(outline));
    drafted.addFeature(new ol.Feature(route ? new ol.geom.LineString(closed[0].slice(0, -1)) : new ol.geom.Polygon(closed)));
    drafted.addFeatures(JSON.parse(stays || "[]").map((each) => new ol.Feature(new ol.geom.Polygon(ring(each)))));
    map.getView().fit(drafted.getExtent(), { padding: [40, 40, 40, 40], maxZoom: 9, size: map.getSize() });
  }
  hotline.on("hotline:checked", show);
  show();

  // N 47 30.00 E 008 20.00
  function angle(degrees, plus, minus, digits) {
    const hundredths = Math.round(Math.abs(degrees) * 6000);
    const whole = String(Math.floor(hundredths / 6000)).padStart(digits, "0");
    return `${degrees < 0 ? minus : plus} ${whole} ${((hundredths % 6000) / 100).toFixed(2).padStart(5, "0")}`;
  }
  const typed = ([lng, lat]) => `${angle(lat, "N", "S", 2)} ${angle(lng, "E", "W", 3)}`;
  const outline = (shape) => shape.getCoordinates()[0].slice(0, -1).map((spot) => typed(ol.proj.toLonLat(spot))).join("\n");
  const corridor = (shape) => shape.getCoordinates().map((spot) => typed(ol.proj.toLonLat(spot))).join(" to ");
  function circle(shape) {
    const [centre, edge] = [shape.getCenter(), shape.getLastCoordinate()].map((spot) => ol.proj.toLonLat(spot));
    const tenths = Math.max(1, Math.ceil(ol.sphere.getDistance(centre, edge) / NM * 10));
    return `${(tenths / 10).toFixed(1)} NM around ${typed(centre)}`;
  }

  function fill(text, words) {
    take("");
    where.value = text;
    where.dispatchEvent(new Event("input", { bubbles: true }));
    say(words);
  }

  let pen = null;
  function take(tool) {
    if (pen) map.removeInteraction(pen);
    pen = null;
    for (const each of ["circle", "outline", "corridor"]) press(each, each === tool);
    chart.classList.toggle("drawing", tool !== "");
    if (tool === "") return;
    const [type, toText, help] = {
      circle: ["Circle", circle, hotlineText("script.draw.circle")],
      outline: ["Polygon", outline, hotlineText("script.draw.outline", CORNERS_MAX)],
      corridor: ["LineString", corridor, hotlineText("script.draw.line")],
    }[tool];
    pen = new ol.interaction.Draw({ type, maxPoints: CORNERS_MAX, stopClick: true });
    pen.on("drawend", ({ feature }) => fill(toText(feature.getGeometry()), hotlineText("script.draw.done")));
    map.addInteraction(pen);
    say(help);
  }

  doing.circle = () => take("circle");
  doing.outline = () => take("outline");
  doing.corridor = () => take("corridor");
  doing.clear = () => fill("", hotlineText("script.map.cleared"));
  hotline.on("keydown", (event) => {
    if (event.key !== "Escape" || !pen) return;
    take("");
    say(hotlineText("script.draw.cancelled"));
  });
})();
