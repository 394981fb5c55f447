// Selects a row of an import's review, and shows it on the map and as it was read. The page already
// holds all of that, so selecting loads nothing, and keeps the focus and the ticks.
import { onEachPage } from "./each-page.js";

const NANODEGREES_PER_UNIT = 10_000;

/** Other rows are drawn if they begin within three degrees of the selected one. */
const NEAR_UNITS = 300_000;

/** @typedef {{ name: string, rings: number[][] }} Outline an item of MapFigure.java */

/**
 * Returns the lettered places among which the questions of a row let the officer choose.
 *
 * @param {HTMLElement} row
 */
function markersOf(row) {
  const questions = [...row.querySelectorAll(".question:has([data-letter])")];
  const asked = questions.find((each) => each.matches(":focus-within")) ?? questions[0];
  return [...(asked?.querySelectorAll("[data-letter]") ?? [])].map((button) => ({
    symbol: "place",
    name: button.getAttribute("data-letter"),
    levels: "",
    at: 0,
    position: ["data-lat", "data-lng"].map(
      (name) => Number(button.getAttribute(name)) / NANODEGREES_PER_UNIT,
    ),
  }));
}

/**
 * Returns the function that draws a row on the map, among the rows near it.
 *
 * @param {HTMLElement[]} rows
 * @param {string} side
 */
function prepareMap(rows, side) {
  const map = document.querySelector(".import-selection map-figure");
  const figure = JSON.parse(map?.getAttribute("data-figure") ?? "{}");
  /** @type {Outline[]} */
  const all = [...figure.items];
  const outlines = new Map(rows.map((row) => [row, all.splice(0, Number(row.dataset.outlines))]));
  return (/** @type {HTMLElement} */ row) => {
    const own = outlines.get(row) ?? [];
    const markers = markersOf(row);
    const centre = own[0]?.rings[0] ?? markers[0]?.position;
    const isNear = (/** @type {Outline} */ { rings: [ring] }) =>
      !centre || [0, 1].every((i) => Math.abs(ring[i] - centre[i]) < NEAR_UNITS);
    // A repeated route or orbit is drawn once, so that it stays as faint as the others.
    const others = new Map(
      rows
        .flatMap((each) => (each === row ? [] : (outlines.get(each) ?? [])))
        .filter(isNear)
        .map((item) => [String(item.rings), { ...item, side, name: "" }]),
    );
    const items = [
      ...others.values(),
      ...own.map((item, i) => ({
        ...item,
        side,
        style: "selected",
        lines: i === 0 && row.dataset.route ? item.rings : [],
      })),
    ];
    map?.setAttribute("data-figure", JSON.stringify({ ...figure, items, markers, dimmed: true }));
  };
}

/**
 * Marks a row as selected. Tab stops only at its box and its link, and at all questions.
 *
 * @param {HTMLElement} row
 * @param {boolean} isSelected
 */
function mark(row, isSelected) {
  row.ariaCurrent = isSelected ? "true" : null;
  for (const control of row.querySelectorAll("tr:first-child :is(input, a)"))
    control.setAttribute("tabindex", isSelected ? "0" : "-1");
  document.getElementById(`as-read-${row.dataset.row}`)?.classList.toggle("selected", isSelected);
}

/**
 * Moves between the rows with the arrow keys, and ticks the focused one with the space bar.
 *
 * @param {KeyboardEvent} event
 * @param {HTMLElement[]} rows
 */
function onKey(event, rows) {
  const { target, key } = event;
  if (!(target instanceof Element) || target.closest(".question")) return;
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const index = rows.findIndex((row) => row.contains(target));
  if (index < 0) return;
  const next = new Map([
    ["ArrowDown", rows[index + 1] ?? rows[index]],
    ["ArrowUp", rows[index - 1] ?? rows[index]],
    ["Home", rows[0]],
    ["End", rows[rows.length - 1]],
  ]).get(key);
  if (next) next.querySelector("a")?.focus();
  else if (key === " " && target.matches("a"))
    rows[index].querySelector("tr")?.querySelector("input")?.click();
  else if (key !== "Enter") return; // In a box, Enter would declare all ticked flights.
  event.preventDefault();
}

onEachPage(() => {
  const table = document.querySelector(".import-table");
  const rows = [...(table?.querySelectorAll("tbody") ?? [])];
  if (!table || !rows.length) return;
  const draw = prepareMap(rows, table.getAttribute("data-side") ?? "");
  let selected = rows[0];

  /** @param {HTMLTableSectionElement} row */
  function select(row) {
    if (row !== selected) document.querySelector(".as-read")?.scrollTo(0, 0);
    mark(selected, false);
    mark(row, true);
    selected = row;
    draw(row);
  }

  for (const row of rows) mark(row, false);
  select(selected);
  hotline.on("keydown", (event) => event instanceof KeyboardEvent && onKey(event, rows));
  hotline.on("focusin", ({ target }) => {
    const row = rows.find((each) => target instanceof Node && each.contains(target));
    if (row) select(row);
  });
  hotline.on("click", (event) => {
    const { target } = event;
    if (!(target instanceof Element)) return;
    const link = target.closest("a[href^='#as-read-']")?.getAttribute("href");
    const row = rows.find(
      (each) => each.contains(target) || link === `#as-read-${each.dataset.row}`,
    );
    if (!row) return;
    if (link) event.preventDefault();
    if (!target.closest("input, button, label, summary")) row.querySelector("a")?.focus();
  });
});
