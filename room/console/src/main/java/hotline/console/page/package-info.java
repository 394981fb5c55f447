/**
 * The parts that all pages share: HTML fragments, templates, forms, the frame, formatting and
 * localisation.
 *
 * <p><b>The browser's scripts are not bundled.</b> A bundler would make Node.js a requirement of
 * the build. The node instead serves the modules as they are written, without their comments, and
 * each page lists them so that the browser loads them in parallel. The style sheets and the classic
 * scripts need no bundler, so the node joins those that are loaded together ({@code JoinedFiles}).
 * OpenLayers is loaded only by a page that shows a map.
 *
 * <p><b>A click goes to the control on which the press began.</b> An alarm must appear even while a
 * mouse button is down, so updates wait for a press for only half a second. After that, they can
 * move or replace the button, and the browser would drop the click. The page therefore remembers
 * what the pressed control does, and delivers the click to the control that does the same. If there
 * is none, nothing is clicked. Moving the pointer away still cancels a press.
 */
@NullMarked
package hotline.console.page;

import org.jspecify.annotations.NullMarked;
