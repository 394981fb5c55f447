package hotline.cli.backup;

import hotline.api.RefusalCodes;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.node.store.LastBackup;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code hotline backup} command, which writes a data folder to a single verified file. */
@Command(
    name = "backup",
    footer = "hotline backup --data north --out /var/backups/hotline/ --encrypt-to backup.asc",
    description = {
      "Writes a verified backup of a node. The node may continue to run.",
      "The file contains the party's secret keys, so it needs --encrypt-to or --passphrase-file."
    })
public final class BackupCommand implements Callable<Integer> {
  @Mixin private NodeOptions node;

  @Option(
      names = "--out",
      required = true,
      paramLabel = "FILE",
      description =
          "The file to create, or a folder in which to create a file named after the party and the"
              + " time. A folder that ends with a slash is created if necessary.")
  private String outputPath = "";

  @Option(
      names = "--encrypt-to",
      paramLabel = "FILE",
      description = "Encrypt the backup to the OpenPGP public keys in this file. May be repeated.")
  private List<Path> publicKeyFiles = new ArrayList<>();

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "Encrypt the backup as OpenPGP, with the passphrase in this file's first line.")
  private @Nullable Path passphraseFile;

  @Option(
      names = "--plain-text",
      description = "Do not encrypt the backup. Whoever can read the file can act for the party.")
  private boolean isPlainText;

  @Override
  public Integer call() {
    boolean hasSecret = !publicKeyFiles.isEmpty() || passphraseFile != null;
    if (hasSecret == isPlainText) {
      throw node.usageError(
          isPlainText
              ? "--plain-text cannot be combined with --encrypt-to or --passphrase-file."
              : "A backup contains the party's secret keys. Add --encrypt-to FILE or"
                  + " --passphrase-file FILE to encrypt it, or --plain-text to leave it unencrypted.");
    }
    try {
      Path data = node.dataFolder();
      OpenPgpEncryption encryption =
          isPlainText ? null : OpenPgpEncryption.of(publicKeyFiles, passphraseFile);
      Backup.BackupSummary summary = Backup.create(data, outputPath, encryption);
      node.print(summary, BackupCommand::printSummary);
      if (!summary.missing().isEmpty()) {
        return node.printRefusal(
            RefusalCodes.BACKUP,
            "The backup is incomplete, because a database is damaged: %s. Everything else is in %s."
                    .formatted(String.join(", ", summary.missing()), summary.file())
                + " See docs/operations/backup.md#a-damaged-database.");
      }
      saveAsLastBackup(data, summary);
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      return node.printRefusal(RefusalCodes.BACKUP, StoredFiles.describeFileError(e));
    }
  }

  private void saveAsLastBackup(Path data, Backup.BackupSummary summary) {
    String file = Path.of(summary.file()).toAbsolutePath().toString();
    try {
      new LastBackup(summary.time(), file, summary.encrypted()).writeTo(data);
    } catch (IOException e) {
      node.printUnlessJson(output ->
          output.printLine(
              "The backup is complete, but its time was not saved in the data folder: "
                  + StoredFiles.describeFileError(e),
              Tone.CARE));
    }
  }

  private static void printSummary(Output output, Backup.BackupSummary summary) {
    output.printLine(
        "wrote " + summary.file() + ", " + QuantityText.formatCount(summary.bytes(), "byte"));
    output.printLine(
        QuantityText.formatCount(summary.entries(), "entries", "entry") + " verified.");
    if (summary.encrypted()) {
      summary.recipients().forEach(each -> output.printLine("encrypted to the key " + each));
      output.printLine(
          "The file is encrypted. It cannot be restored without its secret key or passphrase.");
      return;
    }
    output.printLine(
        "The file contains the secret keys of %s%s. Keep it in a safe place, away from this machine."
            .formatted(summary.party(), summary.hasRootKey() ? ", including the root key" : ""),
        Tone.CARE);
  }
}
