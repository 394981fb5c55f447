/**
 * The requests that a user can submit. The server, the OpenAPI document and the HTTP client are
 * derived from their annotations.
 */
@NullMarked
package hotline.api.request;

import org.jspecify.annotations.NullMarked;
