package hotline.node.service.incident;

import hotline.api.view.casefile.EvidenceViews.TransferState;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.node.store.StoredFiles;
import hotline.record.merkle.Hash;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder {@code transfers} of a node.
 *
 * <p>{@code from/PARTY/DIGEST} is a file that the party has sent and that matched its seal. An
 * unfinished file has a dot before its name, so backups omit it. {@code to/PARTY/DIGEST.json} is
 * the state of a file that an officer has handed over.
 *
 * <p>This class is thread-safe, provided that each party's files are written by one thread at a
 * time.
 */
public final class TransferFolder {
  private static final String DIGEST_PATTERN = "[0-9a-f]{64}";
  private static final String STATE_SUFFIX = ".json";

  /** The number of a party's unfinished files that are kept while smaller ones overtake them. */
  private static final int UNFINISHED_FILES_MAX = 4;

  /**
   * The stored state of a file that is handed over.
   *
   * @param receipt the receiver's signed EVIDENCE_RECEIPT in Base64; empty until it has arrived
   */
  record Outgoing(
      String party,
      String digest,
      long bytes,
      String disclosure,
      TransferState state,
      long sinceMs,
      String receipt) {
    Outgoing {
      Stream.of(party, digest, disclosure, state, receipt).forEach(Objects::requireNonNull);
    }

    Outgoing withState(TransferState next, long atMs, String nextReceipt) {
      return new Outgoing(party, digest, bytes, disclosure, next, atMs, nextReceipt);
    }
  }

  private final Path root;

  public TransferFolder(Path dataFolder) {
    root = dataFolder.resolve("transfers");
  }

  Path received(String party, Hash digest) {
    return root.resolve("from").resolve(party).resolve(digest.hex());
  }

  /** Returns the copies of a file that other parties have sent. */
  List<Path> copiesOf(Hash digest) throws IOException {
    return list(root.resolve("from")).stream()
        .map(party -> party.resolve(digest.hex()))
        .filter(Files::exists)
        .toList();
  }

  /** Returns the complete files that a party has sent. */
  List<Path> receivedFrom(String party) throws IOException {
    return list(root.resolve("from").resolve(party)).stream()
        .filter(each -> isNamed(each, ""))
        .toList();
  }

  /**
   * Returns where a file is assembled. If the party has too many unfinished files, those with the
   * fewest bytes are deleted.
   */
  Path beginReceiving(String party, Hash digest) throws IOException {
    Path folder = createFolder("from", party);
    Path unfinished = unfinished(party, digest);
    Map<Path, Long> others = new HashMap<>();
    for (Path each : list(folder)) {
      if (each.getFileName().toString().matches("[.]" + DIGEST_PATTERN)
          && !each.equals(unfinished)) {
        others.put(each, Files.size(each));
      }
    }
    while (others.size() >= UNFINISHED_FILES_MAX) {
      Path smallest = Collections.min(others.entrySet(), Map.Entry.comparingByValue()).getKey();
      Files.delete(smallest);
      others.remove(smallest);
    }
    return unfinished;
  }

  private Path unfinished(String party, Hash digest) {
    return received(party, digest).resolveSibling("." + digest.hex());
  }

  /** Deletes what a party has sent of a file, and returns whether the whole file was there. */
  boolean deleteReceived(String party, Hash digest) throws IOException {
    Files.deleteIfExists(unfinished(party, digest));
    return Files.deleteIfExists(received(party, digest));
  }

  /** Stores a complete file. It is durable when this method returns. */
  void storeReceived(String party, Hash digest, byte[] content) throws IOException {
    StoredFiles.replace(createFolder("from", party), digest.hex(), content);
    Files.setPosixFilePermissions(
        received(party, digest), PosixFilePermissions.fromString("rw-------"));
  }

  /** Stores the state of a transfer. It is durable when this method returns. */
  void save(Outgoing transfer) throws IOException {
    Path folder = createFolder("to", transfer.party());
    stateFile(folder.resolve(transfer.digest() + STATE_SUFFIX)).write(transfer);
  }

  /**
   * Renames the states of cancelled transfers, which had a suffix of their own up to release
   * 0.11.0. If a transfer has both files, it has been begun again.
   */
  void migrate() throws IOException {
    for (Path each : listBelow("to", ".cancelled")) {
      Path state =
          each.resolveSibling(each.getFileName().toString().replace(".cancelled", STATE_SUFFIX));
      if (StoredFiles.exists(state)) {
        Files.delete(each);
      } else {
        Files.move(each, state, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  /**
   * Returns whether a file has been sent, and every one of its transfers was cancelled. A state
   * that cannot be read counts as cancelled, so that it never causes a disclosure.
   */
  boolean isCancelled(Hash digest) throws IOException {
    List<Path> states =
        list(root.resolve("to")).stream()
            .map(party -> party.resolve(digest.hex() + STATE_SUFFIX))
            .filter(Files::exists)
            .toList();
    return !states.isEmpty()
        && read(states, _ -> {}).stream().allMatch(it -> it.state() == TransferState.CANCELLED);
  }

  /** Returns the states that can be read, and reports each of the others. */
  List<Outgoing> readOutgoing(Consumer<IOException> damageListener) throws IOException {
    return read(listBelow("to", STATE_SUFFIX), damageListener);
  }

  private static List<Outgoing> read(List<Path> files, Consumer<IOException> damageListener) {
    List<Outgoing> all = new ArrayList<>();
    for (Path each : files) {
      try {
        stateFile(each).read().ifPresent(all::add);
      } catch (IOException e) {
        damageListener.accept(e);
      }
    }
    return all;
  }

  /** Returns whether any file has been handed over or has arrived. */
  public boolean exists() throws IOException {
    return StoredFiles.exists(root);
  }

  /** Reads every file, and returns a description of each one that is damaged. */
  public List<String> findDamage() throws IOException {
    List<String> damage = new ArrayList<>();
    var _ = readOutgoing(e -> damage.add(StoredFiles.describeFileError(e)));
    for (Path each : listBelow("from", "")) {
      if (!IntactFiles.checkNow(each)) {
        damage.add(each + " no longer matches its seal. Ask that party to hand it over again.");
      }
    }
    return damage;
  }

  private static OwnerOnlyJsonFile<Outgoing> stateFile(Path file) {
    return new OwnerOnlyJsonFile<>(file, Outgoing.class, "Hand that evidence over again.");
  }

  private Path createFolder(String direction, String party) throws IOException {
    Path folder = root.resolve(direction).resolve(party);
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      for (Path parent : List.of(root.resolve(direction), root, root.resolve(".."))) {
        sync(parent);
      }
    }
    return folder;
  }

  private static void sync(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private List<Path> listBelow(String direction, String suffix) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path party : list(root.resolve(direction))) {
      list(party).stream().filter(each -> isNamed(each, suffix)).forEach(files::add);
    }
    return files;
  }

  private static boolean isNamed(Path file, String suffix) {
    return file.getFileName().toString().matches(DIGEST_PATTERN + Pattern.quote(suffix));
  }

  private static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }
}
