/**
 * The parts that all pages share: HTML fragments, templates, forms, the frame, formatting and
 * localisation.
 */
@NullMarked
package hotline.console.page;

import org.jspecify.annotations.NullMarked;
