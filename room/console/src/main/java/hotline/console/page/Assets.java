package hotline.console.page;

import hotline.api.page.Pages;
import hotline.atlas.BaseMap;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The style sheets, scripts and other static files. Each path contains the file's digest, so
 * browsers can cache it indefinitely.
 *
 * <p>A missing picture or map library is logged, and its path is answered with 404. The console's
 * own scripts and style sheets are required, because a page without them could fail to raise an
 * alarm.
 */
public final class Assets {
  private static final System.Logger LOG = System.getLogger(Assets.class.getName());

  /** The scripts of a map, in the order in which they must run. */
  static final List<String> MAP_SCRIPTS =
      List.of("ol.js", JoinedFiles.MAP_PARTS, "modules/map-chart.js", "air-picture.js");

  /** The style sheets and scripts that are neither modules nor parts of {@link JoinedFiles}. */
  private static final List<String> SEPARATE_CODE_NAMES =
      List.of(
          "urgent.js",
          "theme.js",
          "stream.js",
          "call-worker.js",
          "call-worklet.js",
          "air-picture.js",
          "side-view.js",
          "draw.js",
          "terms-map.js",
          "evidence.js",
          "help.css");

  /** The files that rarely change with the code, and therefore have a digest of their own. */
  private static final List<String> INDEPENDENT_NAMES =
      List.of("ol.js", "icon.svg", "help/watch.png", "help/stop.png");

  /** The only OpenLayers file that is served, directly from its WebJar. */
  private static final String OPENLAYERS_RESOURCE_PATH =
      "/META-INF/resources/webjars/ol/10.7.0/dist/ol.js";

  /** The program's own files, once they have been read. All consoles of a process share them. */
  private static @Nullable Assets shipped;

  private final Map<String, String> pathsByName;
  private final Map<String, Pages.Response> responsesByPath;
  private final ScriptModules modules;
  private final Backdrop backdrop;

  public Assets() {
    this(null);
  }

  /** Creates the assets of a node whose party may have its own base map. */
  public Assets(@Nullable BaseMap baseMap) {
    Assets files = readShippedOnce();
    pathsByName = files.pathsByName;
    responsesByPath = files.responsesByPath;
    modules = files.modules;
    backdrop = new Backdrop(baseMap);
  }

  /** Creates the assets from a reader, which throws {@link UncheckedIOException} if it fails. */
  Assets(@Nullable BaseMap baseMap, Function<String, byte[]> reader) {
    pathsByName = new HashMap<>();
    responsesByPath = new HashMap<>();
    backdrop = new Backdrop(baseMap);
    modules = new ScriptModules(reader);
    for (String name : INDEPENDENT_NAMES) {
      try {
        byte[] bytes = reader.apply(name);
        add(name, bytes, shortDigest(List.of(bytes)));
      } catch (UncheckedIOException e) {
        LOG.log(System.Logger.Level.ERROR, e.getMessage());
        pathsByName.put(name, "/assets/missing/" + name);
      }
    }
    // The code shares one digest, because modules import each other by relative paths, and because
    // an open page compares that digest to detect an upgrade of the node.
    Map<String, byte[]> code = new LinkedHashMap<>(modules.contents());
    code.putAll(JoinedFiles.read(reader));
    SEPARATE_CODE_NAMES.forEach(name -> code.put(name, reader.apply(name)));
    String digest = shortDigest(code.values());
    code.forEach((name, bytes) -> add(name, bytes, digest));
  }

  private static synchronized Assets readShippedOnce() {
    if (shipped == null) {
      shipped = new Assets(null, Assets::readResource);
    }
    return shipped;
  }

  private void add(String name, byte[] bytes, String digest) {
    String path = "/assets/" + digest + "/" + name;
    pathsByName.put(name, path);
    responsesByPath.put(path, Pages.Response.of(200, mediaTypeOf(name), bytes));
  }

  public static boolean isModule(String name) {
    return name.startsWith(ScriptModules.FOLDER);
  }

  private static String mediaTypeOf(String name) {
    return switch (name.substring(name.lastIndexOf('.') + 1)) {
      case "css" -> "text/css; charset=utf-8";
      case "js" -> "text/javascript; charset=utf-8";
      case "json" -> "application/json";
      case "png" -> "image/png";
      case "svg" -> "image/svg+xml";
      default -> throw new IllegalArgumentException(name);
    };
  }

  public String versionedPath(String name) {
    return Objects.requireNonNull(pathsByName.get(name), name);
  }

  /**
   * Returns the paths of the modules that some scripts import. A page names them, so that the
   * browser need not discover them one round trip after another.
   */
  public List<String> importedPaths(List<String> scripts) {
    return modules.importsOf(scripts).stream().map(this::versionedPath).toList();
  }

  public Optional<Pages.Response> findResponse(String path) {
    return Optional.ofNullable(responsesByPath.get(path)).or(() -> backdrop.findShippedTile(path));
  }

  public Backdrop backdrop() {
    return backdrop;
  }

  private static String resourceName(String name) {
    return name.equals("ol.js") ? OPENLAYERS_RESOURCE_PATH : name;
  }

  static byte[] readResource(String name) {
    try (InputStream in = Assets.class.getResourceAsStream(resourceName(name))) {
      if (in == null) {
        throw new FileNotFoundException(name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The file " + name + " is missing from the program, or damaged. Install Hotline again.",
          e);
    }
  }

  private static String shortDigest(Collection<byte[]> contents) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      contents.forEach(digest::update);
      return HexFormat.of().formatHex(digest.digest(), 0, 6);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }
}
