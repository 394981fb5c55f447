// Draws the shapes of proposed or drafted terms on the map, and lets the user draw zones, points and
// lines into the rows of a draft. Only the rows are submitted; the map merely fills and shows them.
(() => {
  "use strict";
  const chart = document.getElementById("chart");
  if (!chart?.forDrawing) return;
  const { map, doing, press, say, stroke, ink, setArea } = chart.forDrawing;
  const CORNERS_MAX = 64;
  const SIDE_OFFSET_PX = 70;
  const GEOMETRY_TYPES = { zone: "Polygon", point: "Point", line: "LineString" };
  const POSITION = /^(\d+(?:\.\d+)?) ?([NS]) ?(\d+(?:\.\d+)?) ?([EW])$/i;

  const source = new ol.source.Vector();
  const styleOf = (feature) => new ol.style.Style({
    stroke: stroke(ink().text, 2.5),
    image: new ol.style.Circle({ radius: 6, stroke: stroke(ink().text, 2.5) }),
    text: new ol.style.Text({
      text: feature.get("label"), font: `600 13px ${getComputedStyle(chart).fontFamily}`, offsetY: -16,
      fill: new ol.style.Fill({ color: ink().text }),
    }),
  });
  map.addLayer(new ol.layer.Vector({ source, style: styleOf, zIndex: 10 }));

  const fieldOf = (row, suffix) => row.querySelector(`[name$="${suffix}"]`);
  const positionsField = (row) => row.querySelector("textarea, [name$=-position]");

  // Only decimal degrees are drawn. The node reads every notation, and shows it in the preview.
  function parsePositions(text) {
    const matches = text.split(/[;\n]/).map((each) => each.trim()).filter(Boolean).map((each) => POSITION.exec(each));
    if (!matches.every((match) => match && match[1] <= 90 && match[3] <= 180)) return [];
    return matches.map(([, lat, north, lng, east]) =>
      ol.proj.fromLonLat([/w/i.test(east) ? -lng : +lng, /s/i.test(north) ? -lat : +lat]));
  }

  function toFeature(element) {
    const field = positionsField(element);
    const isUnchanged = element.hasAttribute("data-agreed") && field?.value === field?.defaultValue;
    if (isUnchanged || fieldOf(element, "-remove")?.checked) return [];
    const spots = parsePositions(field?.value ?? element.dataset.positions ?? "");
    if (spots.length === 0) return [];
    const geometry = spots.length === 1 ? new ol.geom.Point(spots[0])
      : element.dataset.shape === "line" ? new ol.geom.LineString(spots) : new ol.geom.Polygon([[...spots, spots[0]]]);
    return [new ol.Feature({ geometry, label: fieldOf(element, "-title")?.value ?? element.dataset.label ?? "" }), ...sideLabels(element, spots)];
  }

  // Names the party on each side of a line, beside its middle.
  function sideLabels(row, spots) {
    const course = Math.atan2(spots.at(-1)[1] - spots[0][1], spots.at(-1)[0] - spots[0][0]);
    return [["-left", -SIDE_OFFSET_PX], ["-right", SIDE_OFFSET_PX]].flatMap(([suffix, offset]) => {
      const party = fieldOf(row, suffix)?.value;
      if (!party || String(spots[0]) === String(spots.at(-1))) return [];
      const label = new ol.Feature({ geometry: new ol.geom.Point(new ol.geom.LineString(spots).getCoordinateAt(0.5)), label: party });
      const text = styleOf(label).getText();
      text.setOffsetX(offset * Math.sin(course));
      text.setOffsetY(offset * Math.cos(course));
      label.setStyle(new ol.style.Style({ text }));
      return [label];
    });
  }

  function showShapes() {
    source.clear();
    source.addFeatures([...document.querySelectorAll("main [data-shape]")].flatMap(toFeature));
    chart.dataset.shapes = source.getFeatures().filter((each) => !each.getStyle()).length;
    for (const row of document.querySelectorAll(".term-row.spare")) {
      if ([...row.querySelectorAll("textarea, input:not([type])")].some((field) => field.value)) row.classList.remove("spare");
    }
  }
  hotline.on("input", showShapes);
  hotline.on("hotline:changed", showShapes);
  showShapes();
  const extent = source.isEmpty() ? null : source.getExtent().slice();
  setArea("proposed", () => (extent ? [extent.slice(0, 2), extent.slice(2)] : []));

  const formatDegrees = (degrees, plus, minus) => `${Number(Math.abs(degrees).toFixed(4))} ${degrees < 0 ? minus : plus}`;
  function formatPosition(spot) {
    const [lng, lat] = ol.proj.toLonLat(spot);
    return `${formatDegrees(lat, "N", "S")} ${formatDegrees(lng, "E", "W")}`;
  }

  const spareRow = (type) => document.querySelector(`.term-row.spare[data-shape="${type}"]`);

  function fillRow(type, geometry) {
    const coordinates = geometry.getCoordinates();
    const spots = type === "point" ? [coordinates] : type === "zone" ? coordinates[0].slice(0, -1) : coordinates;
    const row = spareRow(type);
    selectTool("");
    if (!row) return;
    const field = positionsField(row);
    field.value = spots.map(formatPosition).join("\n");
    row.open = true;
    field.dispatchEvent(new Event("input", { bubbles: true }));
    say(hotlineText("script.draw.done"));
    fieldOf(row, "-title").focus();
  }

  let pen = null;
  function selectTool(type) {
    if (pen) map.removeInteraction(pen);
    pen = null;
    const active = type !== "" && spareRow(type) ? type : "";
    for (const each of Object.keys(GEOMETRY_TYPES)) press(each, each === active);
    chart.classList.toggle("drawing", active !== "");
    if (type === "") return;
    if (active === "") return say(hotlineText("script.draw.no-row"));
    pen = new ol.interaction.Draw({ type: GEOMETRY_TYPES[type], maxPoints: CORNERS_MAX, stopClick: true });
    pen.on("drawend", ({ feature }) => fillRow(type, feature.getGeometry()));
    map.addInteraction(pen);
    say(type === "zone" ? hotlineText("script.draw.outline", CORNERS_MAX)
      : type === "point" ? hotlineText("script.draw.point") : hotlineText("script.draw.line"));
  }

  for (const type of Object.keys(GEOMETRY_TYPES)) doing[type] = () => selectTool(type);
  hotline.on("keydown", (event) => {
    if (event.key !== "Escape" || !pen) return;
    selectTool("");
    say(hotlineText("script.draw.cancelled"));
  });
})();
