// Keeps the numbers of exact and broad flights beside an import's button equal to the ticks.
import { onEachPage } from "./each-page.js";

/** @param {HTMLElement} counts */
function showCounts(counts) {
  const ticked = [...(counts.closest("form")?.querySelectorAll("input:checked") ?? [])];
  for (const output of counts.querySelectorAll("output")) {
    const attribute = `data-${output.dataset.counts}`;
    output.value = String(
      ticked.reduce((sum, box) => sum + Number(box.getAttribute(attribute)), 0),
    );
  }
}

onEachPage(() => {
  const counts = document.getElementById("ticked-flights");
  if (!counts) return;
  hotline.on("change", () => showCounts(counts));
  showCounts(counts);
});
