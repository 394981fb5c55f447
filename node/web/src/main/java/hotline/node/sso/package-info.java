/**
 * Connects the OpenID Connect client ({@link hotline.oidc}) to the node's accounts and warnings.
 * {@link hotline.node.sso.SingleSignOn} is the entry point; docs/operations/sso.md describes the
 * behaviour.
 *
 * <p>The provider is consulted only while a user signs in. The result is an ordinary account and an
 * ordinary session, so no later request, and in particular no STOP, depends on the provider. The
 * provider's tokens are never stored, logged or sent to the browser.
 *
 * <p>Refreshing tokens would notice a removed user sooner, but would make every open page depend on
 * the provider. An organisation can shorten {@code sign-in-lifetime} instead.
 */
@NullMarked
package hotline.node.sso;

import org.jspecify.annotations.NullMarked;
