/**
 * Parsers of airspace files: GeoJSON, KML, NOTAM and OpenAir, and of ICAO flight plans and GPX
 * files. All input is untrusted, so its size and complexity are bounded. The parsers only describe
 * what a file contains; they declare nothing.
 */
@NullMarked
package hotline.formats;

import org.jspecify.annotations.NullMarked;
