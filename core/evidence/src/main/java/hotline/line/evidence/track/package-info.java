/**
 * Reads the track of one aircraft from an evidence file, which is a table or a GPX document. The
 * page of an incident, the preview before sealing and the bundle all use {@link
 * hotline.line.evidence.track.TrackReader}, so they show the same positions.
 *
 * <p>A verifier regenerates the tracks of a bundle. The positions that a file yields, and whether
 * it yields any, are therefore part of the bundle's format, and changing them requires a new
 * version. The wording of a reason is not part of it. {@link
 * hotline.line.evidence.track.Version4Reader} repeats versions 3 and 4. {@code Version4ReaderTest}
 * fails if any class that it uses changes, in which case the reader needs its own copy of that
 * class.
 */
@NullMarked
package hotline.line.evidence.track;

import org.jspecify.annotations.NullMarked;
