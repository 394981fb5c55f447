/**
 * Reads the areas, heights and times that free text describes, and reports what it cannot
 * interpret.
 */
@NullMarked
package hotline.formats.freetext;

import org.jspecify.annotations.NullMarked;
