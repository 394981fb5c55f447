/**
 * Authenticates callers by session, API token or ticket.
 *
 * <p><b>Signing in again replaces the secret, not the page.</b> Every sign-in issues a new cookie,
 * so that a copied one stops working. The form is shown inside the usual frame, and the identity
 * provider in a separate window, because leaving the document would silence the alarms and end a
 * call. The call's WebSocket follows the browser from one session to the next, and closes when that
 * browser signs out or the account that joined loses its access.
 */
@NullMarked
package hotline.node.web.auth;

import org.jspecify.annotations.NullMarked;
