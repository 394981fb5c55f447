/** The administration pages: the state of the node, its accounts and its API tokens. */
@NullMarked
package hotline.console.admin;

import org.jspecify.annotations.NullMarked;
