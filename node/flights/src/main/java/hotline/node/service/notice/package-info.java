/** Declares, amends and ends notices, and detects and displays their conflicts. */
@NullMarked
package hotline.node.service.notice;

import org.jspecify.annotations.NullMarked;
