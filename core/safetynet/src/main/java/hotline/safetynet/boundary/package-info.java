/** Watches the agreed lines, and keeps the crossings that have been seen. */
@NullMarked
package hotline.safetynet.boundary;

import org.jspecify.annotations.NullMarked;
