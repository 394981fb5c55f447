// Connects a framed duty room to the guide page. Only the demo and the drills serve this script.
(() => {
  "use strict";
  // The console runs a page's scripts again after each navigation.
  if (window.parent === window || !window.hotline?.open || hotline.isGuided) return;
  hotline.isGuided = true;
  hotline.answersMuted = true; // Both rooms share one microphone and loudspeaker, which would howl.
  const guide = document.currentScript.dataset.guide;
  const report = (message) => window.parent.postMessage(message, guide);

  // Until the story starts, the guide page's Start button replaces the item "The sound is off".
  const beforeStart = new CSSStyleSheet();
  beforeStart.replaceSync("#sound-off { display: none !important; }");
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, beforeStart];
  const SOUND_START_MS = 1000;

  let opening = 0; // The number of pages that are being opened for the guide page.
  async function open(path) {
    const target = new URL(path, location.href);
    if (target.origin !== location.origin) return;
    const isWatchPage = (address) => address.pathname === "/" && !address.searchParams.has("at");
    if (isWatchPage(target) && isWatchPage(new URL(location.href)) && hotline.selection) {
      hotline.selection.set(target.searchParams.get("select"));
    } else {
      opening += 1;
      try {
        await hotline.open(target.pathname + target.search + target.hash);
      } finally {
        opening -= 1;
      }
    }
    // An earlier selection may have moved the map.
    if (isWatchPage(target) && !target.searchParams.has("select")) document.getElementById("chart")?.forDrawing?.resetView();
  }

  // Submits each item's Acknowledge form. Some acknowledgements exist only in the console, so the
  // story cannot make them through the API.
  async function acknowledgeAll() {
    const page = hotline.parse(await (await fetch("/todo")).text());
    const submitted = new Set();
    for (const form of page.querySelectorAll("form.accept")) {
      const action = form.getAttribute("action");
      const body = new URLSearchParams(new FormData(form, form.querySelector("button")));
      if (submitted.has(`${action} ${body}`)) continue;
      submitted.add(`${action} ${body}`);
      await fetch(action, { method: "POST", body, redirect: "manual" });
    }
  }

  const press = (type, key) => document.body.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true, cancelable: true }));
  const handlers = {
    started({ started }) { setTimeout(() => { beforeStart.disabled = started; }, SOUND_START_MS); },
    step({ path, acknowledges }) {
      if (acknowledges) acknowledgeAll().catch(() => {});
      if (path) open(path);
    },
    wake() { press("keydown", "Unidentified"); }, // The console starts its sound at any key.
    key({ key }) { press("keydown", key); press("keyup", key); },
  };
  addEventListener("message", ({ source, origin, data }) => {
    if (source === window.parent && origin === guide) handlers[data.type]?.(data);
  });

  addEventListener("focus", () => report(opening > 0 ? "took-focus" : "focused"));
  for (const type of ["pointerdown", "keydown"]) {
    addEventListener(type, (event) => {
      if (!event.isTrusted) return;
      report("focused");
      report("used");
    }, true);
  }
  report("ready");
})();
