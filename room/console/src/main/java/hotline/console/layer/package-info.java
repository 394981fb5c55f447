/** The console page that lists, creates and revokes map layers. */
@NullMarked
package hotline.console.layer;

import org.jspecify.annotations.NullMarked;
