package hotline.console.page;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The ES modules of the pages, which are found by following the imports of those that a page can
 * name. Instances are immutable.
 */
final class ScriptModules {
  static final String FOLDER = "modules/";

  /** The modules that a page can name. A module that is only imported needs no entry. */
  private static final List<String> ENTRY_NAMES =
      List.of(
          "console.js",
          "edited-forms.js",
          "import-counts.js",
          "on-watch.js",
          "map-chart.js",
          "map-figure.js",
          "plan-ticks.js",
          "sign-in.js",
          "track-map.js",
          "track-preview.js");

  /** All modules are in one folder, so every import has the form {@code "./name.js"}. */
  private static final Pattern IMPORT =
      Pattern.compile("(?:from|import) \"\\./([a-z0-9-]+\\.js)\";");

  /** Matches a comment that has its lines to itself. */
  private static final Pattern COMMENT =
      Pattern.compile("(?m)^ *(?://.*|/\\*\\*(?:[^*]++|\\*(?!/))*+\\*/)$");

  private final Map<String, byte[]> contents = new LinkedHashMap<>();
  private final Map<String, List<String>> imports = new HashMap<>();

  ScriptModules(Function<String, byte[]> reader) {
    ENTRY_NAMES.forEach(name -> read(FOLDER + name, reader));
  }

  private void read(String name, Function<String, byte[]> reader) {
    if (contents.containsKey(name)) {
      return;
    }
    String source = withoutComments(new String(reader.apply(name), StandardCharsets.UTF_8));
    List<String> imported =
        IMPORT.matcher(source).results().map(match -> FOLDER + match.group(1)).toList();
    contents.put(name, source.getBytes(StandardCharsets.UTF_8));
    imports.put(name, imported);
    imported.forEach(each -> read(each, reader));
  }

  /**
   * Removes the comments, which are a large part of a module because they hold its types. Every
   * line keeps its number, so an error in the browser still points to the source.
   */
  static String withoutComments(String source) {
    return COMMENT.matcher(source).replaceAll(comment -> comment.group().replaceAll("[^\n]+", ""));
  }

  /** Returns the content of every module by its name, which includes the folder. */
  Map<String, byte[]> contents() {
    return Collections.unmodifiableMap(contents);
  }

  /** Returns the modules that some scripts import, directly or indirectly. */
  Set<String> importsOf(List<String> scripts) {
    Set<String> found = new LinkedHashSet<>();
    scripts.forEach(name -> collectImports(name, found));
    return found;
  }

  private void collectImports(String name, Set<String> found) {
    for (String imported : imports.getOrDefault(name, List.of())) {
      if (found.add(imported)) {
        collectImports(imported, found);
      }
    }
  }
}
