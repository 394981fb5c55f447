/**
 * Crash-safe files: a narrow interface to the disk, its implementation, and an atomic writer.
 *
 * <p>Files are written whole and never modified in place. A name must never refer to an incomplete
 * file, and nothing may be acknowledged until both the contents <em>and</em> the directory entries
 * are durable.
 */
@NullMarked
package hotline.record.disk;

import org.jspecify.annotations.NullMarked;
