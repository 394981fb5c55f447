package hotline.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import hotline.oidc.SignInAttempts.Attempt;
import hotline.oidc.SsoException.Reason;
import java.text.ParseException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;

/**
 * Verifies ID tokens. The library checks the signature, type, issuer, audience, nonce and expiry.
 * This class restricts the algorithms and keys, and adds the checks that OpenID Connect leaves to
 * the client.
 */
final class IdTokenCheck {
  /** The tolerated difference between the clocks of the provider and the node. */
  static final int CLOCK_SKEW_S = 60;

  private static final int RSA_KEY_BITS_MIN = 2_048;

  /**
   * The accepted signature algorithms. All are asymmetric, so that an attacker cannot use a public
   * key as an HMAC secret.
   */
  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(
          JWSAlgorithm.RS256,
          JWSAlgorithm.RS384,
          JWSAlgorithm.RS512,
          JWSAlgorithm.PS256,
          JWSAlgorithm.PS384,
          JWSAlgorithm.PS512,
          JWSAlgorithm.ES256,
          JWSAlgorithm.ES384,
          JWSAlgorithm.ES512);

  private final SsoConfig config;
  private final InstantSource clock;

  IdTokenCheck(SsoConfig config, InstantSource clock) {
    this.config = config;
    this.clock = clock;
  }

  /**
   * Verifies an ID token against the provider's published keys and the sign-in attempt, and returns
   * the token's claims.
   */
  Map<String, Object> verify(JWT token, JWKSet published, Attempt attempt) throws SsoException {
    JWKSet strongKeys =
        new JWKSet(
            published.getKeys().stream()
                .filter(
                    key -> !KeyType.RSA.equals(key.getKeyType()) || key.size() >= RSA_KEY_BITS_MIN)
                .toList());
    IDTokenValidator validator =
        new IDTokenValidator(
            new Issuer(config.issuer()),
            new ClientID(config.clientId()),
            new JWSVerificationKeySelector<SecurityContext>(
                ALGORITHMS, new ImmutableJWKSet<>(strongKeys)),
            null);
    validator.setMaxClockSkew(CLOCK_SKEW_S);
    try {
      var _ = validator.validate(token, new Nonce(attempt.nonce()));
      JWTClaimsSet claims = token.getJWTClaimsSet();
      checkRemainingClaims(claims, attempt);
      return claims.getClaims();
    } catch (BadJOSEException | JOSEException | ParseException e) {
      throw new SsoException(Reason.INVALID, "the ID token is invalid: " + e.getMessage(), e);
    }
  }

  private void checkRemainingClaims(JWTClaimsSet claims, Attempt attempt)
      throws SsoException, ParseException {
    String authorizedParty = claims.getStringClaim("azp");
    require(
        authorizedParty == null
            ? claims.getAudience().size() == 1
            : authorizedParty.equals(config.clientId()),
        "it was issued to another client (azp)");
    Instant latestStart = clock.instant().plusSeconds(CLOCK_SKEW_S);
    require(
        claims.getNotBeforeTime() == null
            || !claims.getNotBeforeTime().toInstant().isAfter(latestStart),
        "it is not valid yet (nbf); compare the clocks");
    require(claims.getSubject().matches("[ -~]{1,255}"), "its subject is malformed (sub)");
    if (config.reauthenticate()) {
      Long authenticatedAtS = claims.getLongClaim("auth_time");
      require(
          authenticatedAtS != null
              && authenticatedAtS >= attempt.startedAt().getEpochSecond() - CLOCK_SKEW_S,
          "the user did not authenticate again (auth_time); see sso: reauthenticate");
    }
    require(
        config.acr() == null || config.acr().equals(claims.getStringClaim("acr")),
        "it lacks the required authentication level; see sso: acr");
  }

  private static void require(boolean condition, String fault) throws SsoException {
    if (!condition) {
      throw new SsoException(Reason.INVALID, "the ID token is invalid: " + fault);
    }
  }
}
