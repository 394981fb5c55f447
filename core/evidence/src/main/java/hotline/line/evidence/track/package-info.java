/**
 * Reads the track of one aircraft from an evidence file, which is a table or a GPX document. The
 * page of an incident, the preview before sealing and the bundle all use {@link
 * hotline.line.evidence.track.TrackReader}, so they show the same positions.
 *
 * <p>A verifier regenerates the tracks of a bundle of version 3 or 4. The positions that a file
 * yields, and whether it yields any, are therefore part of that format, and changing them requires
 * a new version. The wording of a reason is not part of it.
 */
@NullMarked
package hotline.line.evidence.track;

import org.jspecify.annotations.NullMarked;
