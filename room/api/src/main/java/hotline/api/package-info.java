/**
 * The API of a node, shared by its server, the console and the command line. Requests change the
 * line and queries read it; {@link hotline.api.query.LineApi} is the entry point. This module
 * contains no rules, HTTP, HTML or disk access. It has its own enums, so that a rename elsewhere
 * cannot change the released JSON.
 */
@NullMarked
package hotline.api;

import org.jspecify.annotations.NullMarked;
