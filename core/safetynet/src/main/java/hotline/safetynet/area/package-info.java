/** Checks aircraft against declared airspace, keep-outs and declared paths. */
@NullMarked
package hotline.safetynet.area;

import org.jspecify.annotations.NullMarked;
