package hotline.demo.chapter;

import hotline.api.request.RecordRequest;
import hotline.api.view.Views;
import hotline.casebook.guide.Caption;
import hotline.cli.check.PublicCopy;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.ChildProgram;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.NodeProcess;
import hotline.demo.stage.ParallelCalls;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.StatusBody;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.PartyKeys;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.simulator.hostile.Forgeries;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The chapter in which both parties cheat with their own keys. South signs a changed version of an
 * old statement, and North signs a different history. The forgeries are made by the simulator,
 * because nodes cannot make them. North's false history is sent to a copy of South's node, because
 * a node that sees one stops, as intended.
 */
public final class CheatingChapter implements Chapter {
  private static final ChildProgram.ProcessResult NOT_RUN = new ChildProgram.ProcessResult(-1, "");
  private static final String UNREACHABLE_HOST = "http://127.0.0.1:9";

  private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(30);

  private final AtomicReference<ChildProgram.ProcessResult> rewriteVerification =
      new AtomicReference<>(NOT_RUN);
  private final AtomicReference<ChildProgram.ProcessResult> twoHistoriesVerification =
      new AtomicReference<>(NOT_RUN);
  private int httpStatusOfSouthForgery;
  private int httpStatusOfNorthForgery;

  @Override
  public String title() {
    return "Both sides cheat, and are caught with proof";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.reportActivity("Forging statements, and verifying the proofs…");
    Path copy = demo.scratchFolder().resolve("copies").resolve(demo.south().party());
    AtomicReference<NodeProcess> started = new AtomicReference<>();
    try (HttpClient http = HttpClient.newHttpClient()) {
      Files.createDirectories(copy);
      Path terms =
          Files.write(
              demo.scratchFolder().resolve("terms.cbor"), TermsChapter.termsInForce(demo).encode());
      Views.Entry old = southStatusEntry(demo);
      try (ParallelCalls both = new ParallelCalls(2)) {
        both.submit(() -> started.set(startCopyOfSouth(demo, copy)));
        both.submit(() -> submitRewrittenStatement(demo, http, old));
      }
      NodeProcess node = Optional.ofNullable(started.get()).orElseThrow();
      try (node) {
        sendForgedHistory(demo, http, node, old.index() + 1);
      }
      try (ParallelCalls both = new ParallelCalls(2)) {
        both.submit(() ->
            rewriteVerification.set(
                verifyAccusation(demo.north().dataFolder(), "double-used", terms)));
        both.submit(
            () -> twoHistoriesVerification.set(verifyAccusation(copy, "two-histories", terms)));
      }
    } catch (IOException e) {
      throw new DemoException("Cannot play the chapter about cheating: " + e.getMessage(), e);
    }
    for (ChildProgram.ProcessResult result :
        List.of(rewriteVerification.get(), twoHistoriesVerification.get())) {
      demo.showCommand("proof verify --genesis … --terms … accusation", result);
    }
    demo.show(
        Caption.of(
                "Both sides cheat with their own keys, and each is caught with a proof.",
                "South has signed two statements with the same number, and North has presented a"
                    + " different history. Both forgeries are refused.")
            .showing(DemoNames.NORTH, "/record")
            .showing(DemoNames.SOUTH, "/")
            .pointingAt(
                DemoNames.NORTH,
                "#troubles",
                "South has signed two statements with the same number")
            .withTable(
                List.of(
                    List.of("Forgery", "Proof"),
                    List.of("South's status", rewriteVerification.get().describeVerdict()),
                    List.of("North's history", twoHistoriesVerification.get().describeVerdict()))));
    demo.north()
        .submitUnlessDone(
            "close the warning",
            new RecordRequest.CloseWarning("double-used"),
            () ->
                demo.north().client().line().troubles().stream()
                    .noneMatch(each -> each.code().equals("double-used")));
    demo.narrate("North's supervisor closes the warning about South's forgery. The proof remains.");
  }

  /** Returns the entry that contains South's first status. */
  private static Views.Entry southStatusEntry(DemoContext demo) {
    return WholeRecord.readAllEntries(demo.north()).stream()
        .filter(each -> each.kind().equals(Kind.STATUS.displayName()))
        .filter(each -> each.party().equals(demo.south().party()))
        .findFirst()
        .orElseThrow(() -> new DemoException("South has stated no status."));
  }

  /**
   * Submits a statement with the key and sequence number of an earlier one by South, but different
   * text.
   */
  private void submitRewrittenStatement(DemoContext demo, HttpClient http, Views.Entry old) {
    byte[] bytes = demo.south().client().record().entryBytes(old.index()).orElseThrow();
    if (!(Statements.parse(bytes) instanceof Statement statement)
        || !(Body.decode(Kind.STATUS, statement.content())
            instanceof Decoded.Value<Body>(StatusBody.State status))) {
      throw new DemoException("Entry " + old.index() + " is not a status.");
    }
    var other =
        new StatusBody.State(
            status.state(),
            status.effectiveUs(),
            status.condition(),
            "We never agreed to this line.",
            status.scope());
    httpStatusOfSouthForgery =
        post(
            http,
            readNodeAddress(demo.north().dataFolder()) + "/peer/v1/statements",
            Forgeries.resignWithOtherContent(
                readPartyKeys(demo.south()).node(), statement, other.content()));
    demo.narrate(
        ("South signs its status, entry %s, again with different text and submits it. North's node"
                + " refuses it (%s).")
            .formatted(old.index(), httpStatusOfSouthForgery));
  }

  private void sendForgedHistory(DemoContext demo, HttpClient http, NodeProcess node, long size)
      throws IOException {
    String origin = demo.north().client().line().record().origin();
    httpStatusOfNorthForgery =
        post(
            http,
            node.address() + "/peer/v1/add-checkpoint",
            Forgeries.forkedCheckpointRequest(readPartyKeys(demo.north()).log(), origin, size));
    demo.narrate(
        ("North signs a different history of the first %s entries and sends it to a copy of South's"
                + " node, which refuses it (%s) and stops.")
            .formatted(QuantityText.formatCount(size), httpStatusOfNorthForgery));
  }

  /**
   * Starts a second South node on a copy of its data. It follows an unreachable host, so it
   * receives only what the demo sends it.
   */
  private static NodeProcess startCopyOfSouth(DemoContext demo, Path copy) {
    Path data = demo.south().dataFolder();
    try {
      PublicCopy.copyPublicFiles(data, copy);
      for (String folder : List.of("keys", "parties", "witness")) {
        copyFolder(data.resolve(folder), copy.resolve(folder));
      }
      String host = demo.north().party();
      NodeConfigFile.forParty(demo.south().party())
          .withSetting("host", host)
          .withSetting("follow", UNREACHABLE_HOST)
          .withSetting("plain-peers", true)
          .writeIfAbsent(copy);
    } catch (IOException e) {
      throw new DemoException("Cannot copy South's data: " + e.getMessage(), e);
    }
    return NodeProcess.start(demo.south().party(), copy);
  }

  private static void copyFolder(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private static PartyKeys readPartyKeys(DemoParty side) {
    try {
      return PartyKeys.openOrGenerate(side.dataFolder().resolve("keys"), new SecureRandom());
    } catch (IOException e) {
      throw new DemoException("Cannot read the keys of " + side.displayName() + ".", e);
    }
  }

  private static String readNodeAddress(Path data) {
    try {
      return Files.readString(data.resolve("api.url")).strip();
    } catch (IOException e) {
      throw new DemoException("Cannot read the node's address.", e);
    }
  }

  private static int post(HttpClient http, String address, byte[] body) {
    try {
      return http.send(
              HttpRequest.newBuilder(URI.create(address))
                  .version(HttpClient.Version.HTTP_1_1)
                  .timeout(HTTP_TIMEOUT)
                  .POST(BodyPublishers.ofByteArray(body))
                  .build(),
              BodyHandlers.discarding())
          .statusCode();
    } catch (IOException e) {
      throw new DemoException("Cannot call %s: %s".formatted(address, e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", e);
    }
  }

  /**
   * Verifies a stored accusation in a separate process, as a third party with only the genesis and
   * the terms would.
   */
  private static ChildProgram.ProcessResult verifyAccusation(
      Path data, String offence, Path terms) {
    Path accusation =
        findAccusation(data, offence)
            .orElseThrow(
                () -> new DemoException("The node has stored no evidence of " + offence + "."));
    return ChildProgram.run(
        "proof",
        "verify",
        "--genesis",
        data.resolve("genesis.cbor").toString(),
        "--terms",
        terms.toString(),
        accusation.toString());
  }

  /** Returns the file of an accusation that a node has stored. */
  private static Optional<Path> findAccusation(Path data, String offence) {
    try (Stream<Path> all = Files.list(data.resolve("evidence"))) {
      return all.filter(each -> each.getFileName().toString().startsWith(offence))
          .map(each -> each.resolve("accusation"))
          .filter(Files::isRegularFile)
          .findFirst();
    } catch (IOException e) {
      throw new DemoException("Cannot read the evidence in " + data + ".", e);
    }
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        httpStatusOfSouthForgery >= 400
            && rewriteVerification.get().exitCode() == 0
            && rewriteVerification.get().output().contains("PROOF   " + demo.south().party()),
        "South's rewritten statement is refused, and the accusation proves South's misconduct");
    checks.recordCheck(
        httpStatusOfNorthForgery == 403
            && twoHistoriesVerification.get().exitCode() == 0
            && twoHistoriesVerification.get().output().contains("PROOF   " + demo.north().party()),
        "North's second history is refused, and the accusation proves North's misconduct");
    checks.recordCheck(
        findAccusation(demo.north().dataFolder(), "double-used").isPresent(),
        "the proof of South's forgery is still stored after its warning was closed");
  }
}
