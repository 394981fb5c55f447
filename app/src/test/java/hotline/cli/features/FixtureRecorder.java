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
 * Records the fixtures {@code folders.zip}, the other ZIP files of lines, {@code openapi.json} and
 * {@code cli.txt} of a release. The arguments are the release's {@code hotline.jar}, and a new
 * folder for the results.
 */
final class FixtureRecorder {
  private static final Pattern SUBCOMMAND_PATTERN = Pattern.compile("(?m)^  ([a-z][a-z-]*)");

  /** Matches what no check needs: the departed host, logs, and files that a node creates again. */
  private static final Pattern OMITTED_PATH_PATTERN =
      Pattern.compile("north(/.*)?|\\w+\\.log|.*/(reserve|api\\.url)");

  private FixtureRecorder() {}

  /** Writes a line into the empty folder of a site, and stops its nodes. */
  private interface LineWriter {
    void write(LineSite site) throws Exception;
  }

  public static void main(String[] args) throws Exception {
    Path results = Files.createDirectory(Path.of(args[1]).toAbsolutePath());
    Path line = Files.createDirectory(results.resolve("line"));
    try (ReleaseBuild release = new ReleaseBuild(Path.of(args[0]));
        LineSite site = new LineSite(new WithSmallBackups(release, line), line)) {
      recordLine(release, results, "trial", each -> TrialFixture.write(release, each));
      recordLine(release, results, "evidence", EvidenceLine::write);
      recordLine(release, results, "broad", BroadLine::write);
      recordLine(release, results, "sorties", SortieLine::write);
      recordLine(release, results, "strips", StripLine::write);
      recordLine(release, results, "rules-4", Rules4Line::write);
      recordLine(release, results, "urgent-profile", UrgentProfileLine::write);
      recordLine(release, results, "sharing", SharingWriter::write);
      EveryFeatureWriter.write(site);
      pack(line, results.resolve("folders.zip"));
      recordLine(release, results, "traffic", TrafficLine::write);
      System.out.println("The time at which the stored data is valid: " + Instant.now());
      site.start("east");
      String token = "Bearer " + site.read("east/api.token");
      Files.writeString(
          results.resolve("openapi.json"),
          site.visit("east").get("/line/v1/openapi.json", "Authorization", token).body());
      Files.writeString(results.resolve("cli.txt"), collectHelp(release, ""));
    }
  }

  private static void recordLine(Build release, Path results, String name, LineWriter writer)
      throws Exception {
    Path folder = Files.createDirectory(results.resolve(name));
    try (LineSite site = new LineSite(release, folder)) {
      writer.write(site);
    }
    pack(folder, results.resolve(name + ".zip"));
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

  private static void pack(Path folder, Path file) throws IOException {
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
