/**
 * Mutual TLS between nodes. Each party is its own certificate authority, and a peer's certificate
 * must be issued by the authority in the party file that was exchanged in person. Nothing else is
 * trusted, and private keys stay in {@code DATA/tls}. Bouncy Castle creates the certificates and
 * the JDK verifies them; this project implements neither.
 *
 * <p><b>Each party is its own TLS authority.</b> Signatures prove who made a statement. TLS
 * prevents eavesdropping, and prevents unauthenticated clients from overloading a node. There is no
 * common root certificate, and nodes do not check each other's host names, because that would
 * require trusting the operator of the name service as well.
 */
@NullMarked
package hotline.node.tls;

import org.jspecify.annotations.NullMarked;
