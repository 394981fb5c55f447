// Keeps a plan's headline equal to its ticks, and tells the next search which moves are unticked.
import { onEachPage } from "./each-page.js";

const findBoxes = () =>
  [...document.querySelectorAll("input")].filter((box) => "resolves" in box.dataset);

/** The offer has two parts: the node's text for all moves, and the text for a selection. */
function showOffer() {
  const offer = document.getElementById("plan-offer");
  if (!offer) return;
  const boxes = findBoxes();
  const ticked = boxes.filter((box) => box.checked);
  const resolved = ticked.reduce((sum, box) => sum + Number(box.dataset.resolves), 0);
  const [whole, selection] = offer.children;
  whole.toggleAttribute("hidden", ticked.length < boxes.length);
  selection.toggleAttribute("hidden", ticked.length === boxes.length);
  const total = offer.dataset.conflicts ?? "";
  selection.textContent = hotlineText("script.plan.selected", ticked.length, resolved, total);
}

document.addEventListener("change", showOffer);
document.addEventListener("hotline:shown", showOffer);
document.addEventListener("formdata", ({ target, formData }) => {
  if (!(target instanceof Element && target.matches("form[action='/act/plan']"))) return;
  for (const box of findBoxes()) if (!box.checked) formData.append("leaveOut", box.value);
});
onEachPage(showOffer);
