/**
 * Publishes the current flights, conflicts and zones as KML and GeoJSON, for maps that poll a URL.
 *
 * <p>Such a map viewer cannot send an authorization header, so it authenticates with a secret in
 * the URL. Each layer has its own secret, which grants nothing but reading that layer. The node
 * stores only the secret's hash, and never logs the secret.
 */
@NullMarked
package hotline.connectors.layer;

import org.jspecify.annotations.NullMarked;
