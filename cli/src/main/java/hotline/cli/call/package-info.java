/** The commands for voice calls and their recordings. */
@NullMarked
package hotline.cli.call;

import org.jspecify.annotations.NullMarked;
