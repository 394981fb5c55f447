package hotline.node.succession;

import hotline.line.terms.Terms;
import hotline.node.keys.SecretFiles;
import hotline.node.store.StoredFiles;
import hotline.node.succession.CarriedStates.Items;
import hotline.node.succession.CarriedStates.Legs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Manages the folder {@code carry-over}, which exists if the current line continues a former one.
 * It holds the {@link CarryOver}, its {@link CarriedStates}, the {@link OtherParties}, the draft of
 * the first terms, the host's line file and the list of steps that are done. Only that list
 * changes. Both the node and the command line append to it.
 */
public final class CarryOverFolder {
  /** The folder's name in the data folder. */
  public static final String FOLDER_NAME = "carry-over";

  private static final String ITEMS_FILE = "items.json";
  private static final String OTHERS_FILE = "others.json";
  private static final String LEGS_FILE = "legs.json";
  private static final String PRIVATE_FILE = "private.json";
  private static final String TERMS_FILE = "terms.cbor";
  private static final String LINE_FILE = "host.line";
  private static final String DONE_FILE = "done";

  private final Path folder;

  public CarryOverFolder(Path dataFolder) {
    this.folder = dataFolder.resolve(FOLDER_NAME);
  }

  public boolean exists() {
    return Files.isDirectory(folder);
  }

  /** Creates the folder. The caller must sync it. */
  public void create(
      CarryOver items, CarriedStates states, OtherParties others, Terms draft, byte[] lineFile)
      throws IOException {
    SecretFiles.createEmptyFolder(folder);
    SecretFiles.write(folder.resolve(ITEMS_FILE), JsonMapper.shared().writeValueAsString(items));
    SecretFiles.write(folder.resolve(OTHERS_FILE), JsonMapper.shared().writeValueAsString(others));
    SecretFiles.write(
        folder.resolve(LEGS_FILE), JsonMapper.shared().writeValueAsString(states.legs()));
    SecretFiles.write(
        folder.resolve(PRIVATE_FILE), JsonMapper.shared().writeValueAsString(states.items()));
    SecretFiles.write(folder.resolve(DONE_FILE), "");
    Files.write(folder.resolve(TERMS_FILE), draft.encode());
    Files.write(folder.resolve(LINE_FILE), lineFile);
  }

  public CarryOver readItems() throws IOException {
    return readJson(folder.resolve(ITEMS_FILE), CarryOver.class);
  }

  /** Returns what the other parties had in effect. Release 0.3.0 did not store this. */
  public OtherParties readOtherParties() throws IOException {
    Path file = folder.resolve(OTHERS_FILE);
    return StoredFiles.exists(file) ? readJson(file, OtherParties.class) : OtherParties.NONE;
  }

  public CarriedStates readStates() throws IOException {
    Path legs = folder.resolve(LEGS_FILE);
    Path items = folder.resolve(PRIVATE_FILE);
    return new CarriedStates(
        StoredFiles.exists(legs) ? readJson(legs, Legs.class) : new Legs(Map.of()),
        StoredFiles.exists(items) ? readJson(items, Items.class) : new Items(Map.of()));
  }

  private static <T> T readJson(Path file, Class<T> type) throws IOException {
    try {
      T items = JsonMapper.shared().readValue(Files.readAllBytes(file), type);
      if (items == null) {
        throw new IOException(file + " is damaged.");
      }
      return items;
    } catch (JacksonException e) {
      throw new IOException(file + " is damaged.", e);
    }
  }

  /**
   * Returns the draft of this line's first terms: the former line's terms without the departed
   * parties.
   */
  public Terms readDraftTerms() throws IOException {
    Path file = folder.resolve(TERMS_FILE);
    return Terms.decode(Files.readAllBytes(file))
        .toOptional()
        .orElseThrow(() -> new IOException(file + " is damaged."));
  }

  public byte[] readLineFile() throws IOException {
    return Files.readAllBytes(folder.resolve(LINE_FILE));
  }

  /** Returns the codes of the steps that are done or have been dismissed. */
  public Set<String> readDone() throws IOException {
    Path file = folder.resolve(DONE_FILE);
    return StoredFiles.exists(file)
        ? new HashSet<>(Files.readAllLines(file, StandardCharsets.ISO_8859_1))
        : new HashSet<>();
  }

  /** Durably marks steps as done. */
  public void markDone(Collection<String> codes) throws IOException {
    // The leading line break ends a line that a crash has left incomplete.
    Files.writeString(
        folder.resolve(DONE_FILE),
        "\n" + String.join("\n", codes) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND,
        StandardOpenOption.SYNC);
  }
}
