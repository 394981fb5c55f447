// The texts whose keys begin with "script.", in the language of the page: hotlineText(key, values…).
(() => {
  "use strict";
  const texts = JSON.parse(document.currentScript.dataset.texts);
  // On a right-to-left page, Latin words and numbers keep their direction, as in TextDirection.java.
  const word = String.raw`[+−-]?\w(?:[\w.:,/°'–+-]*[\w°'])?`;
  const latin = new RegExp(`${word}(?: ${word})*`, "g");
  const isolated = (text) => (document.dir === "rtl" ? text.replace(latin, "\u2066$&\u2069") : text);
  window.hotlineText = (key, ...values) => {
    if (!(key in texts)) console.error(`The text ${key} is missing.`);
    return isolated((texts[key] ?? key).replace(/\{(\d)\}/g, (_, index) => values[index]));
  };
  window.hotlineText.isolated = isolated;
})();
