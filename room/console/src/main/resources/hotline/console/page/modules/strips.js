// Remembers whether the officer has folded the strips of the watch page away.
import { onEachPage } from "./each-page.js";

const STORED = "hotline.strips-folded";

export function rememberStripsFold() {
  onEachPage(() => {
    const strips = document.getElementById("strips");
    if (!(strips instanceof HTMLDetailsElement)) return;
    try {
      const storage = sessionStorage;
      strips.open = storage.getItem(STORED) !== "true";
      strips.addEventListener("toggle", () => storage.setItem(STORED, String(!strips.open)));
    } catch {
      // The browser forbids storage, so the strips are open on each new page.
    }
  });
}
