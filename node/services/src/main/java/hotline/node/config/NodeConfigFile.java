package hotline.node.config;

import hotline.node.base.TextFiles;
import hotline.node.store.DataFormat;
import hotline.node.store.StoredFiles;
import hotline.text.json.ParserFactories;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.toml.TomlFactory;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * The settings from one source: a TOML file or the flags. Unknown keys are rejected, so that a
 * misspelt key does not silently leave the default in effect.
 *
 * @param values the settings, which must not be modified
 */
public record NodeConfigFile(ObjectNode values) {
  /** The file's name in the data folder. */
  public static final String FILE_NAME = StoredFiles.SETTINGS_FILE_NAME;

  private static final TomlMapper TOML_MAPPER =
      TomlMapper.builder(ParserFactories.configure(TomlFactory.builder()).build())
          .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /** An instance in which no key is set. */
  public static final NodeConfigFile EMPTY = new NodeConfigFile(TOML_MAPPER.createObjectNode());

  /** Parses TOML text. If it is invalid, the exception has a one-line description of the error. */
  public static NodeConfigFile parse(String toml) {
    try {
      NodeConfigFile file = new NodeConfigFile((ObjectNode) TOML_MAPPER.readTree(toml));
      Settings _ = file.bindToSettings();
      return file;
    } catch (JacksonException e) {
      var location = e.getLocation();
      String locationPrefix =
          location == null || location.getLineNr() < 1
              ? ""
              : "line " + location.getLineNr() + ", column " + location.getColumnNr() + ": ";
      throw new IllegalArgumentException(locationPrefix + e.getOriginalMessage(), e);
    }
  }

  /**
   * Reads the settings file in the given data folder, or returns {@link #EMPTY} if there is none.
   */
  public static NodeConfigFile readFrom(Path dataDirectory) throws IOException {
    // The settings of a newer release would otherwise be reported as misspelt.
    DataFormat.requireSupported(dataDirectory);
    Path file = dataDirectory.resolve(FILE_NAME);
    try {
      return StoredFiles.exists(file) ? parse(TextFiles.read(file)) : EMPTY;
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  /** Returns settings in which only the party is set. */
  public static NodeConfigFile forParty(String party) {
    return EMPTY.withSetting("party", party);
  }

  /** Returns a copy with the given key set, or this instance if the value is null. */
  public NodeConfigFile withSetting(String key, @Nullable Object value) {
    return value == null
        ? this
        : new NodeConfigFile(values.deepCopy().set(key, TOML_MAPPER.valueToTree(value)));
  }

  /** Returns a copy with the given addresses of the other parties' nodes. */
  public NodeConfigFile withPeers(Map<String, List<URI>> addresses) {
    Map<String, String> peers = new TreeMap<>();
    addresses.forEach((party, all) ->
        peers.put(party, all.stream().map(URI::toString).collect(Collectors.joining(" "))));
    return withSetting("peers", peers);
  }

  /** Returns a copy that gives a party's profile, and no other party's. */
  public NodeConfigFile withProfile(String party, PartyProfile profile) {
    ObjectNode others = values.deepCopy();
    others.remove("profiles");
    return new NodeConfigFile(others)
        .withSetting("profiles", profile == PartyProfile.URGENT ? Map.of(party, "urgent") : null);
  }

  /** Returns these settings, with the keys that they do not set taken from {@code fallback}. */
  public NodeConfigFile withFallback(NodeConfigFile fallback) {
    return new NodeConfigFile(fallback.values.deepCopy().setAll(values));
  }

  /**
   * Applies the defaults and validates the result.
   *
   * @throws IllegalArgumentException if the settings are invalid
   */
  public NodeConfig toNodeConfig(Path dataDirectory) {
    NodeConfig config = toNodeConfigDespitePartErrors(dataDirectory);
    if (!config.partErrors().isEmpty()) {
      throw new IllegalArgumentException(config.partErrors().getFirst());
    }
    return config;
  }

  /**
   * Works like {@link #toNodeConfig}, but accepts {@linkplain NodeConfig#partErrors errors} despite
   * which a node must start.
   */
  public NodeConfig toNodeConfigDespitePartErrors(Path dataDirectory) {
    return bindToSettings().toNodeConfig(dataDirectory);
  }

  /** Returns the party's own base map, if one is set. Only the console reads this file. */
  public Optional<Path> baseMapFile(Path dataDirectory) {
    return Optional.ofNullable(bindToSettings().baseMap()).map(dataDirectory::resolve);
  }

  /** Returns whether the administration page is switched on. Only the console needs to know. */
  public boolean hasAdminPage() {
    return bindToSettings().adminPage();
  }

  /** Returns whether the user accepts that other nodes are served without authentication. */
  public boolean allowsPlainPeers() {
    return bindToSettings().plainPeers();
  }

  private Settings bindToSettings() {
    try {
      return TOML_MAPPER.treeToValue(
          withDefaults(values, SettingKey.topLevelKeys()), Settings.class);
    } catch (UnrecognizedPropertyException e) {
      List<String> known = e.getKnownPropertyIds().stream().map(String::valueOf).sorted().toList();
      throw new IllegalArgumentException(
          keyPathPrefix(e) + "no such setting; there are " + String.join(", ", known), e);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(keyPathPrefix(e) + "give " + describeExpectedType(e), e);
    }
  }

  private static String describeExpectedType(JacksonException e) {
    Class<?> type = e instanceof MismatchedInputException other ? other.getTargetType() : null;
    return switch (type == null ? "" : type.getSimpleName()) {
      case "String" -> "a string in quotes";
      case "Boolean" -> "true or false";
      case "", "Integer" -> "a small whole number";
      case "List", "ArrayList" -> "a list, like [\"a\", \"b\"]";
      default -> "a table: its name in [ ], and its keys below";
    };
  }

  private static String keyPathPrefix(JacksonException e) {
    return e.getPath().stream()
        .map(JacksonException.Reference::getPropertyName)
        .filter(Objects::nonNull)
        .collect(Collectors.joining(": ", "", ": "));
  }

  private static ObjectNode withDefaults(ObjectNode explicitValues, List<SettingKey> keys) {
    ObjectNode all = explicitValues.deepCopy();
    for (SettingKey key : keys) {
      if (!key.defaultValue().isEmpty()) {
        all.putIfAbsent(key.name(), parseTomlValue(key.defaultValue()));
      }
      if (all.get(key.name()) instanceof ObjectNode table) {
        all.set(key.name(), withDefaults(table, key.nestedKeys()));
      }
    }
    return all;
  }

  private static JsonNode parseTomlValue(String toml) {
    return TOML_MAPPER.readTree("value = " + toml).get("value");
  }

  /** Returns these settings as TOML, with a comment for each key. Unset keys are commented out. */
  public String toToml() {
    return "# Settings of a Hotline node. Flags of the command line override them.\n"
        + formatSettings("", values, SettingKey.topLevelKeys());
  }

  private static String formatSettings(
      String tablePrefix, JsonNode explicitValues, List<SettingKey> keys) {
    StringBuilder text = new StringBuilder();
    for (SettingKey key : keys) {
      JsonNode explicitValue = explicitValues.path(key.name());
      boolean isSection = !key.nestedKeys().isEmpty();
      JsonNode shown =
          explicitValue.isMissingNode() || isSection
              ? parseTomlValue(key.example())
              : explicitValue;
      String lines = formatTomlEntry(tablePrefix, key.name(), shown);
      text.append("\n# ").append(key.setting().help()).append('\n');
      text.append(explicitValue.isMissingNode() ? lines.replaceAll("(?m)^", "#") : lines);
      text.append(formatSettings(key.name() + ".", explicitValue, key.nestedKeys()));
    }
    return text.toString();
  }

  /** Formats one key as TOML. Strings, numbers and arrays have the same syntax as in JSON. */
  private static String formatTomlEntry(String tablePrefix, String key, JsonNode value) {
    String name = key.matches("[\\w-]+") ? key : TOML_MAPPER.valueToTree(key).toString();
    if (!value.isObject()) {
      return name + " = " + value + "\n";
    }
    return value
        .propertyStream()
        .map(each -> formatTomlEntry(tablePrefix + name + ".", each.getKey(), each.getValue()))
        .collect(Collectors.joining("", "[" + tablePrefix + name + "]\n", ""));
  }

  /** Writes the settings file atomically into {@code dataDirectory}, unless it already exists. */
  public void writeIfAbsent(Path dataDirectory) throws IOException {
    if (!StoredFiles.exists(dataDirectory.resolve(FILE_NAME))) {
      StoredFiles.replace(dataDirectory, FILE_NAME, toToml().getBytes(StandardCharsets.UTF_8));
    }
  }
}
