package hotline.cli.keys;

import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.Audit;
import hotline.node.account.OneTimeCode;
import hotline.node.account.PasswordHash;
import hotline.node.api.RefusedException;
import hotline.node.api.Role;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hotline officer …}: the people of a node, on the node's own machine. */
@Command(
    name = "officer",
    description = {
      "The people of a node: who signs in at its pages, and what each may do there.",
      "Works on the node's data folder, on its own machine, also while it runs."
    })
public final class OfficerCommand {
  private static final String ROLES =
      "officer, supervisor, interpreter, working-group, investigator, administrator or viewer.";

  /** An account, without anything secret. */
  record Shown(
      String name, String officer, String role, boolean password, boolean code, boolean disabled) {
    static Shown of(Account account) {
      return new Shown(
          account.name(),
          account.officer(),
          account.role().word(),
          account.password() != null,
          account.totp() != null,
          account.disabled());
    }
  }

  @Command(
      description = {
        "Adds a person. From the first on, the page asks everybody to sign in.",
        "Without --password-file, set the password next: hotline officer password."
      },
      footer = "hotline officer add --data north anna --officer \"Anna K.\" --role officer")
  int add(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "The name for signing in.") String name,
      @Option(
              names = "--officer",
              paramLabel = "TEXT",
              description = "As the party calls the person on the line (NAME).")
          @Nullable String officer,
      @Option(names = "--role", required = true, paramLabel = "ROLE", description = ROLES)
          String role,
      @Option(
              names = "--password-file",
              paramLabel = "FILE",
              description = "The first line of this file is the password.")
          @Nullable Path password) {
    return change(
        node,
        "added",
        name,
        accounts ->
            accounts.add(
                new Account(
                    name,
                    officer == null ? name : officer,
                    role(role),
                    password == null ? null : hash(line(password)),
                    null)));
  }

  @Command(
      description = "Lists the people of this node; nothing secret is shown.",
      footer = "hotline officer list --data north")
  int list(@Mixin NodeOptions node) {
    try {
      List<Shown> all = accounts(node).all().stream().map(Shown::of).toList();
      node.print(all, OfficerCommand::print);
      return ExitCode.DONE;
    } catch (IOException unreadable) {
      throw new RefusedException("folder", StoredFiles.sentence(unreadable));
    }
  }

  private static void print(Output output, List<Shown> all) {
    Table.of(all)
        .column("NAME", each -> each.name())
        .column("OFFICER", each -> QuantityText.text(each.officer()))
        .column("ROLE", each -> each.role())
        .column("PASSWORD", each -> each.password() ? "set" : "none yet")
        .column("CODE", each -> each.code() ? "asked for" : "no")
        .column("STATE", each -> each.disabled() ? "disabled" : "may sign in")
        .print(output, "No officers are set up: anybody who opens the page speaks for the party.");
  }

  @Command(
      description = "Gives a person another role, from the next press on.",
      footer = "hotline officer role --data north anna supervisor")
  int role(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME") String name,
      @Parameters(paramLabel = "ROLE", description = ROLES) String role) {
    Role chosen = role(role);
    return change(
        node, "role-" + chosen.word(), name, all -> all.change(name, each -> each.with(chosen)));
  }

  @Command(
      description = {
        "Sets a person's password: typed twice here, or from a file.",
        "Pages that the old one opened are over at once: sign in again there."
      },
      footer = "hotline officer password --data north anna")
  int password(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME") String name,
      @Option(
              names = "--password-file",
              paramLabel = "FILE",
              description = "The first line of this file is the password.")
          @Nullable Path file) {
    PasswordHash hash = hash(file == null ? typed(node) : line(file));
    return change(node, "password", name, all -> all.change(name, each -> each.with(hash)));
  }

  /** The data for an authenticator app. */
  record Secret(String secret, String uri) {}

  @Command(
      description = {
        "Makes a new secret for a person's one-time codes, and shows it once.",
        "From then on a code is asked for; --off asks for none any more."
      },
      footer = "hotline officer totp --data north anna")
  int totp(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME") String name,
      @Option(names = "--off", description = "Asks for no codes any more.") boolean off) {
    if (off) {
      return change(node, "no-code", name, all -> all.change(name, each -> each.withCode(null)));
    }
    Secret secret = secret(node, name);
    int code =
        change(node, "code", name, all -> all.change(name, each -> each.withCode(secret.secret())));
    node.print(
        secret,
        (output, shown) -> {
          output.line("secret  " + shown.secret());
          output.line("for an authenticator  " + shown.uri());
          output.line("It is not shown again.", Tone.CARE);
        });
    return code;
  }

  private static Secret secret(NodeOptions node, String name) {
    String secret = OneTimeCode.secret(new SecureRandom());
    String party = String.valueOf(node.dataFolder().toAbsolutePath().getFileName());
    return new Secret(secret, OneTimeCode.uri(secret, party, name));
  }

  @Command(
      description = {
        "Disables an account and ends its sessions; --again enables it.",
        "An officer's key is revoked beside this: hotline key revoke."
      },
      footer = "hotline officer disable --data north anna")
  int disable(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME") String name,
      @Option(names = "--again", description = "Lets the person sign in again.") boolean again) {
    return change(
        node,
        again ? "enabled" : "disabled",
        name,
        all -> all.change(name, each -> again ? each.enabled() : each.disabled(Instant.now())));
  }

  @Command(
      description = "Who signed in, tried to, and was changed, oldest first.",
      footer = "hotline officer audit --data north --limit 20")
  int audit(
      @Mixin NodeOptions node,
      @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit) {
    try {
      List<Audit.Line> all = Audit.of(accounts(node)).latest(Math.clamp(limit, 1, 100_000));
      node.print(all, OfficerCommand::printAudit);
      return ExitCode.DONE;
    } catch (IOException unreadable) {
      throw new RefusedException("folder", StoredFiles.sentence(unreadable));
    }
  }

  private static void printAudit(Output output, List<Audit.Line> all) {
    Instant now = Instant.now();
    Table.of(all)
        .column("AT", each -> QuantityText.time(each.at(), now))
        .column("WHAT", each -> each.what())
        .column("NAME", each -> each.name())
        .column("FROM", each -> each.from())
        .print(output, "Nothing is noted.");
  }

  private interface Change {
    void on(Accounts accounts) throws IOException;
  }

  private static int change(NodeOptions node, String what, String name, Change change) {
    Accounts accounts = accounts(node);
    try {
      change.on(accounts);
    } catch (IllegalArgumentException wrong) {
      throw new RefusedException("account", String.valueOf(wrong.getMessage()));
    } catch (IOException refused) {
      throw new RefusedException("folder", StoredFiles.sentence(refused));
    }
    Audit.of(accounts).note(Instant.now(), what, name, "command-line");
    if (!what.equals("code")) {
      node.print(
          accounts.find(name).map(Shown::of).orElseThrow(),
          (output, shown) -> print(output, List.of(shown)));
    }
    return ExitCode.DONE;
  }

  private static Accounts accounts(NodeOptions node) {
    Path folder = node.dataFolder();
    if (!Files.isDirectory(folder)) {
      throw new FileException(folder + " is no data folder of a node.");
    }
    return Accounts.in(folder);
  }

  private static Role role(String word) {
    return Role.of(word)
        .orElseThrow(() ->
            new RefusedException(
                "role",
                "There is no role %s; choose one of %s."
                    .formatted(
                        QuantityText.text(word),
                        Arrays.stream(Role.values())
                            .map(Role::word)
                            .collect(Collectors.joining(", ")))));
  }

  private static PasswordHash hash(String password) {
    try {
      return PasswordHash.of(password, new SecureRandom());
    } catch (IllegalArgumentException wrong) {
      throw new RefusedException("password", String.valueOf(wrong.getMessage()));
    }
  }

  private static String line(Path file) {
    try {
      return TextFiles.firstLine(file);
    } catch (IOException unreadable) {
      if (unreadable.getCause() instanceof BadInput notText) {
        throw new RefusedException("password", notText.sentence().toString());
      }
      throw new FileException(file, unreadable);
    }
  }

  private static String typed(NodeOptions node) {
    Console console =
        Optional.ofNullable(System.console())
            .filter(Console::isTerminal)
            .orElseThrow(
                () -> node.usage("Nobody can type a password here: give --password-file FILE."));
    char[] first = console.readPassword("Password: ");
    char[] second = console.readPassword("Again: ");
    if (first == null || !Arrays.equals(first, second)) {
      throw new RefusedException("password", "The two differ; nothing was changed.");
    }
    return new String(first);
  }
}
