// Applies the theme that the officer has chosen in Settings: "system", "light" or "dark".
// This script runs before the page is first painted, so the other theme never flashes.
(() => {
  "use strict";
  const STORAGE_KEY = "hotline.theme";
  const root = document.documentElement;
  const systemIsLight = matchMedia("(prefers-color-scheme: light)");

  // A browser may forbid storage. The choice then lasts until the page is reloaded.
  function load() {
    try { return localStorage.getItem(STORAGE_KEY); } catch { return null; }
  }
  function store(value) {
    try { localStorage.setItem(STORAGE_KEY, value); } catch { /* See above. */ }
  }

  let choice = load();
  function apply() {
    if (choice !== "light" && choice !== "dark") choice = "system";
    for (const button of document.querySelectorAll("[data-theme-choice]")) {
      button.disabled = false;
      button.setAttribute("aria-pressed", button.dataset.themeChoice === choice);
    }
    const systemTheme = systemIsLight.matches ? "light" : "dark";
    const theme = choice === "system" ? systemTheme : choice;
    if (root.dataset.theme === theme) return;
    root.dataset.theme = theme;
    document.dispatchEvent(new Event("hotline:theme"));
  }

  document.addEventListener("click", ({ target }) => {
    const button = target.closest?.("[data-theme-choice]");
    if (!button) return;
    choice = button.dataset.themeChoice;
    store(choice);
    apply();
  });
  addEventListener("storage", ({ key }) => { // The choice was changed in another window.
    if (key !== STORAGE_KEY) return;
    choice = load();
    apply();
  });
  systemIsLight.addEventListener("change", apply);
  for (const type of ["DOMContentLoaded", "hotline:page"]) document.addEventListener(type, apply);
  apply();
})();
