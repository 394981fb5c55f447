/** The main screen, and taking or handing over the watch. */
@NullMarked
package hotline.console.watch;

import org.jspecify.annotations.NullMarked;
