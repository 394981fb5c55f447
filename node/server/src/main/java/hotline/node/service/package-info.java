/**
 * Contains the services that turn users' requests into signed statements, and the verified state of
 * the line into views for display. The rules of the line are implemented in {@code hotline.line},
 * not here.
 */
@NullMarked
package hotline.node.service;

import org.jspecify.annotations.NullMarked;
