/**
 * Obtains officers' signatures from their browsers, and stores their requests to enrol keys.
 *
 * <p>A STOP must never wait more than a moment for a signature, or be lost for lack of one. A
 * signature must never be accepted for content other than what was signed, and an unresponsive
 * browser must never hold a thread indefinitely.
 *
 * <p><b>An officer's invalid signature never blocks an alarm.</b> The node has also signed the
 * alarm, and someone who had stolen the node's key could simply omit the officer's signature. The
 * alarm is therefore treated as signed by the node alone. A routine statement with an invalid
 * officer's signature is recorded and refused. If it were excluded from the record instead,
 * revoking an officer's key while a statement was waiting would break the node's chain.
 *
 * <p><b>No statement depends on a browser's response.</b> An officer's key is stored in the browser
 * and cannot be exported. Before the node submits a statement, it asks the browser to sign exactly
 * those bytes, and proceeds with only its own signature if the browser does not respond in time.
 * Preparing a draft in one request and sending it in another would not work: half of the forms
 * produce different content when they are evaluated a second time, and a STOP could be left unsent.
 */
@NullMarked
package hotline.node.officer;

import org.jspecify.annotations.NullMarked;
