/** The parts of the frame that summarise other pages: the alarm banner and the status line. */
@NullMarked
package hotline.console.frame;

import org.jspecify.annotations.NullMarked;
