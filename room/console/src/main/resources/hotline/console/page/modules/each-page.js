// A module is evaluated once for each document, but navigate.js shows many pages in one document.

/**
 * Calls a function now, and again after each navigation. It is also called on pages that did not
 * ask for the module, so it must first look for its elements.
 *
 * @param {() => void} start
 */
export function onEachPage(start) {
  document.addEventListener("hotline:page", start);
  start();
}
