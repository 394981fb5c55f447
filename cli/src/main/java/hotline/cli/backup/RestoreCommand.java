package hotline.cli.backup;

import hotline.api.RefusalCodes;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.ServiceCommands;
import hotline.node.store.DatabaseDamage;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline restore} command, which restores a data folder from a backup. */
@Command(
    name = "restore",
    footer = "hotline restore --data north --secret-key backup.sec north-20261225T020000Z.zip.gpg",
    description = "Verifies a backup and restores it into a new or empty data folder.")
public final class RestoreCommand implements Callable<Integer> {
  @Mixin private NodeOptions node;

  @Parameters(paramLabel = "FILE", description = "A file written by hotline backup.")
  private Path backupFile = Path.of("");

  @Option(
      names = "--record",
      paramLabel = "DIR",
      description =
          "For the host: another party's newer copy of the record, made with hotline record"
              + " export.")
  private @Nullable Path newerRecordFolder;

  @Option(
      names = "--secret-key",
      paramLabel = "FILE",
      description = "The OpenPGP secret key to which the backup is encrypted.")
  private @Nullable Path secretKeyFile;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description =
          "A file whose first line is the passphrase of the secret key or, without --secret-key, of"
              + " the backup. On a terminal, omit it to be asked.")
  private @Nullable Path passphraseFile;

  @Option(
      names = "--valid-accounts",
      paramLabel = "NAMES",
      description =
          "The accounts that remain valid, separated by commas, or all or none. The others are"
              + " disabled. On a terminal, omit it to be asked; a script without it confirms no"
              + " account.")
  private @Nullable String validAccounts;

  @Override
  public Integer call() {
    try {
      Path data = node.dataFolder();
      OpenPgpMessage encrypted =
          Files.isRegularFile(backupFile) && OpenPgpMessage.isMessage(backupFile)
              ? OpenPgpMessage.unlock(backupFile, secretKeyFile, this::readPassphrase)
              : null;
      node.print(
          Restore.restoreInto(data, backupFile, encrypted, newerRecordFolder, chooseReview()),
          this::printSummary);
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      return node.printRefusal(RefusalCodes.RESTORE, StoredFiles.describeFileError(e));
    }
  }

  private AccountReview chooseReview() {
    if (validAccounts != null) {
      return AccountReview.answering(validAccounts);
    }
    return Output.isOnTerminal()
        ? AccountReview.asking(
            prompt -> Objects.requireNonNull(System.console()).readLine("%s", prompt))
        : AccountReview.UNDECIDED;
  }

  private Optional<char[]> readPassphrase(Path protectedFile) throws IOException {
    if (passphraseFile != null) {
      return Optional.of(OpenPgpKeyFiles.readPassphrase(passphraseFile));
    }
    return Output.isOnTerminal()
        ? Optional.ofNullable(
            Objects.requireNonNull(System.console())
                .readPassword("Passphrase of %s: ", protectedFile))
        : Optional.empty();
  }

  private void printSummary(Output output, Restore.RestoreSummary restored) {
    output.printLine(
        "Restored %s of the line %s; %s verified."
            .formatted(
                restored.party(),
                restored.line(),
                QuantityText.formatCount(restored.entries(), "entries", "entry")));
    for (String each : restored.missing()) {
      output.printLine(
          "The backup is incomplete: it lacks what was lost from the damaged %s. %s"
              .formatted(each, new DatabaseDamage(each, true).describeContents()),
          Tone.BAD);
    }
    output.printLine(adviceForRole(restored.role()), Tone.CARE);
    output.printLine(
        "Repeat any changes made to settings, party files, roles and passwords since the backup."
            + " The node will create a new api.token and metrics.token.");
    if (!restored.confirmedAccounts().isEmpty()) {
      output.printLine("Confirmed accounts: " + String.join(", ", restored.confirmedAccounts()));
    }
    if (!restored.disabledAccounts().isEmpty()) {
      output.printLine("Disabled accounts: " + String.join(", ", restored.disabledAccounts()));
    }
    if (restored.needsConfirmation()) {
      output.printLine(
          "Unconfirmed accounts, named tokens and map layers can use only the urgent messages."
              + " Revoke again those that were revoked since the backup, and confirm the others:",
          Tone.CARE);
      output.printLine("  hotline officer confirm --data " + node.dataFolder());
    }
    if (restored.role() != Restore.NodeRole.HOST_OF_SEVERAL_MACHINES) {
      output.printLine("Make sure that the old node never runs again. Then:");
      output.printLine("  " + ServiceCommands.startCommand(node.dataFolder()));
    }
  }

  private String adviceForRole(Restore.NodeRole role) {
    return switch (role) {
      case FOLLOWER ->
          "This node has forgotten what it cosigned after the backup. Tell the other parties, and"
              + " see “Restore” in docs/operations/backup.md.";
      case HOST ->
          newerRecordFolder == null
              ? "This party is the host. If another party has more entries, the node will record"
                  + " nothing: restore with that party's copy instead (--record DIR)."
              : "This party is the host. The node resumes recording once the other parties have"
                  + " reported their copies.";
      case HOST_OF_SEVERAL_MACHINES ->
          "This host has several machines. Continue with “The desk is lost” in"
              + " docs/operations/host-group.md.";
    };
  }
}
