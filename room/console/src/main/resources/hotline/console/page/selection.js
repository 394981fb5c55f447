// The selection that the list, the map, the time bar and the side view of the watch page share.
//
// A selectable element has data-select="KEY". At most one key is selected. It is mirrored in the
// address as /?select=KEY, so it survives a reload and the server sees it in every live update.
// On any other page nothing is selected, and a selectable link or button leads to the watch page.
(() => {
  "use strict";
  const VALID_KEY = /^(flight|conflict|alert|message|track):[\w.:~-]{1,200}$/;
  const CONTROLS = "a[href], button, input, select, textarea, label, summary";
  const frame = document.querySelector(".frame");
  if (!frame) return;
  const onWatchPage = frame.matches(".home");
  const validated = (key) => (onWatchPage && VALID_KEY.test(key ?? "") ? key : null);
  let selected = validated(new URLSearchParams(location.search).get("select"));

  // A live update restores the server's attributes, so this also runs after each of them.
  function mark() {
    if (selected) frame.dataset.selection = selected;
    else delete frame.dataset.selection;
    for (const element of document.querySelectorAll("[data-select][data-selected]")) {
      if (element.dataset.select === selected) continue;
      element.removeAttribute("data-selected");
      element.removeAttribute("aria-current");
    }
    if (!selected) return;
    for (const element of document.querySelectorAll(`[data-select="${selected}"]`)) {
      element.toggleAttribute("data-selected", true);
      if (element.matches("a, button, [tabindex]")) element.setAttribute("aria-current", "true");
    }
  }

  function updateAddress() {
    const address = new URL(location.href);
    if (selected) address.searchParams.set("select", selected);
    else address.searchParams.delete("select");
    if (hotline.replaceAddress) hotline.replaceAddress(address.href);
    else history.replaceState(null, "", address);
  }

  // An unacknowledged alarm must stay in view, so the list is not scrolled while it has one.
  function revealInList() {
    if (document.querySelector("#todo [data-state=unaccepted]")) return;
    document.querySelector("#todo [data-selected]")?.scrollIntoView({ block: "nearest" });
  }

  // `origin` is the element that was activated, if any.
  function set(key, origin = null) {
    const next = validated(key);
    if (next === selected) return;
    selected = next;
    mark();
    updateAddress();
    if (!origin?.closest("#todo")) revealInList();
    document.dispatchEvent(new CustomEvent("hotline:selected", { detail: { key: selected, origin } }));
  }

  // A control inside a selectable element has its own job, unless it is selectable itself.
  function activate(event) {
    const element = event.target.closest?.(`[data-select], ${CONTROLS}`);
    const key = element?.dataset.select;
    if (key === undefined || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (onWatchPage) {
      event.preventDefault();
      set(key, element);
    } else if (element.matches("button")) {
      event.preventDefault();
      hotline.open(`/?select=${encodeURIComponent(key)}`);
    }
  }

  hotline.on("click", activate);
  hotline.on("keydown", (event) => {
    if (event.key === "Escape") {
      if (!event.defaultPrevented && !event.target.matches?.("input, select, textarea")) set(null);
    } else if (event.key === "Enter" || event.key === " ") {
      if (event.target.matches?.("[data-select]:not(a[href], button)")) activate(event);
    }
  });
  hotline.on("hotline:shown", mark);
  hotline.selection = { get: () => selected, set, mark };
  mark();
})();
