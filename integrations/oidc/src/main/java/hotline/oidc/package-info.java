/**
 * An OpenID Connect client for the authorization code flow with PKCE. {@link
 * hotline.oidc.OidcClient} is the entry point, and {@link hotline.oidc.SignInAttempts} binds each
 * sign-in to its browser.
 *
 * <p>This module establishes who a user is, and which role the provider grants. It knows nothing of
 * a node's accounts and sessions. The provider's tokens, and the types of the underlying library,
 * are not exposed to other modules.
 */
@NullMarked
package hotline.oidc;

import org.jspecify.annotations.NullMarked;
