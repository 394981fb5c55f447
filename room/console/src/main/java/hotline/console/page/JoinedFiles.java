package hotline.console.page;

import static java.util.stream.Collectors.joining;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Joins the style sheets and the classic scripts that are always loaded together. A request costs a
 * browser more time than running one of these small files.
 */
public final class JoinedFiles {
  public static final String STYLES = "joined/styles.css";

  /** The scripts that run once in a document. {@code navigate.js} knows this name. */
  public static final String FRAME_SCRIPTS = "joined/frame.js";

  /** The scripts that run again for each page that a document shows. */
  static final String PAGE_SCRIPTS = "joined/page.js";

  /** The parts of a map, which only define functions. {@code navigate.js} knows this name. */
  static final String MAP_PARTS = "joined/map.js";

  /** The parts of each joined file, in the order in which they must take effect. */
  private static final Map<String, List<String>> PARTS =
      Map.of(
          STYLES,
          List.of(
              "tokens.css",
              "console.css",
              "frame.css",
              "pages.css",
              "casework.css",
              "places.css",
              "map.css",
              "do-now.css",
              "alarm-banner.css",
              "call.css",
              "side-view.css",
              "board.css",
              "board-panel.css",
              "import.css",
              "sortie.css"),
          FRAME_SCRIPTS,
          List.of("text.js", "navigate.js", "sound.js", "call-audio.js", "call-test.js", "call.js"),
          PAGE_SCRIPTS,
          List.of("call-player.js", "keys.js", "check.js", "places.js", "selection.js"),
          MAP_PARTS,
          List.of(
              "map-tools.js",
              "map-clock.js",
              "map-feed.js",
              "map-scene.js",
              "map-menus.js",
              "time-bar.js"));

  private JoinedFiles() {}

  /** Returns the content of every joined file by its name, in the order of the names. */
  static Map<String, byte[]> read(Function<String, byte[]> reader) {
    Map<String, byte[]> contents = new TreeMap<>();
    PARTS.forEach((name, parts) -> contents.put(name, join(parts, reader)));
    return contents;
  }

  private static byte[] join(List<String> parts, Function<String, byte[]> reader) {
    return parts.stream()
        .map(part -> asPart(part, new String(reader.apply(part), StandardCharsets.UTF_8)))
        .collect(joining())
        .getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Marks a part with its name. A script gets a function of its own, so that its strict mode still
   * applies, and so that its failure does not prevent the following scripts from running.
   */
  private static String asPart(String name, String source) {
    String heading = "/* " + name + " */\n";
    return name.endsWith(".css")
        ? heading + source
        : heading
            + "try { (() => {\n"
            + ScriptModules.withoutComments(source)
            + "\n})(); } catch (error) { reportError(error); }\n";
  }
}
