// Keeps the side view in step with the selection, and searches for the moves of a selected conflict.
// The server renders the view; live updates of the page refresh it like any other region.
(() => {
  "use strict";
  const SEARCH_DELAY_MS = 300; // Passing over a conflict must not send enquiries.
  const view = document.getElementById("side-view");
  if (!view) return;
  const { page } = hotline;
  const selection = () => hotline.selection.get() ?? "";
  const isCurrent = () => (view.dataset.shows ?? "") === selection();
  let searched = null;
  let searchTimer;

  async function load() {
    const key = selection();
    if (!/^(conflict|alert):/.test(key)) {
      view.hidden = true;
      view.dataset.shows = key;
      view.replaceChildren();
      return;
    }
    // The buttons of the previous selection must not be pressed for the new one.
    view.inert = !isCurrent();
    const query = new URLSearchParams(location.search);
    query.set("select", key);
    const answer = await fetch(`/side-view?${query}`, { cache: "no-store" }).catch(() => null);
    const next = answer?.ok && hotline.parse(await answer.text()).getElementById("side-view");
    if (page.aborted || key !== selection()) return;
    view.hidden = !next || next.hidden;
    if (!next) return;
    view.inert = false;
    view.dataset.shows = key;
    view.replaceChildren(...next.childNodes);
    scheduleSearch();
  }

  // Searches once for each selection and version of the flight; the button repeats the search.
  function scheduleSearch() {
    const row = view.querySelector("[data-search]");
    const form = row?.querySelector("form");
    if (!form || row.dataset.search === searched) return;
    searched = row.dataset.search;
    searchTimer = setTimeout(async () => {
      row.ariaBusy = "true";
      const body = new URLSearchParams(new FormData(form));
      await fetch(form.getAttribute("action"), { method: "POST", body, redirect: "manual" }).catch(() => {});
      hotline.refreshSoon(); // A search changes nothing on the line, so no event announces its result.
    }, SEARCH_DELAY_MS);
  }

  hotline.on("hotline:selected", ({ detail }) => {
    clearTimeout(searchTimer);
    searched = null;
    // A phone shows the list or the map, so a link in the list also opens the map.
    const mapTab = document.querySelector(".tab-bar [data-view=map]");
    if (detail.origin?.matches("#todo a") && !view.parentElement.checkVisibility()) mapTab?.click();
    load();
  });
  // An update that was requested before the selection changed shows the previous selection.
  hotline.on("hotline:shown", () => (isCurrent() ? scheduleSearch() : load()));
  scheduleSearch();
})();
