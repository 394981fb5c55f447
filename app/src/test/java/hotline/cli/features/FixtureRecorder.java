package hotline.cli.features;

import hotline.cli.Cli.CommandResult;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records the ZIP files, {@code openapi.json} and {@code cli.txt} of a release. The arguments are
 * the release's {@code hotline.jar}, a new folder for the results, and the names of the ZIP files
 * that are wanted besides {@code folders}, without their extension.
 */
final class FixtureRecorder {
  private static final Pattern SUBCOMMAND_PATTERN = Pattern.compile("(?m)^  ([a-z][a-z-]*)");

  /** Matches what no check needs: the departed host, logs, and files that a node creates again. */
  private static final Pattern OMITTED_PATH_PATTERN =
      Pattern.compile("north(/.*)?|\\w+\\.log|.*/(reserve|api\\.url)");

  private FixtureRecorder() {}

  public static void main(String[] args) throws Exception {
    Path results = Files.createDirectory(Path.of(args[1]).toAbsolutePath());
    List<String> names = List.of(args).subList(2, args.length);
    try (ReleaseBuild release = new ReleaseBuild(Path.of(args[0]))) {
      if (names.contains("trial")) {
        Path folder = Files.createDirectory(results.resolve("trial"));
        TrialFixture.write(release, folder);
        pack(folder);
      }
      for (FixtureLine line : FixtureLine.values()) {
        if (line == FixtureLine.FOLDERS || names.contains(line.fileName())) {
          Path folder = Files.createDirectory(results.resolve(line.fileName()));
          try (LineSite site = new LineSite(new WithSmallBackups(release, folder), folder)) {
            line.write(site);
          }
          pack(folder);
        }
      }
      System.out.println("The time at which the stored data is valid: " + Instant.now());
      try (LineSite site = new LineSite(release, results.resolve("folders"))) {
        site.start("east");
        String token = "Bearer " + site.read("east/api.token");
        Files.writeString(
            results.resolve("openapi.json"),
            site.visit("east").get("/line/v1/openapi.json", "Authorization", token).body());
      }
      Files.writeString(results.resolve("cli.txt"), collectHelp(release, ""));
    }
  }

  /** A release whose backups contain no repeated tiles. */
  private record WithSmallBackups(Build release, Path line) implements Build {
    @Override
    public CommandResult run(List<String> arguments) throws IOException {
      if (arguments.getFirst().equals("backup")) {
        deleteRepeatedTiles(line.resolve("south"));
      }
      return release.run(arguments);
    }

    @Override
    public Closeable startNode(Path data) throws IOException {
      return release.startNode(data);
    }

    @Override
    public InstantSource clock() {
      return release.clock();
    }
  }

  /** Deletes the partial tiles that a longer one repeats. They would be most of a fixture. */
  private static void deleteRepeatedTiles(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path partial : paths.filter(path -> path.toString().endsWith(".p")).toList()) {
        try (Stream<Path> tiles = Files.list(partial)) {
          Comparator<Path> byWidth =
              Comparator.comparing(tile -> Integer.valueOf(tile.getFileName().toString()));
          for (Path tile : tiles.sorted(byWidth.reversed()).skip(1).toList()) {
            Files.delete(tile);
          }
        }
      }
    }
  }

  /** Returns the help of a command, followed by that of its subcommands. */
  private static String collectHelp(Build release, String command) throws IOException {
    String help = release.run(List.of((command + "--help").split(" "))).out();
    StringBuilder all = new StringBuilder("$ hotline " + command + "--help\n" + help);
    int list = command.isEmpty() ? 0 : help.indexOf("\nCommands:");
    if (list >= 0) {
      String entries = command.isEmpty() ? help : help.substring(list + 1).split("\n(?! )", 2)[0];
      for (var name : SUBCOMMAND_PATTERN.matcher(entries).results().toList()) {
        all.append(collectHelp(release, command + name.group(1) + " "));
      }
    }
    return all.toString();
  }

  /** Writes the contents of a folder to a ZIP file beside it. */
  private static void pack(Path folder) throws IOException {
    Path file = Path.of(folder + ".zip");
    deleteRepeatedTiles(folder);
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
