/** Parses the fields of a form in the same way as the node does when it is submitted. */
@NullMarked
package hotline.api.input;

import org.jspecify.annotations.NullMarked;
