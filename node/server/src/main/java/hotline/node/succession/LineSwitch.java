package hotline.node.succession;

import hotline.line.party.Genesis;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.keys.SecretFiles;
import hotline.node.store.DataFormat;
import hotline.node.store.DataLock;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces the line in a data folder with its successor. The files of the old line move to {@code
 * former/ID}. Everything else, such as keys, accounts, tokens and the files that the settings name,
 * stays in place.
 *
 * <p>The new line's files are first written to a temporary folder. Renaming that folder commits the
 * switch, which from then on only moves files. An interruption before the commit changes nothing.
 * After it, {@link #finishIfInterrupted} completes the switch, and no node opens the folder until
 * it has.
 */
public final class LineSwitch {
  /** The folder, within a data folder, that has a subfolder for each earlier line. */
  public static final String FORMER_LINES_FOLDER = "former";

  /**
   * The name under which the future host saves the new line file until it switches to that line.
   */
  public static final String PREPARED_LINE_FILE = "next.line";

  private static final String INCOMING_FOLDER = "incoming";

  /**
   * Matches the files and folders in a data folder that are specific to one line, and are therefore
   * moved when the line is replaced.
   */
  private static final Pattern LINE_FILE_PATTERN =
      Pattern.compile(
          "genesis\\.cbor|(record|outcomes)(\\.vkey)?|policy|confirmed\\.checkpoint|order|witness"
              + "|promises|removed|outbox|urgent|urgent\\.keys|stick|direct|received|(seen|watched|lost-volumes)\\.json|sealed"
              + "|transfers|evidence|parties|carry-over|next\\.line|calls|recordings"
              + "|.*\\.db(-wal|-shm|-journal)?|\\..*\\.db\\.(copy|restored)");

  /**
   * The folders that get the suffix {@code .old} when they move to the former line's folder, so
   * that a node that is started on the former line neither calls the other parties nor submits
   * anything.
   */
  private static final Set<String> DISABLED_FOLDER_NAMES =
      Set.of("parties", CarryOverFolder.FOLDER_NAME);

  /**
   * A placeholder for the host's address, for a node that must stay offline. Nothing listens on
   * port 1.
   */
  private static final String UNREACHABLE_ADDRESS = "http://127.0.0.1:1";

  private LineSwitch() {}

  /** Writes the files of the new line. */
  public interface NewLineWriter {
    /** Writes the files to an empty folder, under the names that they have in a data folder. */
    void writeTo(Path folder) throws IOException;
  }

  /**
   * Receives a call after each step that changes the data folder. Tests use it to interrupt a
   * switch.
   */
  interface StepListener {
    void onStep() throws IOException;
  }

  /** Returns the folder that holds, or will hold, the former line with the given id. */
  public static Path formerLineFolder(Path data, String lineId) {
    return data.resolve(FORMER_LINES_FOLDER).resolve(lineId.substring(0, 16));
  }

  /**
   * Returns settings with which a node can read its data folder, but has no feeds and knows no
   * address of another party.
   */
  public static NodeConfigFile isolatedSettings(NodeConfig config, String host) {
    NodeConfigFile settings =
        NodeConfigFile.forParty(config.party())
            .withSetting("node", config.node())
            .withSetting("mode", config.mode().name().toLowerCase(Locale.ROOT))
            .withSetting("posts", config.posts());
    return host.equals(config.party())
        ? settings
        : settings.withSetting("host", host).withSetting("follow", UNREACHABLE_ADDRESS);
  }

  /**
   * Switches a data folder to a new line.
   *
   * @throws IOException if the folder's node is running, or a file cannot be written
   */
  public static void run(NodeConfig config, NewLineWriter writer) throws IOException {
    run(config, writer, () -> {});
  }

  static void run(NodeConfig config, NewLineWriter writer, StepListener listener)
      throws IOException {
    Path data = config.data();
    try (DataLock _ = DataLock.acquireAndUpgrade(data)) {
      Path draft = data.resolve(LineFolder.SWITCH_FOLDER + ".new");
      deleteRecursively(draft);
      writer.writeTo(Files.createDirectories(draft.resolve(INCOMING_FOLDER)));
      DataFormat.upgrade(draft.resolve(INCOMING_FOLDER));
      prepareFormerLineFolder(config, draft);
      // Delete the cached snapshots, because the former line's folder will lack their signing key.
      deleteRecursively(data.resolve("cache"));
      for (Path each : listRecursively(draft)) {
        sync(each);
      }
      listener.onStep();
      move(draft, data.resolve(LineFolder.SWITCH_FOLDER), listener);
      finish(data, listener);
    }
  }

  /**
   * Creates the keys and settings with which a node can display the former line. The former line's
   * folder gets the disclosure secret, which is needed to read the old notices, but no key that any
   * party accepts.
   */
  private static void prepareFormerLineFolder(NodeConfig config, Path draft) throws IOException {
    Path data = config.data();
    Genesis genesis = new LineFolder(data).readGenesis().orElseThrow();
    String lineId = genesis.lineId().toString();
    if (StoredFiles.exists(formerLineFolder(data, lineId))) {
      throw new IOException(formerLineFolder(data, lineId) + " already exists. Move it elsewhere.");
    }
    Path former = Files.createDirectories(formerLineFolder(draft, lineId));
    DataFormat.upgrade(former);
    SecureRandom random = new SecureRandom();
    PartyKeys keys = PartyKeys.openOrGenerate(data.resolve("keys"), random);
    PartyKeys _ =
        PartyKeys.regenerateNonRootKeys(former.resolve("keys"), keys.root().publicKey(), random);
    Path secret = Path.of("keys", "disclosure.secret");
    SecretFiles.replace(former.resolve(secret), Files.readString(data.resolve(secret)));
    // A node that regarded itself as the host would sign checkpoints with the wrong key.
    String host =
        config.isHost()
            ? genesis.parties().stream()
                .filter(each -> !each.equals(config.party()))
                .findFirst()
                .orElseThrow()
            : config.hostParty();
    SecretFiles.write(
        former.resolve(NodeConfigFile.FILE_NAME), isolatedSettings(config, host).toToml());
    SecretFiles.write(
        former.resolve(NodeConfigFile.FILE_NAME + ".old"),
        Files.readString(data.resolve(NodeConfigFile.FILE_NAME)));
  }

  /** Completes a switch that was committed and then interrupted. Otherwise does nothing. */
  public static void finishIfInterrupted(Path data) throws IOException {
    if (Files.isDirectory(data.resolve(LineFolder.SWITCH_FOLDER))) {
      try (DataLock _ = DataLock.acquire(data)) {
        finish(data, () -> {});
      }
    }
  }

  private static void finish(Path data, StepListener listener) throws IOException {
    Path work = data.resolve(LineFolder.SWITCH_FOLDER);
    // While the former line's folder is still in the work folder, no file of the new line has been
    // moved into the data folder, so every matching file belongs to the former line.
    for (Path former : list(work.resolve(FORMER_LINES_FOLDER))) {
      for (Path each : list(data)) {
        String name = String.valueOf(each.getFileName());
        if (LINE_FILE_PATTERN.matcher(name).matches()) {
          String suffix = DISABLED_FOLDER_NAMES.contains(name) ? ".old" : "";
          move(each, former.resolve(name + suffix), listener);
        }
      }
      Files.createDirectories(data.resolve(FORMER_LINES_FOLDER));
      sync(data);
      move(former, data.resolve(work.relativize(former)), listener);
    }
    for (Path each : list(work.resolve(INCOMING_FOLDER))) {
      // Hidden folders hold only the temporary files of atomic writes.
      if (!Files.isHidden(each)) {
        move(each, data.resolve(String.valueOf(each.getFileName())), listener);
      }
    }
    deleteRecursively(work);
    sync(data);
  }

  private static void move(Path from, Path to, StepListener listener) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    sync(to.toAbsolutePath().resolveSibling(""));
    sync(from.toAbsolutePath().resolveSibling(""));
    listener.onStep();
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    if (!StoredFiles.exists(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    }
  }

  private static List<Path> listRecursively(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.sorted().toList();
    }
  }

  private static void deleteRecursively(Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      for (Path each : listRecursively(folder).reversed()) {
        Files.delete(each);
      }
    }
  }
}
