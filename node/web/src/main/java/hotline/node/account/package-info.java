/**
 * Manages a node's user accounts (names, passwords, one-time codes and roles) and its named API
 * tokens, authenticates users, and writes the audit log.
 *
 * <p>A password, code or token must never be stored or logged in plain text. An unknown name must
 * not be rejected faster than a wrong password. A one-time code must not be accepted twice, and an
 * unreadable accounts file must not let anyone in.
 */
@NullMarked
package hotline.node.account;

import org.jspecify.annotations.NullMarked;
