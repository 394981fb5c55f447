package hotline.cli.keys;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.auth.Role;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.OneTimeCode;
import hotline.node.account.PasswordHash;
import hotline.node.account.PasswordPolicy;
import hotline.node.account.RestoreMark;
import hotline.node.base.TextFiles;
import hotline.node.store.StoredFiles;
import hotline.text.BadInput;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline officer} commands, which manage a node's user accounts on the node's own
 * machine.
 */
@Command(
    name = "officer",
    addMethodSubcommands = false,
    description = {
      "Manages a node's user accounts: who may sign in to its web pages, and in which role.",
      "These commands work directly on the data folder, even while the node is running."
    })
public final class OfficerCommand {
  private static final String ROLE_HELP =
      "One of: officer, supervisor, interpreter, working-group, investigator, administrator or"
          + " viewer.";

  /** The printed and JSON form of an account, which contains no secrets. */
  record AccountView(
      String name,
      String officer,
      String role,
      boolean password,
      boolean code,
      boolean disabled,
      boolean singleSignOn) {
    static AccountView of(Account account) {
      return new AccountView(
          account.name(),
          account.officer(),
          account.role().displayName(),
          account.password() != null,
          account.totp() != null,
          account.disabled(),
          account.provider() != null);
    }
  }

  @Command(
      description = {
        "Adds an account. Once the first account exists, everybody must sign in to the web page.",
        "Without --password-file, set the password afterwards with hotline officer password."
      },
      footer = "hotline officer add --data north anna --officer \"Anna K.\" --role officer")
  int add(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "The user name for signing in.") String name,
      @Option(
              names = "--officer",
              paramLabel = "TEXT",
              description = "The person's name as it appears on the line (default: NAME).")
          @Nullable String officer,
      @Option(names = "--role", required = true, paramLabel = "ROLE", description = ROLE_HELP)
          String role,
      @Option(
              names = "--password-file",
              paramLabel = "FILE",
              description = "A file whose first line is the password.")
          @Nullable Path passwordFile) {
    return applyAndAudit(
        node,
        "added",
        name,
        accounts -> {
          Account account =
              new Account(name, officer == null ? name : officer, parseRole(role), null, null);
          accounts.add(
              passwordFile == null
                  ? account
                  : withPassword(node, account, readFirstLine(passwordFile)));
        });
  }

  @Command(
      description = "Lists this node's accounts, without any secrets.",
      footer = "hotline officer list --data north")
  int list(@Mixin NodeOptions node) {
    try {
      List<AccountView> all = openAccounts(node).listAll().stream().map(AccountView::of).toList();
      node.print(all, OfficerCommand::printAccounts);
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.FOLDER, StoredFiles.describeFileError(e));
    }
  }

  private static void printAccounts(Output output, List<AccountView> all) {
    Table.of(all)
        .column("NAME", each -> each.name())
        .column("OFFICER", each -> QuantityText.textOrDash(each.officer()))
        .column("ROLE", each -> each.role())
        .column(
            "PASSWORD",
            each -> each.singleSignOn() ? "single sign-on" : each.password() ? "set" : "none yet")
        .column("CODE", each -> each.code() ? "required" : "no")
        .column("STATE", each -> each.disabled() ? "disabled" : "may sign in")
        .print(output, "No officers are set up: anybody who opens the page can act for the party.");
  }

  @Command(
      description = "Changes an account's role. The change applies from the user's next action.",
      footer = "hotline officer role --data north anna supervisor")
  int role(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME") String name,
      @Parameters(paramLabel = "ROLE", description = ROLE_HELP) String role) {
    Role chosen = parseRole(role);
    return applyAndAudit(
        node,
        "role-" + chosen.displayName(),
        name,
        all -> all.updateAccount(name, each -> each.withRole(chosen)));
  }

  @Command(
      description = {
        "Sets an account's password, which is typed twice or read from a file.",
        "Sessions that were opened with the old password end immediately."
      },
      footer = "hotline officer password --data north anna")
  int password(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME") String name,
      @Option(
              names = "--password-file",
              paramLabel = "FILE",
              description = "A file whose first line is the password.")
          @Nullable Path file) {
    String password = file == null ? promptForPassword(node) : readFirstLine(file);
    return applyAndAudit(
        node,
        "password",
        name,
        all -> all.updateAccount(name, each -> withPassword(node, each, password)));
  }

  /** Returns the account with a new password, and refuses one that is easy to guess. */
  private static Account withPassword(NodeOptions node, Account account, String password) {
    try {
      PasswordPolicy.findWeakness(node.dataFolder(), account, password)
          .ifPresent(weakness -> {
            throw new RefusedException(RefusalCodes.PASSWORD, weakness);
          });
    } catch (IOException e) {
      throw new FileException(e);
    }
    return account.withPassword(hashPassword(password));
  }

  @Command(
      name = "sign-out",
      description = {
        "Ends the sessions of one account, or of all accounts. The users can sign in again.",
        "A browser that is signed out shows no alarms, so warn the duty room first."
      },
      footer = "hotline officer sign-out --data north anna")
  int signOut(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", arity = "0..1") @Nullable String name,
      @Option(names = "--all", description = "End the sessions of all accounts.") boolean all) {
    if (all == (name != null)) {
      throw node.usageError("Give either an account's name or --all.");
    }
    UnaryOperator<Account> endSessions = each -> each.withSessionsEndedAt(Instant.now());
    if (name != null) {
      return applyAndAudit(
          node, "sessions-ended", name, accounts -> accounts.updateAccount(name, endSessions));
    }
    Accounts accounts = openAccounts(node);
    try {
      accounts.updateAll(endSessions);
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.FOLDER, StoredFiles.describeFileError(e));
    }
    AuditLog.of(accounts).append(Instant.now(), "all-sessions-ended", "?", "command-line");
    return list(node);
  }

  /** The secret for one-time codes, and the URI from which an authenticator app can import it. */
  record TotpSecret(String secret, String uri) {}

  @Command(
      description = {
        "Creates a new secret for an account's one-time codes (TOTP), and shows it once.",
        "Signing in then requires a code. Use --off to remove that requirement."
      },
      footer = "hotline officer totp --data north anna")
  int totp(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME") String name,
      @Option(names = "--off", description = "Stop requiring one-time codes.") boolean off) {
    if (off) {
      return applyAndAudit(
          node, "no-code", name, all -> all.updateAccount(name, each -> each.withTotpSecret(null)));
    }
    TotpSecret secret = generateTotpSecret(node, name);
    int code =
        applyAndAudit(
            node,
            "code",
            name,
            all -> all.updateAccount(name, each -> each.withTotpSecret(secret.secret())));
    node.print(
        secret,
        (output, shown) -> {
          output.printLine("secret  " + shown.secret());
          output.printLine("for an authenticator  " + shown.uri());
          output.printLine("It is not shown again.", Tone.CARE);
        });
    return code;
  }

  private static TotpSecret generateTotpSecret(NodeOptions node, String name) {
    String secret = OneTimeCode.generateSecret(new SecureRandom());
    String party = String.valueOf(node.dataFolder().toAbsolutePath().getFileName());
    return new TotpSecret(secret, OneTimeCode.provisioningUri(secret, party, name));
  }

  @Command(
      description = {
        "Disables an account and ends its sessions. Use --again to enable it again.",
        "This does not revoke the officer's key; use hotline key revoke for that."
      },
      footer = "hotline officer disable --data north anna")
  int disable(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME") String name,
      @Option(names = "--again", description = "Enable the account again.") boolean again) {
    return applyAndAudit(
        node,
        again ? "enabled" : "disabled",
        name,
        all ->
            all.updateAccount(
                name, each -> again ? each.asEnabled() : each.asDisabledAt(Instant.now())));
  }

  /** Whether anything awaited confirmation. */
  record Confirmation(boolean confirmed) {}

  @Command(
      description = {
        "Confirms all accounts, named tokens and map layers after a restore.",
        "Until then, they can use only the urgent messages. First revoke again those that were"
            + " revoked since the backup."
      },
      footer = "hotline officer confirm --data north")
  int confirm(@Mixin NodeOptions node) {
    Accounts accounts = openAccounts(node);
    boolean confirmed;
    try {
      confirmed = RestoreMark.of(accounts).remove();
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.FOLDER, StoredFiles.describeFileError(e));
    }
    if (confirmed) {
      AuditLog.of(accounts).append(Instant.now(), "restore-confirmed", "?", "command-line");
    }
    node.print(
        new Confirmation(confirmed),
        (output, _) ->
            output.printLine(
                confirmed
                    ? "All accounts, tokens and map layers have their rights again."
                    : "Nothing awaits confirmation."));
    return ExitCode.SUCCESS;
  }

  @Command(
      description =
          "Shows the audit log of sign-ins, failed attempts, accounts and tokens, oldest first.",
      footer = "hotline officer audit --data north --limit 20")
  int audit(
      @Mixin NodeOptions node,
      @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit) {
    try {
      List<AuditLog.Event> all =
          AuditLog.of(openAccounts(node)).readLatestEvents(Math.clamp(limit, 1, 100_000));
      node.print(all, OfficerCommand::printAudit);
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.FOLDER, StoredFiles.describeFileError(e));
    }
  }

  private static void printAudit(Output output, List<AuditLog.Event> all) {
    Instant now = Instant.now();
    Table.of(all)
        .column("AT", each -> QuantityText.formatTime(each.at(), now))
        .column("WHAT", each -> each.what())
        .column("NAME", each -> each.name())
        .column("FROM", each -> each.from())
        .column("", each -> each.detail())
        .print(output, "The audit log is empty.");
  }

  private interface AccountChange {
    void apply(Accounts accounts) throws IOException;
  }

  private static int applyAndAudit(
      NodeOptions node, String event, String name, AccountChange update) {
    Accounts accounts = openAccounts(node);
    try {
      update.apply(accounts);
    } catch (IllegalArgumentException e) {
      throw new RefusedException(RefusalCodes.ACCOUNT, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.FOLDER, StoredFiles.describeFileError(e));
    }
    AuditLog.of(accounts).append(Instant.now(), event, name, "command-line");
    if (!event.equals("code")) {
      node.print(
          accounts.find(name).map(AccountView::of).orElseThrow(),
          (output, shown) -> printAccounts(output, List.of(shown)));
    }
    return ExitCode.SUCCESS;
  }

  private static Accounts openAccounts(NodeOptions node) {
    Path folder = node.dataFolder();
    if (!Files.isDirectory(folder)) {
      throw new FileException(folder + " is not a node's data folder.");
    }
    return Accounts.inDataFolder(folder);
  }

  private static Role parseRole(String word) {
    return Role.of(word)
        .orElseThrow(() ->
            new RefusedException(
                RefusalCodes.ROLE,
                "There is no role %s; choose one of %s."
                    .formatted(
                        QuantityText.textOrDash(word),
                        Arrays.stream(Role.values())
                            .map(Role::displayName)
                            .collect(Collectors.joining(", ")))));
  }

  private static PasswordHash hashPassword(String password) {
    try {
      return PasswordHash.of(password, new SecureRandom());
    } catch (IllegalArgumentException e) {
      throw new RefusedException(RefusalCodes.PASSWORD, String.valueOf(e.getMessage()));
    }
  }

  private static String readFirstLine(Path file) {
    try {
      return TextFiles.readFirstLine(file);
    } catch (IOException e) {
      if (e.getCause() instanceof BadInput badInput) {
        throw new RefusedException(RefusalCodes.PASSWORD, badInput.sentence().toString());
      }
      throw new FileException(file, e);
    }
  }

  private static String promptForPassword(NodeOptions node) {
    Console console =
        Optional.ofNullable(System.console())
            .filter(Console::isTerminal)
            .orElseThrow(() ->
                node.usageError(
                    "There is no terminal on which to type a password: give --password-file"
                        + " FILE."));
    char[] first = console.readPassword("Password: ");
    char[] second = console.readPassword("Again: ");
    if (first == null || !Arrays.equals(first, second)) {
      throw new RefusedException(
          RefusalCodes.PASSWORD, "The two passwords differ; nothing was changed.");
    }
    return new String(first);
  }
}
