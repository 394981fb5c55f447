package hotline.cli.keys;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.auth.TokenScope;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.Table;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.ScopedToken;
import hotline.node.account.ScopedTokens;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.SecretFiles;
import hotline.node.store.StoredFiles;
import hotline.node.web.auth.ApiToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline token} commands, which manage a node's API tokens on the node's own machine.
 * The API has no such operations, so that no token can create another.
 */
@Command(
    name = "token",
    description = {
      "Manages the tokens with which programs use a node's API.",
      "These commands work directly on the data folder, even while the node is running."
    })
public final class TokenCommand {
  /** The printed and JSON form of a token, which contains no secret. */
  record TokenView(
      String name,
      List<String> scopes,
      Instant created,
      @Nullable Instant expires,
      boolean expired) {
    static TokenView of(ScopedToken token) {
      return new TokenView(
          token.name(),
          token.scopes().stream().map(TokenScope::displayName).toList(),
          token.created(),
          token.expires(),
          token.isExpiredAt(Instant.now()));
    }
  }

  /** A new token, with either its secret or the file to which the secret was written. */
  record NewToken(TokenView token, @Nullable String secret, @Nullable String file) {}

  /** The token that was revoked or rotated. */
  record ChangedToken(String name) {}

  @Command(
      description = "Creates a named token that is limited to the given scopes, and shows it once.",
      footer = "hotline token create --data north planner --scope read,declare --expires 90d")
  int create(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "The token's name in the audit log.")
          String name,
      @Option(
              names = "--scope",
              required = true,
              split = ",",
              paramLabel = "SCOPE",
              description = "One or more of: read, declare, urgent or administer.")
          List<String> scopes,
      @Option(
              names = "--expires",
              paramLabel = "WHEN",
              description =
                  "A period such as 90d or 12h, or a time such as 2027-03-01T00:00:00Z (default:"
                      + " never).")
          @Nullable String expires,
      @Option(
              names = "--out",
              paramLabel = "FILE",
              description = "Write the token to a new file instead of printing it.")
          @Nullable Path out) {
    Instant now = Instant.now();
    List<TokenScope> chosen = scopes.stream().map(word -> parseScope(node, word)).toList();
    Instant expiry = expires == null ? null : parseExpiry(node, expires, now);
    return changeFolder(
        node,
        folder -> {
          ScopedTokens tokens = ScopedTokens.inDataFolder(folder);
          ScopedTokens.Created created = tokens.create(name, chosen, expiry, now);
          if (out != null) {
            try {
              SecretFiles.write(out, created.secret() + "\n");
            } catch (IOException e) {
              tokens.revoke(name);
              throw new FileException(out, e);
            }
          }
          audit(folder, "token-created", name, created.token().describeGrant());
          TokenView view = TokenView.of(created.token());
          node.print(
              out == null
                  ? new NewToken(view, created.secret(), null)
                  : new NewToken(view, null, out.toString()),
              TokenCommand::printNewToken);
        });
  }

  private static void printNewToken(Output output, NewToken created) {
    printTokens(output, List.of(created.token()));
    if (created.secret() == null) {
      output.printLine("wrote " + created.file());
    } else {
      output.printLine("token  " + created.secret());
      output.printLine("It is not shown again.", Tone.CARE);
    }
  }

  private static TokenScope parseScope(NodeOptions node, String word) {
    return TokenScope.of(word.strip())
        .orElseThrow(() ->
            node.usageError(
                "There is no scope " + word + "; choose read, declare, urgent or administer."));
  }

  private static Instant parseExpiry(NodeOptions node, String text, Instant now) {
    if (text.matches("[0-9]{1,4}[dh]")) {
      long count = Long.parseLong(text.substring(0, text.length() - 1));
      return now.truncatedTo(ChronoUnit.SECONDS)
          .plus(text.endsWith("d") ? Duration.ofDays(count) : Duration.ofHours(count));
    }
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw node.usageError(
          "--expires expects a period such as 90d or 12h, or a time such as 2027-03-01T00:00:00Z,"
              + " not "
              + text
              + ".");
    }
  }

  @Command(
      description = "Lists the named tokens, without their secrets.",
      footer = "hotline token list --data north")
  int list(@Mixin NodeOptions node) {
    try {
      List<ScopedToken> all = ScopedTokens.inDataFolder(requireDataFolder(node)).listAll();
      node.print(all.stream().map(TokenView::of).toList(), TokenCommand::printTokens);
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.FOLDER, StoredFiles.describeFileError(e));
    }
  }

  private static void printTokens(Output output, List<TokenView> all) {
    Table.of(all)
        .column("NAME", each -> each.name())
        .column("SCOPES", each -> String.join(",", each.scopes()))
        .column("CREATED", each -> each.created())
        .column("EXPIRES", each -> each.expires() == null ? "never" : each.expires().toString())
        .column("STATE", each -> each.expired() ? "expired" : "valid")
        .print(output, "There are no named tokens. Create one with hotline token create.");
  }

  @Command(
      description = "Revokes a named token immediately, and ends its event streams.",
      footer = "hotline token revoke --data north planner")
  int revoke(@Mixin NodeOptions node, @Parameters(paramLabel = "NAME") String name) {
    return changeFolder(
        node,
        folder -> {
          ScopedTokens.inDataFolder(folder).revoke(name);
          audit(folder, "token-revoked", name, "");
          node.print(
              new ChangedToken(name),
              (output, _) -> output.printLine("The token " + name + " is revoked."));
        });
  }

  @Command(
      description = {
        "Replaces api.token, which has every right. The old token is refused immediately.",
        "Sessions from one-time links end. Named tokens and the sessions of accounts remain valid."
      },
      footer = "hotline token rotate --data north")
  int rotate(@Mixin NodeOptions node) {
    return changeFolder(
        node,
        folder -> {
          Path file = folder.resolve(NodeOptions.TOKEN_FILE);
          ApiToken.rotate(file);
          audit(folder, "token-rotated", ScopedTokens.MACHINE_TOKEN_NAME, "");
          node.print(
              new ChangedToken(ScopedTokens.MACHINE_TOKEN_NAME),
              (output, _) -> {
                output.printLine(file + " has a new token. Give it to the programs that need it.");
                output.printLine(
                    "Screens that were opened with a one-time link now show no alarms. Open them again"
                        + " with a link from hotline page.",
                    Tone.CARE);
              });
        });
  }

  private interface FolderChange {
    void apply(Path folder) throws IOException;
  }

  private static int changeFolder(NodeOptions node, FolderChange change) {
    Path folder = requireDataFolder(node);
    try {
      requireRunningAsOwner(folder);
      change.apply(folder);
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.FOLDER, StoredFiles.describeFileError(e));
    }
  }

  private static Path requireDataFolder(NodeOptions node) {
    Path folder = node.dataFolder();
    if (!Files.exists(folder.resolve(NodeConfigFile.FILE_NAME))) {
      throw new FileException(folder + " is not a node's data folder.");
    }
    return folder;
  }

  /**
   * Refuses to write files that the node could not read, as would happen under {@code sudo}. If a
   * rotated token file were unreadable, the node would continue to accept the old token.
   */
  private static void requireRunningAsOwner(Path folder) throws IOException {
    UserPrincipal owner = Files.getOwner(folder);
    Path probe = Files.createTempFile(folder, ".owner-test", null);
    try {
      if (!Files.getOwner(probe).equals(owner)) {
        throw new RefusedException(
            RefusalCodes.FOLDER,
            "Run this command as %s, the owner of %s.".formatted(owner.getName(), folder));
      }
    } finally {
      Files.delete(probe);
    }
  }

  private static void audit(Path folder, String event, String name, String detail) {
    AuditLog.of(Accounts.inDataFolder(folder))
        .append(Instant.now(), event, name, "command-line", detail);
  }
}
