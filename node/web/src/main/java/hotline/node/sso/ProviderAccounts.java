package hotline.node.sso;

import hotline.api.auth.Role;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.oidc.ProviderUser;
import hotline.oidc.SsoException;
import hotline.oidc.SsoException.Reason;
import hotline.text.VisibleText;
import java.io.IOException;
import java.text.Normalizer;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates and updates the node's accounts for users who sign in through the identity provider.
 *
 * <p>An account is found only by issuer and subject, never by name. Its names are chosen at the
 * first sign-in so that they differ from those of every other account, and do not change
 * afterwards. This matters because watches and officers' keys are assigned by name: a user who can
 * choose a name at the provider must not acquire a colleague's watch or keys.
 *
 * <p>This class is thread-safe.
 */
final class ProviderAccounts {
  /** The number of accounts at which no more users are added, to leave room for local accounts. */
  private static final int ACCOUNT_COUNT_MAX = Accounts.ACCOUNT_COUNT_MAX - 100;

  private static final int SIGN_IN_NAME_LENGTH_MAX = 31;

  private final Accounts accounts;
  private final AuditLog auditLog;
  private final InstantSource clock;

  ProviderAccounts(Accounts accounts, AuditLog auditLog, InstantSource clock) {
    this.accounts = accounts;
    this.auditLog = auditLog;
    this.clock = clock;
  }

  /**
   * Returns the user's account, after creating it or updating its role. If the user no longer has a
   * role, the account's sessions are ended.
   */
  synchronized Account signIn(ProviderUser user, String clientAddress) throws SsoException {
    try {
      List<Account> all = accounts.listAll();
      Account account =
          all.stream()
              .filter(each -> identityOf(user).equals(each.provider()))
              .findAny()
              .orElse(null);
      Role role = user.role();
      if (role == null) {
        if (account != null) {
          accounts.updateAccount(account.name(), each -> each.withSessionsEndedAt(clock.instant()));
        }
        audit("sso-no-role", account == null ? signInName(user, 1) : account.name(), clientAddress);
        throw new SsoException(
            Reason.NO_ROLE,
            "the claims of "
                + user.name()
                + " grant no role; see sso: roles-claim and roles; the provider sent "
                + user.claimNames());
      }
      if (account == null) {
        account = newAccount(user, role, all);
        accounts.add(account);
        audit("sso-added", account.name(), clientAddress);
      } else if (account.disabled()) {
        audit("sso-disabled", account.name(), clientAddress);
        throw new SsoException(Reason.DISABLED, account.name() + " is disabled on this node");
      } else if (account.role() != role) {
        accounts.updateAccount(account.name(), each -> each.withProviderRole(role));
        audit("role-" + role.displayName(), account.name(), clientAddress);
      }
      audit("sso-signed-in", account.name(), clientAddress);
      return account;
    } catch (IOException | IllegalArgumentException e) {
      throw new SsoException(Reason.NOT_SAVED, String.valueOf(e.getMessage()), e);
    }
  }

  private static Account.ProviderIdentity identityOf(ProviderUser user) {
    return new Account.ProviderIdentity(user.issuer(), user.subject());
  }

  private void audit(String event, String name, String clientAddress) {
    auditLog.append(clock.instant(), event, name, clientAddress);
  }

  private static Account newAccount(ProviderUser user, Role role, List<Account> existing)
      throws SsoException {
    if (VisibleText.isBlank(user.name())) {
      throw new SsoException(
          Reason.INVALID,
          "the claims give no name; see sso: name-claim; the provider sent " + user.claimNames());
    }
    if (existing.size() >= ACCOUNT_COUNT_MAX) {
      throw new SsoException(Reason.NOT_SAVED, "the node has " + existing.size() + " accounts");
    }
    return new Account(
        firstUnused(existing.stream().map(Account::name), number -> signInName(user, number)),
        firstUnused(existing.stream().map(Account::officer), number -> officerName(user, number)),
        role,
        null,
        null,
        false,
        null,
        identityOf(user));
  }

  private static String firstUnused(Stream<String> names, IntFunction<String> candidates) {
    Set<String> used =
        names.map(ProviderAccounts::normaliseForComparison).collect(Collectors.toSet());
    int number = 1;
    while (used.contains(normaliseForComparison(candidates.apply(number)))) {
      number++;
    }
    return candidates.apply(number);
  }

  /** Reduces a name to its letters and digits, so that “Anna K.” and “anna k” count as equal. */
  private static String normaliseForComparison(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFKD)
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N}]", "");
  }

  /** Returns the account's name for commands and the audit log, such as {@code sso-anna-k}. */
  private static String signInName(ProviderUser user, int number) {
    String letters =
        Normalizer.normalize(user.name(), Normalizer.Form.NFKD)
            .toLowerCase(Locale.ROOT)
            .replaceAll("\\p{M}", "");
    String name = ("sso-" + letters).replaceAll("[^a-z0-9]+", "-").replaceFirst("-$", "");
    return withSuffix(name, number == 1 ? "" : "-" + number, SIGN_IN_NAME_LENGTH_MAX);
  }

  private static String officerName(ProviderUser user, int number) {
    return withSuffix(
        user.name(), number == 1 ? "" : " (" + number + ")", Account.OFFICER_NAME_LENGTH_MAX);
  }

  /** Appends a suffix, and shortens the name as needed without splitting a character. */
  private static String withSuffix(String name, String suffix, int lengthMax) {
    int end = Math.min(name.length(), lengthMax - suffix.length());
    if (end > 0 && Character.isHighSurrogate(name.charAt(end - 1))) {
      end--;
    }
    return name.substring(0, end).strip() + suffix;
  }
}
