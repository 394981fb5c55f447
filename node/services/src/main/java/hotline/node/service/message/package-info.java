/** Sends, displays and answers messages, and manages the watch at each post. */
@NullMarked
package hotline.node.service.message;

import org.jspecify.annotations.NullMarked;
