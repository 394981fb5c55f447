package hotline.cli.backup;

import hotline.cli.check.PublicCopy;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.RestoreMark;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.SecretFiles;
import hotline.node.own.PrivateRecovery;
import hotline.node.own.PrivateStore;
import hotline.node.store.DataFormat;
import hotline.node.store.DataLock;
import hotline.node.store.DatabaseDamage;
import hotline.node.store.StoredFiles;
import hotline.node.succession.LineSwitch;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Restores a data folder from a backup. No file is moved into place until everything has been
 * verified.
 */
final class Restore {
  /** Matches the tokens of the node, and those with which the former lines are read. */
  private static final Pattern TOKEN_PATTERN =
      Pattern.compile("(" + LineSwitch.FORMER_LINES_FOLDER + "/[^/]+/)?(api|metrics)\\.token");

  private static final List<String> PROGRAM_CREDENTIAL_FILES =
      List.of("officers/tokens.json", "layers.json");

  /** The node's role in the line, which determines what the operator must do after a restore. */
  enum NodeRole {
    FOLLOWER,
    HOST,
    HOST_OF_SEVERAL_MACHINES
  }

  /**
   * Describes a data folder that has been restored. It is also the JSON output of the command.
   *
   * @param missing the databases that were damaged when the backup was made
   * @param needsConfirmation whether accounts, tokens or layers await {@code hotline officer
   *     confirm}
   * @param confirmedAccounts the accounts that were said to remain valid
   * @param disabledAccounts the accounts that were disabled because they were not
   */
  record RestoreSummary(
      String party,
      String line,
      String lineId,
      long entries,
      NodeRole role,
      List<String> missing,
      boolean needsConfirmation,
      List<String> confirmedAccounts,
      List<String> disabledAccounts) {}

  /** The outcome of an {@link AccountReview}. */
  private record ReviewedAccounts(List<String> confirmed, List<String> disabled, boolean isOpen) {}

  private Restore() {}

  /**
   * Restores a backup into a new or empty folder.
   *
   * @param encrypted the content of {@code backup} if it is encrypted, and otherwise null
   * @param newerRecord another party's copy of the record, to use instead of the one in the backup
   */
  static RestoreSummary restoreInto(
      Path data,
      Path backup,
      @Nullable OpenPgpMessage encrypted,
      @Nullable Path newerRecord,
      AccountReview review)
      throws IOException {
    if (!StoredFiles.exists(backup) || !Files.isRegularFile(backup)) {
      throw new IOException(
          "There is no file " + backup + ". Give a file written by hotline backup.");
    }
    if (encrypted != null) {
      // The integrity check comes at the end, so nothing is written until a first pass succeeds.
      encrypted.decryptTo(OutputStream.nullOutputStream(), usableSpace(data));
    }
    SecretFiles.requirePosixPermissions(data);
    Files.createDirectories(data);
    requireEmpty(data);
    try (DataLock _ = DataLock.acquire(data)) {
      for (Path leftOver : Backup.listSorted(data)) {
        if (isWorkFolder(leftOver)) {
          WorkFolder.deleteRecursively(leftOver);
        }
      }
      try (WorkFolder work = WorkFolder.createIn(data)) {
        Path copy = Files.createDirectory(work.path().resolve("backup"));
        Path archive = encrypted == null ? backup : work.path().resolve("backup.zip");
        if (encrypted != null) {
          try (OutputStream out = Files.newOutputStream(archive)) {
            encrypted.decryptTo(out, usableSpace(data));
          }
        }
        BackupFile.unpack(archive, backup, copy);
        DataFormat.requireSupported(copy, backup);
        restrictPermissions(copy);
        FolderContents contents = FolderContents.read(copy);
        long entries = contents.verifyRecord(copy);
        if (newerRecord != null) {
          entries = replaceRecord(contents, entries, newerRecord, work.path().resolve("newer"));
        }
        NodeRole nodeRole = determineRole(contents.config());
        if (nodeRole == NodeRole.HOST_OF_SEVERAL_MACHINES) {
          configureToJoinGroup(copy);
        }
        ReviewedAccounts accounts = reviewAccounts(Accounts.inDataFolder(copy), review);
        boolean needsConfirmation = distrustCredentials(contents.config(), accounts);
        PrivateRecovery.markRestored(copy.resolve(PrivateStore.FILE_NAME));
        moveIntoPlace(copy, data);
        var genesis = contents.genesis();
        return new RestoreSummary(
            contents.config().party(),
            genesis.name(),
            genesis.lineId().toString(),
            entries,
            nodeRole,
            DatabaseDamage.listIn(data).stream().map(DatabaseDamage::database).toList(),
            needsConfirmation,
            accounts.confirmed(),
            accounts.disabled());
      }
    }
  }

  /** Returns the free space for a folder that need not exist yet. */
  private static long usableSpace(Path folder) throws IOException {
    Path existing = folder.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.resolveSibling("");
    }
    return Files.getFileStore(existing).getUsableSpace();
  }

  private static void requireEmpty(Path data) throws IOException {
    for (Path each : Backup.listSorted(data)) {
      if (!each.endsWith("lock") && !each.endsWith("lost+found") && !isWorkFolder(each)) {
        throw new IOException(
            data + " is not empty. Stop its node and move its files away, or give another folder.");
      }
    }
  }

  private static boolean isWorkFolder(Path path) {
    return String.valueOf(path.getFileName()).startsWith(WorkFolder.FOLDER_NAME_PREFIX);
  }

  private static void restrictPermissions(Path folder) throws IOException {
    for (Path each : WorkFolder.listRecursively(folder)) {
      String mode =
          Files.isDirectory(each)
              ? "rwx------"
              : each.endsWith("tls/ca.crt") ? "rw-r--r--" : "rw-------";
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString(mode));
    }
  }

  /**
   * Replaces the backup's record with the newer copy, and returns that copy's number of entries.
   */
  private static long replaceRecord(
      FolderContents contents, long entries, Path newerRecord, Path work) throws IOException {
    // A symbolic link could make this node serve one of its own secret files as a tile.
    for (Path each : WorkFolder.listRecursively(newerRecord.toRealPath())) {
      if (!Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)
          && !Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException(
            each + " is not a regular file. Ask for a copy made with hotline record export.");
      }
    }
    PublicCopy.copyPublicFiles(newerRecord, work);
    Path copy = contents.config().data();
    for (String log : List.of("record", "outcomes")) {
      if (!StoredFiles.exists(work.resolve(log))) {
        throw new IOException(newerRecord + " has no " + log + "/. Ask for a complete copy.");
      }
      WorkFolder.deleteRecursively(copy.resolve(log));
      Files.move(work.resolve(log), copy.resolve(log));
    }
    restrictPermissions(copy);
    long newerEntries = contents.verifyRecord(copy);
    if (newerEntries < entries) {
      throw new IOException(
          "%s has %d entries, and the backup has %d. Restore without --record."
              .formatted(newerRecord, newerEntries, entries));
    }
    return newerEntries;
  }

  /** Disables the accounts that do not remain valid, if the review decides which those are. */
  private static ReviewedAccounts reviewAccounts(Accounts accounts, AccountReview review)
      throws IOException {
    List<Account> all;
    try {
      all = accounts.listAll();
    } catch (IOException _) {
      // A damaged file of accounts must not cost the keys and the record. The node reports it.
      return new ReviewedAccounts(List.of(), List.of(), true);
    }
    Set<String> valid = review.chooseValid(all).orElse(null);
    List<String> enabled =
        all.stream().filter(each -> !each.disabled()).map(Account::name).toList();
    if (valid == null) {
      return new ReviewedAccounts(List.of(), List.of(), !all.isEmpty());
    }
    Instant now = Instant.now();
    for (String name : enabled) {
      if (!valid.contains(name)) {
        accounts.updateAccount(name, each -> each.asDisabledAt(now));
      }
      String event = valid.contains(name) ? "restore-confirmed" : "disabled";
      AuditLog.of(accounts).append(now, event, name, "command-line");
    }
    return new ReviewedAccounts(
        enabled.stream().filter(valid::contains).toList(),
        enabled.stream().filter(each -> !valid.contains(each)).toList(),
        false);
  }

  /**
   * Disarms the credentials that may have been revoked since the backup, and returns whether any
   * await confirmation. The node creates its own tokens again when it starts.
   */
  private static boolean distrustCredentials(NodeConfig config, ReviewedAccounts accounts)
      throws IOException {
    Path copy = config.data();
    for (Path each : WorkFolder.listRecursively(copy)) {
      if (TOKEN_PATTERN.matcher(copy.relativize(each).toString()).matches()) {
        Files.delete(each);
      }
    }
    boolean needsConfirmation =
        accounts.isOpen()
            || config.sso() != null
            || PROGRAM_CREDENTIAL_FILES.stream().anyMatch(name -> Files.exists(copy.resolve(name)));
    RestoreMark mark = RestoreMark.of(Accounts.inDataFolder(copy));
    if (needsConfirmation) {
      mark.create(accounts.confirmed());
    } else {
      // The backup may have been made while an earlier restore awaited confirmation.
      boolean _ = mark.remove();
    }
    return needsConfirmation;
  }

  private static NodeRole determineRole(NodeConfig config) {
    if (!config.isHost()) {
      return NodeRole.FOLLOWER;
    }
    return config.tls().machines() == null ? NodeRole.HOST : NodeRole.HOST_OF_SEVERAL_MACHINES;
  }

  /**
   * Configures the node to join the host's existing group of machines instead of founding a second
   * one.
   */
  private static void configureToJoinGroup(Path copy) throws IOException {
    Files.writeString(
        copy.resolve(NodeConfigFile.FILE_NAME),
        NodeConfigFile.readFrom(copy).withSetting("machine-joins", true).toToml());
  }

  /**
   * Moves the restored files into the data folder. The genesis is moved last, so that no node can
   * start on an incomplete folder.
   */
  private static void moveIntoPlace(Path copy, Path data) throws IOException {
    for (Path each : WorkFolder.listRecursively(copy)) {
      WorkFolder.sync(each);
    }
    for (Path each : Backup.listSorted(copy)) {
      if (!each.endsWith(LineFolder.GENESIS_FILE)) {
        Files.move(each, data.resolve(copy.relativize(each)));
      }
    }
    WorkFolder.sync(data);
    Files.move(copy.resolve(LineFolder.GENESIS_FILE), data.resolve(LineFolder.GENESIS_FILE));
    WorkFolder.sync(data);
  }
}
