package hotline.cli.setup;

import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.SettingKey;
import hotline.node.keys.LineFolder;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * Adds a command line flag for each of a node's settings. A flag overrides the settings file, which
 * overrides the default.
 */
public final class NodeSettings {
  public static final String COST_OF_EXACT =
      "If your flights are exact, any other party can obtain their whole routes, even without declaring a flight.";
  public static final String COST_OF_BROAD =
      "If they are broad, it learns only blocks of about 30 NM, but your officers have many times as many conflicts to resolve.";

  private static final String DISCLOSURE_KEY = "disclosure";

  private final Map<String, OptionSpec> flags = new LinkedHashMap<>();

  @Spec
  void addFlags(CommandSpec spec) {
    for (SettingKey key : SettingKey.topLevelKeys()) {
      if (!key.setting().flag().isEmpty()) {
        OptionSpec flag = buildOption(key);
        flags.put(key.name(), flag);
        spec.addOption(flag);
      }
    }
  }

  private static OptionSpec buildOption(SettingKey key) {
    List<String> flagAndLabel = List.of(key.setting().flag().split(" ", 2));
    String defaultValue = key.setting().defaultValue().replaceAll("[\\['\\]]|false", "");
    boolean hasDefault = !defaultValue.isEmpty() && !key.name().equals(DISCLOSURE_KEY);
    String help = key.setting().help() + (hasDefault ? " Default: " + defaultValue + "." : "");
    OptionSpec.Builder flag = OptionSpec.builder(flagAndLabel.getFirst()).type(key.type());
    if (key.type() == List.class || key.type() == Map.class) {
      flag.auxiliaryTypes(String.class, String.class);
      help += " May be repeated.";
    }
    return flag.paramLabel(flagAndLabel.getLast()).description(help).build();
  }

  /** Returns the settings file in {@code data}, overridden by the flags. Writes nothing. */
  public NodeConfigFile readWithOverrides(Path data) throws IOException {
    NodeConfigFile all = NodeConfigFile.readFrom(data);
    for (var flag : flags.entrySet()) {
      all = all.withSetting(flag.getKey(), flag.getValue().getValue());
    }
    return all;
  }

  /**
   * Returns the complete settings for a node on {@code data}, from the flags, the settings file and
   * the defaults. If there is no settings file, writes one with a comment for every key.
   *
   * @throws IOException if the settings are invalid or cannot be written; the message is suitable
   *     for the user
   */
  public NodeConfig loadConfig(Path data) throws IOException {
    if (Files.isRegularFile(data)) {
      throw new IOException(data + " is a file: give a folder for the node's data.");
    }
    NodeConfigFile all = readWithOverrides(data);
    NodeConfig config;
    if (!all.values().has("party") && !StoredFiles.exists(data.resolve(NodeConfigFile.FILE_NAME))) {
      throw new IOException(
          data
              + " has no settings yet, so its party is unknown: give --party NAME, or"
              + " another folder.");
    }
    try {
      config = all.toNodeConfigDespitePartErrors(data);
    } catch (IllegalArgumentException e) {
      throw new IOException(withSettingsFile(data, all, String.valueOf(e.getMessage())), e);
    }
    requireDisclosureInNewFolder(data, all);
    try {
      Files.createDirectories(data);
      all.writeIfAbsent(data);
    } catch (AccessDeniedException | FileAlreadyExistsException e) {
      throw new IOException("Cannot write in " + data + ": give a writable folder.", e);
    } catch (IOException e) {
      throw new IOException(StoredFiles.describeFileError(data, e), e);
    }
    return config;
  }

  /** Refuses settings in which nobody has chosen between exact and broad flights. */
  public static void requireDisclosure(NodeConfigFile settings) throws IOException {
    if (!settings.values().has(DISCLOSURE_KEY)) {
      throw choiceMissing("Add --disclosure exact or --disclosure broad.");
    }
  }

  /**
   * Requires the choice before a settings file or the keys are created. Only a folder that already
   * has both may lack it, and its flights are then exact.
   */
  private static void requireDisclosureInNewFolder(Path data, NodeConfigFile settings)
      throws IOException {
    Path file = data.resolve(NodeConfigFile.FILE_NAME);
    if (!StoredFiles.exists(file)) {
      requireDisclosure(settings);
    } else if (!StoredFiles.exists(data.resolve("keys"))
        && !StoredFiles.exists(data.resolve(LineFolder.GENESIS_FILE))
        && !NodeConfigFile.readFrom(data).values().has(DISCLOSURE_KEY)) {
      // A flag is not enough, because it is never written to an existing file.
      throw choiceMissing("Set disclosure = \"exact\" or \"broad\" in " + file + ".");
    }
  }

  private static IOException choiceMissing(String remedy) {
    return new IOException(String.join(" ", remedy, COST_OF_EXACT, COST_OF_BROAD));
  }

  /**
   * Prefixes an error with the path of the settings file if the invalid value comes from that file.
   * Every error begins with the key of the setting.
   */
  private String withSettingsFile(Path data, NodeConfigFile settings, String error) {
    String key = error.split(":", 2)[0];
    OptionSpec flag = flags.get(key);
    return settings.values().has(key) && (flag == null || flag.getValue() == null)
        ? data.resolve(NodeConfigFile.FILE_NAME) + ": " + error
        : error;
  }
}
