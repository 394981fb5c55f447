/** The parts that all pages share: HTML, forms, the frame, the alarm strip, phrases. */
@NullMarked
package hotline.console.page;

import org.jspecify.annotations.NullMarked;
