/** The form that sends or changes a keep-out, and the presentation of those in effect. */
@NullMarked
package hotline.console.keepout;

import org.jspecify.annotations.NullMarked;
