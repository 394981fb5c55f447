/**
 * The geographic data that is shipped with the program, and the reader of a party's own base map.
 * {@link hotline.atlas.BackdropTiles} serves the map's backdrop, and {@link
 * hotline.atlas.WorldGazetteer} finds towns and airports. Each data file is loaded when it is first
 * needed, and nothing is fetched from the network. The script {@code room/atlas/data/build}
 * generates the files, and {@code NOTICE.txt} beside them credits their sources.
 *
 * <p>Lakes that Natural Earth omits at its scale are traced in the 1 km land-sea mask of the
 * European Centre for Medium-Range Weather Forecasts (ECMWF).
 */
@NullMarked
package hotline.atlas;

import org.jspecify.annotations.NullMarked;
