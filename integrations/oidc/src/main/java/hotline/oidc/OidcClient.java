package hotline.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.claims.ACR;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import hotline.oidc.SignInAttempts.Attempt;
import hotline.oidc.SsoException.Reason;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates users at one OpenID Connect provider.
 *
 * <p>The provider's metadata and keys are fetched for each sign-in. Sign-ins are rare and need the
 * provider anyway. Because nothing is cached, a key rotation at the provider takes effect
 * immediately. This class is thread-safe.
 */
public final class OidcClient implements AutoCloseable {
  /** The path of the redirect URI that is registered at the provider. */
  public static final String CALLBACK_PATH = "/sign-in/callback";

  private final SsoConfig config;
  private final ClientID clientId;
  private final Secret secret;
  private final URI redirectUri;
  private final ProviderHttp http;
  private final IdTokenCheck idTokenCheck;

  /** The provider's sign-out endpoint according to its latest metadata, if it has one. */
  private volatile @Nullable URI signOutEndpoint;

  /** The user whom the provider has authenticated, and the serialised ID token that says so. */
  public record Authentication(ProviderUser user, String idToken) {}

  /**
   * Creates a client, without contacting the provider.
   *
   * @param trust the context from {@link ProviderTrust}, or null to trust the public authorities
   * @param timeout the longest wait for each response of the provider
   */
  public OidcClient(
      SsoConfig config,
      String secret,
      @Nullable SSLContext trust,
      Duration timeout,
      InstantSource clock) {
    this.config = config;
    this.clientId = new ClientID(config.clientId());
    this.secret = new Secret(secret);
    this.redirectUri = URI.create(config.publicUrl() + CALLBACK_PATH);
    this.http = new ProviderHttp(trust, config.proxy(), timeout);
    this.idTokenCheck = new IdTokenCheck(config, clock);
  }

  public SsoConfig config() {
    return config;
  }

  /** Throws an exception unless the provider answers with usable metadata. */
  public void checkProvider() throws SsoException {
    var _ = fetchMetadata();
  }

  /** Fetches and checks the provider's metadata. */
  private OIDCProviderMetadata fetchMetadata() throws SsoException {
    String issuer = config.issuer().toString();
    URI url = URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
    OIDCProviderMetadata metadata;
    try {
      metadata = OIDCProviderMetadata.parse(http.get(url));
    } catch (ParseException | RuntimeException e) {
      throw new SsoException(Reason.UNAVAILABLE, url + " is invalid: " + e.getMessage(), e);
    }
    if (!metadata.getIssuer().getValue().equals(issuer)) {
      throw new SsoException(
          Reason.UNAVAILABLE,
          "sso: issuer: the provider calls itself "
              + metadata.getIssuer()
              + "; the two must match");
    }
    if (!isUsable(metadata.getAuthorizationEndpointURI())
        || !isUsable(metadata.getTokenEndpointURI())
        || !isUsable(metadata.getJWKSetURI())) {
      throw new SsoException(Reason.UNAVAILABLE, url + " lacks an https URL for an endpoint");
    }
    URI signOut = metadata.getEndSessionEndpointURI();
    signOutEndpoint = isUsable(signOut) ? signOut : null;
    return metadata;
  }

  /**
   * Returns whether an endpoint from the provider's metadata is safe to use. HTTP is allowed only
   * if the issuer itself is local and uses HTTP, so that a remote provider cannot direct the node
   * to an unencrypted port on the node's machine.
   */
  private boolean isUsable(@Nullable URI endpoint) {
    return endpoint != null
        && SsoConfig.isProtected(endpoint)
        && endpoint.getRawFragment() == null
        && (endpoint.getScheme().equals("https") || config.issuer().getScheme().equals("http"));
  }

  /** Fetches the provider's metadata, and returns the URL at which the user authenticates. */
  public URI fetchAuthorizationUrl(Attempt attempt) throws SsoException {
    OIDCProviderMetadata metadata = fetchMetadata();
    AuthenticationRequest.Builder request =
        new AuthenticationRequest.Builder(
                ResponseType.CODE, Scope.parse(config.scopes()), clientId, redirectUri)
            .endpointURI(metadata.getAuthorizationEndpointURI())
            .state(new State(attempt.state()))
            .nonce(new Nonce(attempt.nonce()))
            .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256);
    if (config.reauthenticate()) {
      // Sending max_age obliges the provider to include the auth_time claim in the ID token. It
      // covers the whole attempt, because a second factor can take minutes.
      request
          .prompt(new Prompt(Prompt.Type.LOGIN))
          .maxAge((int) SignInAttempts.LIFETIME.toSeconds());
    }
    if (config.acr() != null) {
      request.acrValues(List.of(new ACR(config.acr())));
    }
    return request.build().toURI();
  }

  /**
   * Exchanges an authorization code for an ID token, verifies the token, and returns its user.
   *
   * @param statedIssuer the {@code iss} parameter of the response (RFC 9207), or an empty string
   */
  public Authentication redeem(Attempt attempt, String code, String statedIssuer)
      throws SsoException {
    OIDCProviderMetadata metadata = fetchMetadata();
    if ((metadata.supportsAuthorizationResponseIssuerParam() || !statedIssuer.isEmpty())
        && !statedIssuer.equals(config.issuer().toString())) {
      throw new SsoException(Reason.INVALID, "the response does not name the configured issuer");
    }
    OIDCTokens tokens = requestTokens(metadata, attempt, code);
    Map<String, Object> claims = new HashMap<>();
    try {
      JWKSet keys = JWKSet.parse(http.get(metadata.getJWKSetURI()));
      claims.putAll(idTokenCheck.verify(tokens.getIDToken(), keys, attempt));
    } catch (java.text.ParseException | RuntimeException e) {
      throw new SsoException(Reason.INVALID, "unusable keys or ID token: " + e.getMessage(), e);
    }
    addMissingClaims(claims, metadata.getUserInfoEndpointURI(), tokens);
    if (ProviderUser.areRolesOmitted(claims, config)) {
      throw new SsoException(
          Reason.ROLES_OMITTED,
          "the provider omitted the claim "
              + config.rolesClaim()
              + ", because the user has too many groups; send application roles, or only the"
              + " groups that are assigned to the application; see sso: roles-claim");
    }
    return new Authentication(ProviderUser.fromClaims(claims, config), tokens.getIDTokenString());
  }

  /**
   * Adds the claims from the UserInfo endpoint, if the ID token lacks the name or the roles. A
   * failure is thrown only if it leaves the roles unknown, so that it never counts as “no role”.
   */
  private void addMissingClaims(
      Map<String, Object> claims, @Nullable URI endpoint, OIDCTokens tokens) throws SsoException {
    boolean hasRoles = ProviderUser.findClaim(claims, config.rolesClaim()) != null;
    boolean hasName = ProviderUser.findClaim(claims, config.nameClaim()) != null;
    if (endpoint == null || (hasRoles && hasName)) {
      return;
    }
    try {
      fetchUserInfo(endpoint, tokens, Objects.toString(claims.get("sub")))
          .forEach(claims::putIfAbsent);
    } catch (SsoException e) {
      if (!hasRoles && !ProviderUser.areRolesOmitted(claims, config)) {
        throw e;
      }
    }
  }

  private Map<String, Object> fetchUserInfo(URI endpoint, OIDCTokens tokens, String subject)
      throws SsoException {
    if (!isUsable(endpoint)) {
      throw new SsoException(Reason.UNAVAILABLE, "the UserInfo endpoint lacks an https URL");
    }
    Map<String, Object> claims;
    try {
      claims = JSONObjectUtils.parse(http.get(endpoint, tokens.getAccessToken().getValue()));
    } catch (java.text.ParseException | RuntimeException e) {
      throw new SsoException(Reason.INVALID, "the UserInfo response is not a JSON object", e);
    }
    if (claims == null || !subject.equals(claims.get("sub"))) {
      throw new SsoException(Reason.INVALID, "the UserInfo response is about another user (sub)");
    }
    return claims;
  }

  private OIDCTokens requestTokens(OIDCProviderMetadata metadata, Attempt attempt, String code)
      throws SsoException {
    var grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), redirectUri, new CodeVerifier(attempt.verifier()));
    TokenRequest request =
        new TokenRequest.Builder(
                metadata.getTokenEndpointURI(), clientAuthentication(metadata), grant)
            .build();
    TokenResponse response;
    try {
      response = OIDCTokenResponseParser.parse(http.post(request.toHTTPRequest()));
    } catch (ParseException | RuntimeException e) {
      // The library's message is omitted, because it could quote a token.
      throw new SsoException(Reason.INVALID, "the token response is malformed", e);
    }
    if (!(response instanceof OIDCTokenResponse success)) {
      ErrorObject error = response.toErrorResponse().getErrorObject();
      throw new SsoException(
          Reason.INVALID,
          "the provider refused the code ("
              + error.getCode()
              + (error.getDescription() == null ? "" : ": " + error.getDescription())
              + "); if this persists, check sso: client-id and client-secret-file");
    }
    if (success.getOIDCTokens().getIDToken() == null) {
      throw new SsoException(Reason.INVALID, "the token response contains no ID token");
    }
    return success.getOIDCTokens();
  }

  private ClientAuthentication clientAuthentication(OIDCProviderMetadata metadata) {
    List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
    return methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
        ? new ClientSecretBasic(clientId, secret)
        : new ClientSecretPost(clientId, secret);
  }

  /**
   * Returns the URL of the provider's sign-out page, if known. The provider is not contacted.
   *
   * @param idToken the ID token of the user's sign-in, or null if it is no longer known
   */
  public Optional<String> signOutUrl(@Nullable String idToken) {
    return Optional.ofNullable(signOutEndpoint)
        .map(endpoint ->
            endpoint.toASCIIString()
                + (endpoint.getRawQuery() == null ? "?" : "&")
                + "client_id="
                + URLEncoder.encode(config.clientId(), StandardCharsets.UTF_8)
                + (idToken == null
                    ? ""
                    : "&id_token_hint=" + URLEncoder.encode(idToken, StandardCharsets.UTF_8))
                + "&post_logout_redirect_uri="
                + URLEncoder.encode(config.publicUrl() + "/sign-in", StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    http.close();
  }
}
