package hotline.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The settings of a party whose routes have no tolerance beyond the buffers of the terms.
 *
 * <p>The fixtures of lines use them, so that a test of another subject can place its flights
 * exactly. A test of a whole day must use the product's defaults instead.
 */
public final class PreciseRoutes {
  /** The name of the section in a node's settings. */
  public static final String SECTION = "tolerances";

  /** The values of that section. */
  public static final Map<String, String> VALUES =
      Map.of("width", "0 NM", "margin", "0 s", "vertical", "0 ft");

  private PreciseRoutes() {}

  /** Adds the section to the settings in a data folder. */
  public static void setIn(Path data) throws IOException {
    Path file = data.resolve("hotline.toml");
    Files.writeString(file, toToml() + Files.readString(file));
  }

  /** Removes the section that {@link #setIn} has added, so that the product's defaults apply. */
  public static void removeFrom(Path data) throws IOException {
    Path file = data.resolve("hotline.toml");
    String settings = Files.readString(file);
    if (!settings.contains(toToml())) {
      throw new IllegalStateException(file + " lacks the precise figures");
    }
    Files.writeString(file, settings.replace(toToml(), ""));
  }

  private static String toToml() {
    return VALUES.entrySet().stream()
        .map(each -> each.getKey() + " = '" + each.getValue() + "'")
        .sorted()
        .collect(Collectors.joining(", ", SECTION + " = {", "}\n"));
  }
}
