package hotline.oidc;

import hotline.api.auth.Role;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of single sign-on by OpenID Connect; see docs/operations/sso.md.
 *
 * @param issuer the provider's identifier, which its metadata and its tokens must repeat exactly
 * @param caFile the authorities to trust for the provider, or null for those of the Java runtime
 * @param proxy the HTTP proxy through which the provider is reached, or null for none
 * @param publicUrl the origin at which users reach this node's pages
 * @param shareMailAddresses whether a name that contains “@” is used in full
 * @param roles the role that each value of the roles claim grants
 * @param reauthenticate whether the provider must check the user's credentials at every sign-in
 * @param signInLifetime the time after which a user must sign in at the provider again
 * @param acr the authentication level that the ID token must state, or null if any is accepted
 */
public record SsoConfig(
    URI issuer,
    String clientId,
    Path clientSecretFile,
    @Nullable Path caFile,
    @Nullable URI proxy,
    URI publicUrl,
    List<String> scopes,
    String nameClaim,
    boolean shareMailAddresses,
    String rolesClaim,
    Map<String, Role> roles,
    boolean reauthenticate,
    Duration signInLifetime,
    @Nullable String acr) {
  /** Matches the loopback hosts that can be recognised without asking a name server. */
  private static final Pattern LOOPBACK_HOST_PATTERN =
      Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

  public SsoConfig {
    scopes = List.copyOf(scopes);
    roles = Map.copyOf(roles);
  }

  /** Returns whether secrets may be sent to the URL, because it uses TLS or is on this machine. */
  public static boolean isProtected(URI url) {
    return url.getHost() != null
        && url.getPort() <= 65_535
        && ("https".equals(url.getScheme())
            || ("http".equals(url.getScheme())
                && LOOPBACK_HOST_PATTERN.matcher(url.getHost()).matches()));
  }
}
