package hotline.node.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.api.auth.Role;
import hotline.text.VisibleText;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The account of one user of a node.
 *
 * @param name the sign-in name, which matches {@code [a-z][a-z0-9-]{0,30}}
 * @param officer the name under which other parties see the user, 1 to 40 characters
 * @param password the password hash, or null if no password has been set and the user cannot sign
 *     in yet
 * @param totp the shared secret for one-time codes in base32, or null if no code is required
 * @param disabled whether the user is barred from signing in
 * @param ended when all of the user's sessions were last ended, or null if they never were
 * @param provider the user's identity at the single sign-on provider, or null for a local account
 */
public record Account(
    String name,
    String officer,
    Role role,
    @Nullable PasswordHash password,
    @Nullable String totp,
    boolean disabled,
    @Nullable Instant ended,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ProviderIdentity provider) {
  /** The maximum length of an officer's name, in characters. */
  public static final int OFFICER_NAME_LENGTH_MAX = 40;

  private static final Pattern SIGN_IN_NAME_PATTERN = Pattern.compile("[a-z][a-z0-9-]{0,30}");

  /** Identifies a user of an OpenID Connect provider. A provider never reassigns a subject. */
  public record ProviderIdentity(String issuer, String subject) {
    public ProviderIdentity {
      Objects.requireNonNull(issuer);
      Objects.requireNonNull(subject);
    }
  }

  /**
   * Rejects names that are malformed or contain characters that could mislead a reader, and local
   * credentials for a provider's user, because they would bypass the provider.
   */
  public Account {
    if (!isValidSignInName(name)) {
      throw new IllegalArgumentException(
          "A sign-in name must be 1 to 31 lower-case letters, digits and hyphens, starting with a"
              + " letter.");
    }
    if (VisibleText.isBlank(officer)
        || officer.length() > OFFICER_NAME_LENGTH_MAX
        || officer
            .chars()
            .anyMatch(codePoint -> Character.isISOControl(codePoint) || isBidiControl(codePoint))) {
      throw new IllegalArgumentException(
          "An officer's name must have 1 to 40 characters and must not contain invisible"
              + " characters.");
    }
    if (provider != null && (password != null || totp != null)) {
      throw new IllegalArgumentException(
          name + " uses single sign-on. Change the password or code at the identity provider.");
    }
  }

  /** Creates a local account. */
  public Account(
      String name,
      String officer,
      Role role,
      @Nullable PasswordHash password,
      @Nullable String totp,
      boolean disabled,
      @Nullable Instant ended) {
    this(name, officer, role, password, totp, disabled, ended, null);
  }

  /** Creates an enabled local account that has never been disabled. */
  public Account(
      String name,
      String officer,
      Role role,
      @Nullable PasswordHash password,
      @Nullable String totp) {
    this(name, officer, role, password, totp, false, null);
  }

  /** Returns whether the text is a valid sign-in name. */
  public static boolean isValidSignInName(String text) {
    return SIGN_IN_NAME_PATTERN.matcher(text).matches();
  }

  /** Returns whether the character is a Unicode bidirectional control character. */
  private static boolean isBidiControl(int codePoint) {
    return (codePoint >= 0x202a && codePoint <= 0x202e)
        || (codePoint >= 0x2066 && codePoint <= 0x2069)
        || codePoint == 0x200e
        || codePoint == 0x200f
        || codePoint == 0x061c;
  }

  /** Returns a copy with the given password. */
  public Account withPassword(PasswordHash newPassword) {
    return new Account(name, officer, role, newPassword, totp, disabled, ended, provider);
  }

  /**
   * Returns a copy with the given role.
   *
   * @throws IllegalArgumentException if an identity provider assigns this account's role
   */
  public Account withRole(Role newRole) {
    if (provider != null) {
      throw new IllegalArgumentException(
          name + " uses single sign-on. Change the role at the identity provider.");
    }
    return withProviderRole(newRole);
  }

  /** Returns a copy with the role that the identity provider has assigned. */
  public Account withProviderRole(Role newRole) {
    return new Account(name, officer, newRole, password, totp, disabled, ended, provider);
  }

  /** Returns a copy for which no existing session is valid. The user can sign in again. */
  public Account withSessionsEndedAt(Instant now) {
    return new Account(name, officer, role, password, totp, disabled, now, provider);
  }

  /**
   * Returns a copy of this account with the given secret for one-time codes. If the secret is null,
   * the copy requires no one-time code.
   */
  public Account withTotpSecret(@Nullable String secret) {
    return new Account(name, officer, role, password, secret, disabled, ended, provider);
  }

  /** Returns a copy that is disabled as of {@code now}. */
  public Account asDisabledAt(Instant now) {
    return new Account(name, officer, role, password, totp, true, now, provider);
  }

  /**
   * Returns a copy of this account that is allowed to sign in again. Sessions that began before the
   * account was disabled remain invalid.
   */
  public Account asEnabled() {
    return new Account(name, officer, role, password, totp, false, ended, provider);
  }

  /**
   * Returns a value that changes whenever the password is changed, the account is disabled or its
   * sessions are ended. A session stores this value and ends when it changes.
   */
  public String sessionInvalidationStamp() {
    return (password == null ? "" : password.salt())
        + (provider == null ? "" : provider.issuer() + " " + provider.subject())
        + (ended == null ? "" : " " + ended);
  }
}
