package hotline.cli.features;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records the fixtures {@code folders.zip}, {@code openapi.json} and {@code cli.txt} of a release.
 * The arguments are the release's {@code hotline.jar}, and a new folder for the results.
 */
final class FixtureRecorder {
  private static final Pattern SUBCOMMAND_PATTERN = Pattern.compile("(?m)^  ([a-z][a-z-]*)");

  /** Matches what no check needs: the departed host, logs, and files that a node creates again. */
  private static final Pattern OMITTED_PATH_PATTERN =
      Pattern.compile("north(/.*)?|\\w+\\.log|.*/(reserve|api\\.url)");

  private FixtureRecorder() {}

  public static void main(String[] args) throws Exception {
    Path results = Files.createDirectory(Path.of(args[1]).toAbsolutePath());
    Path line = Files.createDirectory(results.resolve("line"));
    try (ReleaseBuild release = new ReleaseBuild(Path.of(args[0]));
        LineSite site = new LineSite(release, line)) {
      EveryFeatureWriter.write(site);
      pack(line, results.resolve("folders.zip"));
      System.out.println("The time at which the stored data is valid: " + Instant.now());
      site.start("east");
      String token = "Bearer " + site.read("east/api.token");
      Files.writeString(
          results.resolve("openapi.json"),
          site.visit("east").get("/line/v1/openapi.json", "Authorization", token).body());
      Files.writeString(results.resolve("cli.txt"), collectHelp(release, ""));
    }
  }

  /** Returns the help of a command, followed by that of its subcommands. */
  private static String collectHelp(Build release, String command) throws IOException {
    String help = release.run(List.of((command + "--help").split(" "))).out();
    StringBuilder all = new StringBuilder("$ hotline " + command + "--help\n" + help);
    int list = help.indexOf("\nCommands:");
    if (list >= 0) {
      String entries = help.substring(list + 1).split("\n(?! )", 2)[0];
      for (var name : SUBCOMMAND_PATTERN.matcher(entries).results().toList()) {
        all.append(collectHelp(release, command + name.group(1) + " "));
      }
    }
    return all.toString();
  }

  private static void pack(Path folder, Path file) throws IOException {
    Map<String, Boolean> options = Map.of("create", true, "enablePosixFileAttributes", true);
    try (FileSystem zip = FileSystems.newFileSystem(file, options);
        Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.skip(1).toList()) {
        String name = folder.relativize(path).toString();
        if (!OMITTED_PATH_PATTERN.matcher(name).matches()) {
          Path copy = Files.copy(path, zip.getPath(name));
          Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(path));
        }
      }
    }
  }
}
