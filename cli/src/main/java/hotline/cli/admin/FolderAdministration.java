package hotline.cli.admin;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.admin.AdminViews;
import hotline.api.admin.Administration;
import hotline.api.auth.Role;
import hotline.api.auth.TokenScope;
import hotline.api.auth.Visitor;
import hotline.api.query.LineApi;
import hotline.cli.health.CheckRunner;
import hotline.cli.health.FolderChecks;
import hotline.cli.health.HealthFinding;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.OneTimeCode;
import hotline.node.account.PasswordHash;
import hotline.node.account.PasswordPolicy;
import hotline.node.account.ScopedTokens;
import hotline.node.config.NodeConfig;
import hotline.node.store.LastBackup;
import hotline.node.store.StoredFiles;
import hotline.node.tls.CertificateExpiry;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Administers a node through the same files as {@code hotline officer} and {@code hotline token},
 * and writes the same audit events, with the name of the administrator.
 *
 * <p>This class is thread-safe.
 */
public final class FolderAdministration implements Administration {
  private final Path data;
  private final Accounts accounts;
  private final ScopedTokens tokens;
  private final AuditLog auditLog;
  private final BackgroundChecks checks;
  private final SecureRandom random = new SecureRandom();
  private volatile NodeConfig config;
  private volatile boolean enabled;
  private volatile @Nullable LineApi api;

  /** Creates an instance for a node that is about to start with the given settings. */
  public FolderAdministration(NodeConfig config, boolean enabled) {
    this.config = config;
    this.enabled = enabled;
    this.data = config.data();
    this.accounts = Accounts.inDataFolder(data);
    this.tokens = ScopedTokens.inDataFolder(data);
    this.auditLog = AuditLog.of(accounts);
    this.checks =
        new BackgroundChecks(
            this::runChecks,
            run -> Thread.ofPlatform().daemon().name("checks").start(run),
            InstantSource.system());
  }

  /** Supplies the node's API. This method must be called before the pages are served. */
  public void attach(LineApi nodeApi) {
    api = nodeApi;
  }

  private List<HealthFinding> runChecks() {
    return CheckRunner.runInsideNode(data, Objects.requireNonNull(api));
  }

  /** Applies the settings that the node has reloaded. */
  public void applySettings(NodeConfig newConfig, boolean isEnabled) {
    config = newConfig;
    enabled = isEnabled;
  }

  @Override
  public boolean isEnabled() {
    return enabled;
  }

  @Override
  public AdminViews.Installation installation() {
    NodeConfig current = config;
    List<Sentence> problems = new ArrayList<>();
    List<AdminViews.Certificate> certificates = List.of();
    try {
      certificates =
          CertificateExpiry.listAll(current).stream().map(FolderAdministration::viewOf).toList();
    } catch (IOException e) {
      problems.add(Sentence.verbatim(StoredFiles.describeFileError(e)));
    }
    AdminViews.BackupFacts backup =
        LastBackup.read(data)
            .map(last -> new AdminViews.BackupFacts(last.time(), last.file(), last.encrypted()))
            .orElse(null);
    return new AdminViews.Installation(current.peers(), certificates, backup, problems);
  }

  private static AdminViews.Certificate viewOf(CertificateExpiry certificate) {
    return new AdminViews.Certificate(
        certificate.party(),
        certificate.kind(),
        certificate.expiresAt(),
        BackgroundChecks.gradeOf(FolderChecks.checkCertificate(certificate, Instant.now())));
  }

  @Override
  public AdminViews.CheckRun checks() {
    return checks.latest();
  }

  @Override
  public void startChecks() {
    checks.start();
  }

  @Override
  public List<AdminViews.User> users() throws IOException {
    return accounts.listAll().stream()
        .map(each ->
            new AdminViews.User(
                each.name(),
                each.officer(),
                each.role(),
                each.password() != null,
                each.totp() != null,
                each.disabled(),
                each.provider() != null))
        .toList();
  }

  @Override
  public void addUser(Visitor visitor, String name, String officer, Role role, String password)
      throws IOException {
    requirePermitted(visitor);
    require(Account.isValidSignInName(name), Sentence.of("admin.name-invalid"));
    Account account;
    try {
      account = new Account(name, officer, role, null, null);
    } catch (IllegalArgumentException e) {
      throw new RefusedException(RefusalCodes.ACCOUNT, Sentence.of("admin.user.officer-invalid"));
    }
    require(
        accounts.listAll().stream()
            .noneMatch(each -> each.name().equals(name) || each.officer().equals(officer)),
        Sentence.of("admin.user.name-taken"));
    try {
      accounts.add(account.withPassword(hashNewPassword(account, password)));
    } catch (IllegalArgumentException e) {
      throw new RefusedException(RefusalCodes.ACCOUNT, Sentence.from(e));
    }
    audit(visitor, "added", name, "role " + role.displayName());
  }

  private PasswordHash hashNewPassword(Account account, String password) throws IOException {
    Optional<Sentence> weakness = PasswordPolicy.findWeakness(data, account, password);
    if (weakness.isPresent()) {
      throw new RefusedException(RefusalCodes.PASSWORD, weakness.get());
    }
    return PasswordHash.of(password, random);
  }

  @Override
  public void changeRole(Visitor visitor, String name, Role role) throws IOException {
    update(
        visitor,
        findOtherLocalAccount(visitor, name),
        "role-" + role.displayName(),
        each -> each.withRole(role));
  }

  @Override
  public void setPassword(Visitor visitor, String name, String password) throws IOException {
    Account account = findOtherLocalAccount(visitor, name);
    PasswordHash hash = hashNewPassword(account, password);
    update(visitor, account, "password", each -> each.withPassword(hash));
  }

  @Override
  public void setDisabled(Visitor visitor, String name, boolean disabled) throws IOException {
    update(
        visitor,
        findOtherAccount(visitor, name),
        disabled ? "disabled" : "enabled",
        each -> disabled ? each.asDisabledAt(Instant.now()) : each.asEnabled());
  }

  @Override
  public void endSessions(Visitor visitor, String name) throws IOException {
    update(
        visitor,
        findOtherAccount(visitor, name),
        "sessions-ended",
        each -> each.withSessionsEndedAt(Instant.now()));
  }

  @Override
  public String requireCode(Visitor visitor, String name) throws IOException {
    Account account = findOtherLocalAccount(visitor, name);
    String secret = OneTimeCode.generateSecret(random);
    update(visitor, account, "code", each -> each.withTotpSecret(secret));
    return secret;
  }

  @Override
  public void removeCode(Visitor visitor, String name) throws IOException {
    update(
        visitor,
        findOtherLocalAccount(visitor, name),
        "no-code",
        each -> each.withTotpSecret(null));
  }

  /**
   * Returns an account that the visitor may change. An administrator cannot change their own
   * account, so they can neither widen their role nor lock the last administrator out.
   */
  private Account findOtherAccount(Visitor visitor, String name) throws IOException {
    requirePermitted(visitor);
    Account account =
        accounts.listAll().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                new RefusedException(RefusalCodes.ACCOUNT, Sentence.of("admin.user.unknown")));
    // Officer names are unique, so an equal name identifies the visitor's own account.
    if (account.officer().equals(visitor.officer())) {
      throw new RefusedException(RefusalCodes.OWN_ACCOUNT, Sentence.of("admin.user.own"));
    }
    return account;
  }

  private Account findOtherLocalAccount(Visitor visitor, String name) throws IOException {
    Account account = findOtherAccount(visitor, name);
    require(account.provider() == null, Sentence.of("admin.user.provider"));
    return account;
  }

  private void update(Visitor visitor, Account account, String event, UnaryOperator<Account> change)
      throws IOException {
    accounts.updateAccount(account.name(), change);
    audit(visitor, event, account.name(), "");
  }

  @Override
  public List<AdminViews.Token> tokens() throws IOException {
    Instant now = Instant.now();
    return tokens.listAll().stream()
        .map(each ->
            new AdminViews.Token(
                each.name(), each.scopes(), each.created(), each.expires(), each.isExpiredAt(now)))
        .toList();
  }

  @Override
  public String createToken(
      Visitor visitor, String name, List<TokenScope> scopes, @Nullable Duration lifetime)
      throws IOException {
    requirePermitted(visitor);
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    ScopedTokens.Created created =
        tokens.create(name, scopes, lifetime == null ? null : now.plus(lifetime), now);
    audit(visitor, "token-created", name, created.token().describeGrant());
    return created.secret();
  }

  @Override
  public void revokeToken(Visitor visitor, String name) throws IOException {
    requirePermitted(visitor);
    tokens.revoke(name);
    audit(visitor, "token-revoked", name, "");
  }

  private void requirePermitted(Visitor visitor) {
    if (!isPermitted(visitor)) {
      throw new RefusedException(RefusalCodes.NOT_YOUR_ROLE, Sentence.of("admin.denied"));
    }
  }

  private static void require(boolean condition, Sentence reason) {
    if (!condition) {
      throw new RefusedException(RefusalCodes.ACCOUNT, reason);
    }
  }

  private void audit(Visitor visitor, String event, String name, String detail) {
    auditLog.append(
        Instant.now(), event, name, "page", (detail + " by " + visitor.officer()).strip());
  }
}
