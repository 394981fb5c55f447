// Replaces an ambiguous name in a field by the place that the officer chooses below the field.
(() => {
  "use strict";
  // The name must be a whole point of the text, so that "London" is not found in "New London".
  const ROUTE_WORDS = "TO|DCT|VIA|ДО|ЧЕРЕЗ|إلى|عبر";
  const BEFORE = `(?<=(?:^|→|->|(?:^|\\s)(?:${ROUTE_WORDS}|FROM|OF|A?ROUND|AT|ON|ОТ|ВОКРУГ|من|حول)\\s)\\s*)`;
  const AFTER = `(?=[^\\p{L}\\p{N},\\n]*(?:$|→|->|\\s(?:${ROUTE_WORDS})\\s))`;
  const ANY_I = "[Iı]"; // The node reports the name in upper case, which loses the Turkish dotless i.

  hotline.on("click", ({ target }) => {
    const button = target.closest?.("button[data-place]");
    if (!button) return;
    const field = button.form.elements[button.closest("[data-note]").dataset.note];
    const words = button.dataset.typed.match(/[\p{L}\p{M}\p{N}]+/gu)
      .map((word) => word.replaceAll("I", ANY_I).replaceAll("SS", "(?:SS|ß)"));
    const name = new RegExp(BEFORE + words.join("[^\\p{L}\\p{N}\\n]+") + AFTER, "imu");
    field.value = field.value.replace(name, () => button.dataset.place);
    field.focus();
    field.dispatchEvent(new Event("input", { bubbles: true }));
  });
})();
