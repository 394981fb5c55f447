/**
 * The data of the air picture, and the maps of a flight, a message or another place.
 *
 * <p>The interactive map uses OpenLayers for the view, the backdrop and the terms. MapLibre needs
 * WebGL, which old and virtual machines lack. Key presses are delayed while the map is being drawn,
 * so flights and aircraft are painted directly on canvases of their own: an OpenLayers feature for
 * each of several thousand tracks would take too long. The module {@code map-base.js} is the base
 * of every map, and {@code air-picture.js} describes how the watch page builds on it.
 */
@NullMarked
package hotline.console.map;

import org.jspecify.annotations.NullMarked;
