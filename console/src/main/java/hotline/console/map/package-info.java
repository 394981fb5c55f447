/**
 * The map: its data, and a plain drawing for a page without scripts.
 *
 * <p>It is OpenLayers on a canvas. MapLibre needs WebGL, which old and virtual machines lack;
 * Leaflet draws so many shapes more slowly. A key waits while the map is drawn, so a crowd of
 * aircraft is one shape of dots, and flights are drawn anew only when they change.
 */
@NullMarked
package hotline.console.map;

import org.jspecify.annotations.NullMarked;
