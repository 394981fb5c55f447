// Connects a framed duty room to the guide page. Only the demo and the drills serve this script.
(() => {
  "use strict";
  // The console runs a page's scripts again after each navigation.
  if (window.parent === window || !window.hotline?.open || hotline.isGuided) return;
  hotline.isGuided = true;
  hotline.answersMuted = true; // Both rooms share one microphone and loudspeaker, which would howl.
  const guide = document.currentScript.dataset.guide;
  const report = (type, more) => window.parent.postMessage({ type, ...more }, guide);
  const pointing = import(new URL("pointer.js", document.currentScript.src));
  const point = (pointer, typed = {}) => pointing.then(({ follow }) => follow(pointer, typed, (box) => report("pointed", { box })));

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
    // If another page is still loading, open the watch page again, so that the earlier request is superseded.
    if (opening === 0 && isWatchPage(target) && isWatchPage(new URL(location.href)) && hotline.selection) {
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

  // Acknowledges what earlier steps have left in the list, as the room's officer would.
  // The buttons of alarm messages have no value; these are left to the story or the visitor.
  async function tidy(pointer) {
    const page = hotline.parse(await (await fetch("/todo")).text());
    const action = "/act/todo/accept";
    const skipped = new Set([...(pointer ? page.querySelectorAll(pointer.selector) : [])].map((each) => each.dataset.key));
    for (const button of page.querySelectorAll(`form[action="${action}"] button[value]`)) {
      if (skipped.has(button.value)) continue;
      skipped.add(button.value);
      await fetch(action, { method: "POST", body: new URLSearchParams(new FormData(button.form, button)), redirect: "manual" });
    }
  }

  const press = (type, key) => document.body.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true, cancelable: true }));
  const handlers = {
    started({ started }) { setTimeout(() => { beforeStart.disabled = started; }, SOUND_START_MS); },
    step({ path, pointer, typed, tidies }) {
      if (tidies) tidy(pointer).catch(() => {});
      if (path) open(path);
      point(pointer, typed);
    },
    wake() { press("keydown", "Unidentified"); }, // The console starts its sound at any key.
    key({ key }) { point(null); press("keydown", key); press("keyup", key); },
  };
  addEventListener("message", ({ source, origin, data }) => {
    if (source === window.parent && origin === guide) handlers[data.type]?.(data);
  });

  addEventListener("focus", () => report("focused", { isOpening: opening > 0 }));
  for (const type of ["pointerdown", "keydown", "wheel"]) {
    addEventListener(type, (event) => {
      if (!event.isTrusted) return;
      point(null);
      report("used");
    }, { capture: true, passive: true });
  }

  // The guide page hides a room until its map has replaced the drawing for browsers without scripts.
  const MAP_TIMEOUT_MS = 10000;
  const waiting = setInterval(() => {
    if (document.querySelector("#map-still")?.checkVisibility() && performance.now() < MAP_TIMEOUT_MS) return;
    clearInterval(waiting);
    report("ready");
  }, 50);
})();
