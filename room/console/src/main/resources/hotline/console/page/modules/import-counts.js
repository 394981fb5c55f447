// Keeps the numbers beside an import's button, and its label, equal to the ticks.
import { onEachPage } from "./each-page.js";
import "./import-selection.js";

/**
 * The rows of the last file that the officer has unticked. An answer loads the review again, and
 * must not tick them again.
 */
const unticked = { file: "", rows: new Set() };

/**
 * The part of a key before its dot identifies the row, whether its flight is exact or broad.
 *
 * @param {HTMLInputElement} box
 */
const rowOf = (box) => box.value.split(".")[0];

/** @param {HTMLInputElement[]} boxes */
function showCounts(boxes) {
  const [exact, broad, ends] = ["exact", "broad", "ends"].map((kind) =>
    boxes.reduce((sum, box) => sum + (box.checked ? Number(box.dataset[kind]) : 0), 0),
  );
  const total = exact + broad + ends;
  const [one, many] = ends
    ? ["script.import.send.one", "script.import.send"]
    : ["script.import.declare.one", "script.import.declare"];
  document
    .getElementById("ticked-flights")
    ?.replaceChildren(hotlineText("script.import.counts", exact, broad));
  document
    .getElementById("import-declare")
    ?.replaceChildren(hotlineText(total === 1 ? one : many, total));
}

onEachPage(() => {
  const file = document.querySelector(".import-table")?.getAttribute("data-file") ?? "";
  if (file !== unticked.file) Object.assign(unticked, { file, rows: new Set() });
  if (!file) return;
  const boxes = [...document.querySelectorAll("input")].filter((box) => "exact" in box.dataset);
  for (const box of boxes) box.checked &&= !unticked.rows.has(rowOf(box));
  hotline.on("change", ({ target }) => {
    const box = boxes.find((each) => each === target);
    if (!box) return;
    if (box.checked) unticked.rows.delete(rowOf(box));
    else if (box.closest("tbody")) unticked.rows.add(rowOf(box));
    showCounts(boxes);
  });
  showCounts(boxes);
});
