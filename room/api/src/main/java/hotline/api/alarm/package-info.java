/**
 * The kinds of warning, and the properties that they share with the items of the to-do list. Each
 * kind states its properties once, for the pages, the pagers, the health checks and the command
 * line.
 */
@NullMarked
package hotline.api.alarm;

import org.jspecify.annotations.NullMarked;
