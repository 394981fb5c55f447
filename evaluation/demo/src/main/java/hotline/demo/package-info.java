/**
 * The demo, which starts real nodes in child processes and takes them through a scripted day with
 * recorded traffic. Its officers act only through the public API, as people and programs do.
 *
 * <p><b>Every caption of the demo points at an element.</b> A caption that only describes the story
 * can drift away from the pages. Each one therefore names an element and some words that it
 * contains, which a browser test checks. The demo's officers act through the API, so the story runs
 * the same way without a browser; the guide page only draws each press on the button that would
 * send the same request. Slow work, such as the search for a move, runs while the visitor reads the
 * previous caption. Each part needs only the signed terms and the routine traffic, so that a failed
 * part does not take the later ones with it.
 */
@NullMarked
package hotline.demo;

import org.jspecify.annotations.NullMarked;
