package hotline.cli;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.ServerOptions;
import hotline.cli.setup.PartyFolder;
import hotline.line.base.RulesVersion;
import hotline.line.disclosure.Nonce;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.node.base.CloseStack;
import hotline.node.base.Micros;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TrialMark;
import hotline.node.keys.LineFolder;
import hotline.node.site.ListenAddress;
import hotline.node.store.DataLock;
import hotline.node.store.StoredFiles;
import hotline.node.wiring.Node;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code hotline trial} command, which runs an ordinary node for one party alone. It writes its
 * options into the folder's settings, so that every other command works on that folder too.
 */
@Command(
    name = "trial",
    footer = "hotline trial beast://receiver:30005 --ours FIN7TV,4601f6",
    description = {
      "Runs a node on your own feed or recording, without another party, and prints the link to its watch page.",
      "With --data, the same command resumes the trial on the same port, with its log."
    })
final class TrialCommand implements Callable<Integer> {
  private static final String PARTY = "trial";
  private static final String STAND_IN = "stand-in";
  private static final String FEED_NAME = "source";

  @Spec private CommandSpec spec;
  @Mixin private ServerOptions serverOptions;

  @Parameters(
      paramLabel = "SOURCE",
      description =
          "A live feed (beast://, sbs://, cat062:// or cat021://, followed by HOST:PORT), the URL of an aircraft.json, or any recording that replay reads.")
  private String typedSource = "";

  @Option(
      names = "--ours",
      paramLabel = "AIRCRAFT",
      split = ",",
      description = "Our aircraft, by call sign, address or squawk.")
  private @Nullable List<String> ours;

  @Option(
      names = "--minima",
      paramLabel = "NM,FT",
      description = "The horizontal and vertical separation minima (default: 5nm,800ft).")
  private @Nullable String minima;

  @Option(
      names = "--speed",
      paramLabel = "FACTOR",
      description = "Play a recording faster, by a factor of up to 20.")
  private int speed = 1;

  @Option(names = "--advice", description = "Propose avoiding manoeuvres. Pass none to a pilot.")
  private boolean advice;

  @Option(
      names = "--sound",
      paramLabel = "WHICH",
      description = "Which alerts sound: threats (the default) or all.")
  private @Nullable String sound;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Keep the trial and its log in this folder (default: keep nothing).")
  private @Nullable Path keptFolder;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description = "The address of the pages (default: a free port of 127.0.0.1).")
  private @Nullable String listen;

  @Override
  public Integer call() {
    try {
      if (keptFolder == null) {
        serverOptions.runUntilHangup(this::start);
      } else {
        serverOptions.run(this::start);
      }
      return ExitCode.SUCCESS;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new FileException(e);
    }
  }

  private ServerOptions.RunningServer start() throws IOException {
    TrialSource source = TrialSource.parse(typedSource);
    PrintWriter err = spec.commandLine().getErr();
    if (keptFolder != null) {
      requireUsable(keptFolder, TrialMark.forFeed(source.kind()));
    }
    source.checkAndGetNotes().forEach(err::println);
    var resources = new CloseStack();
    Path data = keptFolder == null ? TemporaryTrialFolder.create(resources) : keptFolder;
    try {
      prepareFolder(data, source);
      Node.SettingsSource settings = () -> readConfig(data);
      NodeConfig config = settings.read();
      var server =
          new NodeLauncher(data, settings, err)
              .start(config, node -> announce(node, config, source));
      resources.register(server.process());
      return new ServerOptions.RunningServer(resources, server.announce(), server.reload());
    } catch (IOException | RuntimeException e) {
      resources.close();
      throw e;
    }
  }

  private static NodeConfig readConfig(Path data) throws IOException {
    try {
      return NodeConfigFile.readFrom(data).toNodeConfig(data);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Accepts only a new or empty folder, or that of a trial with the same kind of source. */
  private static void requireUsable(Path data, TrialMark wanted) throws IOException {
    TrialMark mark = TrialMark.of(data).orElse(null);
    if (mark == wanted || !Files.exists(data)) {
      return;
    }
    try (Stream<Path> entries = Files.list(data)) {
      if (entries.allMatch(each -> each.endsWith("lost+found"))) {
        return;
      }
    }
    String reason =
        switch (mark) {
          case LIVE -> "holds the log of a live feed, which a recording must not enter";
          case RECORDED -> "holds the log of a recording, which must not be mixed with a live feed";
          case null ->
              Files.exists(data.resolve(LineFolder.GENESIS_FILE))
                  ? "is the folder of a real line"
                  : "is neither empty nor the folder of a trial";
        };
    throw new RefusedException(
        RefusalCodes.TRIAL, data + " " + reason + ". Give --data a new folder.");
  }

  private void prepareFolder(Path data, TrialSource source) throws IOException {
    NodeConfigFile stored = NodeConfigFile.readFrom(data);
    NodeConfigFile settings = withOptions(stored, source);
    NodeConfig config = settings.toNodeConfig(data);
    if (!config.tls().pages() && !NodeConfig.isLoopback(config.host())) {
      throw new IllegalArgumentException(
          "Without HTTPS, a trial listens only on 127.0.0.1. Reach it from another desk through SSH, as docs/operations/trial.md describes.");
    }
    Files.createDirectories(data);
    try (DataLock _ = DataLock.acquire(data)) {
      if (!config.isTrial()) {
        foundLine(config, TrialMark.forFeed(source.kind()));
      }
      if (!settings.equals(stored)) {
        StoredFiles.replace(
            data, NodeConfigFile.FILE_NAME, settings.toToml().getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  /** Applies the options to the stored settings, all others of which are retained. */
  private NodeConfigFile withOptions(NodeConfigFile stored, TrialSource source) throws IOException {
    ObjectNode values =
        stored.withFallback(NodeConfigFile.forParty(PARTY)).withSetting("listen", listen).values();
    ListenAddress address =
        ListenAddress.parse("listen", values.path("listen").asString("127.0.0.1:0"));
    if (address.port() == 0) {
      try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        values.put(
            "listen",
            values
                .path("listen")
                .asString("127.0.0.1:0")
                .replaceFirst("\\d+$", String.valueOf(probe.getLocalPort())));
      }
    }
    values
        .withObjectProperty("feeds")
        .withObjectProperty(FEED_NAME)
        .put("kind", source.kind().toString())
        .put("at", source.at())
        .put("speed", speed);
    values.withObjectProperty("alerts").put("advice", advice ? "on" : "off");
    if (sound != null) {
      values.withObjectProperty("alerts").put("sound", sound);
    }
    if (minima != null) {
      values.withObjectProperty("separation").put("minima", minima);
    }
    if (ours != null) {
      ours.stream()
          .map(String::strip)
          .forEach(values.withObjectProperty("aircraft").putArray("ours")::add);
    }
    return new NodeConfigFile(values);
  }

  /** Founds a line with a stand-in, whose private keys are never stored. */
  private static void foundLine(NodeConfig config, TrialMark mark) throws IOException {
    var random = new SecureRandom();
    SigningKey root = SigningKey.generate(random);
    Supplier<PublicKey> newKey = () -> SigningKey.generate(random).publicKey();
    var file =
        new PartyFile(
            STAND_IN,
            root.publicKey(),
            List.of(new PartyFile.Node(config.node(), newKey.get())),
            newKey.get(),
            newKey.get(),
            newKey.get(),
            config.posts(),
            List.of(),
            Optional.empty());
    PartyFolder folder = PartyFolder.open(config);
    folder.addPartyFile(
        file.sign(root, Nonce.of(new byte[Nonce.LENGTH_BYTES]), Micros.fromInstant(Instant.now()))
            .bytes());
    var standIn = new Genesis.Founder(STAND_IN, root.publicKey());
    var own = new Genesis.Founder(PARTY, folder.ownPartyFile().root());
    byte[] genesis = mark.genesis(RulesVersion.NEWEST, List.of(standIn, own)).encoded().encode();
    StoredFiles.replace(config.data(), TrialMark.FILE_NAME, genesis);
    StoredFiles.replace(config.data(), LineFolder.GENESIS_FILE, genesis);
  }

  private void announce(Node node, NodeConfig config, TrialSource source) {
    PrintWriter out = spec.commandLine().getOut();
    List<String> names = config.traffic().conformance().ours();
    // The bare address would not open the page, so only the link is printed.
    out.println(UpCommand.READY_LINE_PREFIX + "at port " + URI.create(node.address()).getPort());
    UpCommand.printPageInstructions(node, config, out);
    out.println();
    out.println(
        "This is a trial: no other party is connected. Advice is " + (advice ? "on." : "off."));
    out.println(
        names.isEmpty()
            ? "No aircraft counts as yours. Name yours with --ours."
            : "Your aircraft: " + String.join(", ", names) + ".");
    if (speed > 1) {
      out.println("At this speed, the times of the traffic run ahead of the clock on the pages.");
    }
    out.println("A link works once. To sign in again, run: hotline page --data " + config.data());
    out.println(
        keptFolder == null
            ? "Ctrl+C ends the trial, and nothing is kept. To keep its log, give --data DIR."
            : source.kind().isRecorded()
                ? "Ctrl+C stops the trial. The same command keeps its log, but plays the recording from its start and logs its encounters again."
                : "Ctrl+C stops the trial, and the same command resumes it with its log.");
    out.flush();
  }
}
