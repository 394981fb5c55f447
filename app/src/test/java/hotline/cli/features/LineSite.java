package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.Cli.CommandResult;
import hotline.cli.LineNodes;
import hotline.testkit.Await;
import hotline.testkit.FreePort;
import hotline.testkit.MockIdentityProvider;
import hotline.testkit.RecordingHttpServer;
import hotline.testkit.TestClock;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A folder with the data folders of a line, the build that runs them, and the servers that their
 * settings name.
 */
final class LineSite implements Closeable {
  /** Stands for the site's folder in commands and in their output. */
  private static final String FOLDER_PLACEHOLDER = "FOLDER";

  private static final Pattern ARGUMENT_PATTERN = Pattern.compile("'([^']*)'|(\\S+)");
  private static final Pattern ADDRESS_PATTERN = Pattern.compile("127\\.0\\.0\\.1:\\d+");

  final MockIdentityProvider provider = new MockIdentityProvider();
  final RecordingHttpServer pager = new RecordingHttpServer();
  private final Build build;
  private final Path folder;
  private final Map<String, Closeable> nodes = new HashMap<>();

  LineSite(Build build, Path folder) throws IOException {
    this.build = build;
    this.folder = folder.toAbsolutePath();
    // The library checks a token's expiry by the system's clock, and the node checks the rest.
    provider.changeClaims =
        claims -> claims.put("auth_time", build.clock().instant().getEpochSecond());
  }

  static String freeAddress() throws IOException {
    return "127.0.0.1:" + FreePort.next();
  }

  Path path(String name) {
    return folder.resolve(name);
  }

  String read(String name) throws IOException {
    return Files.readString(path(name)).strip();
  }

  String sha256(String name) throws IOException, NoSuchAlgorithmException {
    byte[] bytes = Files.readAllBytes(path(name));
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }

  void edit(String name, UnaryOperator<String> change) throws IOException {
    Files.writeString(path(name), change.apply(Files.readString(path(name))));
  }

  /** Relocates South and East. */
  void relocate() throws IOException {
    relocate("south", "east");
  }

  /**
   * Replaces every address in the settings of the parties, because the ports of the site that wrote
   * them may now belong to another program. In simulated time, it also switches TLS off.
   */
  void relocate(String... parties) throws IOException {
    Map<String, String> replacements = new HashMap<>();
    if (Files.exists(path("pager.txt"))) {
      replacements.put(read("pager.txt"), pager.url().replace("http://", ""));
    }
    for (String party : parties) {
      String file = party + "/hotline.toml";
      for (var address : ADDRESS_PATTERN.matcher(read(file)).results().toList()) {
        replacements.putIfAbsent(address.group(), freeAddress());
      }
      edit(
          file,
          text ->
              ADDRESS_PATTERN
                  .matcher(text.replaceAll("http://localhost:\\d+", provider.issuer()))
                  .replaceAll(
                      address -> Objects.requireNonNull(replacements.get(address.group()))));
      if (!TestClock.isRealTime()) {
        edit(
            file,
            text ->
                text.replaceAll("(?m)^peer-listen = .*", "plain-peers = true")
                    .replace("https://127.0.0.1", "http://127.0.0.1"));
      }
    }
  }

  /** The addresses on which the host serves its pages and its peers. */
  record HostAddresses(String pages, String peers) {}

  /** Creates the data folders of a line that East hosts and South follows. */
  HostAddresses foundEastSouthLine() throws IOException {
    String hostAddress = freeAddress();
    String hostPages = freeAddress();
    String follower = freeAddress();
    String export =
        "party export --disclosure exact --party %1$s --address 127.0.0.1 --out FOLDER/%1$s.party"
            + " --listen %2$s --peer-listen %3$s";
    run("east", export.formatted("east", hostPages, hostAddress));
    run(
        "south",
        export.formatted("south", freeAddress(), follower)
            + " --host east --follow https://"
            + hostAddress);
    run("east", "party add FOLDER/south.party");
    run("south", "party add FOLDER/east.party");
    run("east", "line found --out FOLDER/line.genesis East-South");
    run("south", "line join FOLDER/line.genesis");
    edit("east/hotline.toml", text -> text + "\n[peers]\nsouth = \"https://" + follower + "\"\n");
    return new HostAddresses(hostPages, hostAddress);
  }

  /** Lets East propose the first terms, with the options of {@code terms draft}, and South sign. */
  void agreeOnTerms(String options) throws IOException, NoSuchAlgorithmException {
    run("east", "terms draft --out FOLDER/first.terms " + options);
    run("east", "terms propose FOLDER/first.terms");
    String terms = sha256("first.terms");
    await("south", "terms show", all -> all.toString().contains(terms));
    run("south", "terms sign " + terms);
  }

  /** Lets East and South declare that the line is open. */
  void openLine() throws IOException {
    awaitConfirmedRecord();
    run("east", "status restore");
    run("south", "status restore");
    awaitConfirmedRecord();
  }

  /** Starts the nodes of the parties, and waits until each has opened its record. */
  void start(String... parties) throws IOException {
    for (String party : parties) {
      nodes.put(party, build.startNode(path(party)));
    }
    for (String party : parties) {
      await(party, "status show", status -> status.at("/line/record/size").asLong(0) > 0);
    }
  }

  void stop(String... parties) throws IOException {
    for (String party : parties) {
      Objects.requireNonNull(nodes.remove(party)).close();
    }
  }

  /**
   * Runs a command with {@code --json}, on a party's data folder unless the party is empty. An
   * argument that contains spaces is written in single quotes.
   */
  CommandResult attempt(String party, String command) throws IOException {
    List<String> arguments = new ArrayList<>();
    for (var word : ARGUMENT_PATTERN.matcher(command).results().toList()) {
      String text = Objects.requireNonNullElse(word.group(1), word.group());
      arguments.add(text.replace(FOLDER_PLACEHOLDER, folder.toString()));
    }
    arguments.add("--json");
    if (!party.isEmpty()) {
      arguments.addAll(List.of("--data", path(party).toString()));
    }
    return build.run(arguments);
  }

  /** Runs a command that must succeed, and returns its output. */
  JsonNode run(String party, String command) throws IOException {
    CommandResult result = attempt(party, command);
    assertThat(result.code()).as("%s: %s%n%s", party, command, result).isZero();
    return parse(result);
  }

  /** Lets real or simulated time pass until a condition holds, and fails after two minutes. */
  void pollUntil(Await.Condition<IOException> condition, Supplier<String> description) {
    LineNodes.running()
        .pollUntil(
            Duration.ofMillis(200),
            () -> {
              try {
                return condition.isSatisfied();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            },
            description);
  }

  /** Repeats a command until it succeeds with an output that satisfies the condition. */
  JsonNode await(String party, String command, Predicate<JsonNode> condition) throws IOException {
    var latest = new AtomicReference<>(new CommandResult(-1, "", ""));
    pollUntil(
        () -> {
          latest.set(attempt(party, command));
          return latest.get().code() == 0 && condition.test(parse(latest.get()));
        },
        () -> party + ": " + command + ", which returned " + latest);
    return parse(latest.get());
  }

  /** Waits until all running nodes have sent their statements and confirmed the same entries. */
  void awaitConfirmedRecord() throws IOException {
    List<Long> sizes = new ArrayList<>();
    pollUntil(
        () -> {
          sizes.clear();
          long waiting = 0;
          for (String party : nodes.keySet()) {
            JsonNode line = run(party, "status show").get("line");
            sizes.add(line.at("/record/size").asLong());
            sizes.add(line.at("/record/confirmedSize").asLong());
            waiting += line.at("/outbox/waiting").asLong();
          }
          return waiting == 0 && sizes.stream().distinct().count() == 1;
        },
        () -> "a confirmed record, but the sizes are " + sizes);
  }

  /** Returns a browser without cookies for a party's running node. */
  SiteVisitor visit(String party) throws IOException {
    return new SiteVisitor(read(party + "/api.url"));
  }

  private JsonNode parse(CommandResult result) {
    return JsonMapper.shared()
        .readTree(result.out().replace(folder.toString(), FOLDER_PLACEHOLDER));
  }

  @Override
  public void close() throws IOException {
    try (provider;
        pager) {
      stop(nodes.keySet().toArray(String[]::new));
    }
  }
}
