/**
 * Publishes the current flights, conflicts and zones as KML and GeoJSON, for maps that poll a URL.
 *
 * <p>Such a map cannot send a header, so the URL contains a secret. Each layer has its own secret,
 * which grants nothing but reading that layer. Only its hash is stored, and it is never logged.
 */
@NullMarked
package hotline.connectors.layer;

import org.jspecify.annotations.NullMarked;
