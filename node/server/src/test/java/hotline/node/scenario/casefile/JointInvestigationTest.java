package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.CaseworkApi.WaitingStep;
import hotline.api.query.LineApi;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.Content;
import hotline.api.view.PartyState;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.EvidenceViews;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.EvidenceViews.TransferObstacle;
import hotline.api.view.casefile.EvidenceViews.TransferState;
import hotline.api.view.casefile.MotionState;
import hotline.api.view.casefile.SealedSort;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.EvidencePart;
import hotline.line.disclosure.Nonce;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.message.StatementText;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.scenario.TwoNodes;
import hotline.node.service.incident.TransferFolder;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Merkle;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests, on two real nodes, the transfer of sealed files and the declining of a finding. */
@GateTest
class JointInvestigationTest {
  @TempDir private Path folder;
  private TwoNodes line;
  private String incident;

  @BeforeEach
  void openIncident() throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    incident = open(line.north());
  }

  @AfterEach
  void stop() throws IOException {
    line.close();
  }

  private String open(LineApi api) {
    String at = line.clock.instant().minusSeconds(600).toString();
    return submit(
        api, new IncidentRequest.Open("Near pass", at, at, null, null, null, "Close.", List.of()));
  }

  /** Submits a request, and waits until both nodes have its entry. */
  private String submit(LineApi api, Request request) {
    String id = Objects.requireNonNull(assertSucceeded(api.submit(request)).id());
    line.waitUntil(
        () ->
            api.line().outbox().waiting() == 0
                && line.south().line().record().size() == line.north().line().record().size(),
        "both have the entry");
    return id;
  }

  private static byte[] file(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private String seal(LineApi api, byte[] file, String in) {
    return submit(
        api,
        new IncidentRequest.Seal(
            SealedSort.FILE, "Radar log", Merkle.plain(file).hex(), file.length, null, null, in));
  }

  private String sealAndHandOver(byte[] file) {
    String seal = seal(line.north(), file, incident);
    assertSucceeded(line.north().submit(new IncidentRequest.KeepSealed(file)));
    submit(line.north(), new IncidentRequest.HandOver(incident, List.of(seal), SOUTH));
    return seal;
  }

  private void awaitState(byte[] file, TransferState state) {
    line.waitUntil(
        () ->
            line.north().casework().evidenceTransfers(incident).stream()
                .anyMatch(each -> each.bytes() == file.length && each.state() == state),
        "the transfer is " + state);
  }

  private Optional<byte[]> contentAtSouth(String seal) throws IOException {
    return line.south().sealedFiles().sealedContent(seal).map(Content::toByteArray);
  }

  private void answerAtSouth(BiFunction<PeerEndpoints, byte[], PeerReply> answer) {
    line.interceptSouth(honest ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            return call == Call.EVIDENCE ? answer.apply(honest, body) : honest.post(call, body);
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return honest.serveFile(log, path);
          }
        });
  }

  @Test
  void transferResumesAfterRestartsOnASuspendedLineAndIsLoggedAtBothEnds() throws IOException {
    submit(line.south(), new StatusRequest.State(PartyState.SUSPENDED, null, null, "Suspended."));
    byte[] file = file(100_000);
    // The size of a part follows the speed of the link, so the outage begins after some bytes.
    var sentBytes = new AtomicInteger();
    answerAtSouth((honest, body) ->
        sentBytes.addAndGet(body.length) > 85_000
            ? PeerReply.empty(503)
            : honest.post(Call.EVIDENCE, body));
    String seal = sealAndHandOver(file);
    line.waitUntil(() -> sentBytes.get() > 85_000, "the outage has begun");
    assertThat(contentAtSouth(seal)).isEmpty();
    line.awaitAllEntriesConfirmedAtSouth();
    line.stop(NORTH);
    line.stop(SOUTH);
    var resentBytes = new AtomicInteger();
    answerAtSouth((honest, body) -> {
      resentBytes.addAndGet(body.length);
      return honest.post(Call.EVIDENCE, body);
    });

    line.start();

    awaitState(file, TransferState.DELIVERED);
    assertThat(contentAtSouth(seal)).hasValue(file);
    assertThat(resentBytes.get()).isLessThan(file.length / 2);
    assertThat(line.south().casework().evidenceTransfers(incident))
        .extracting(each -> each.state())
        .containsExactly(TransferState.RECEIVED);
    String digest = Merkle.plain(file).hex();
    assertThat(line.dataFolder(NORTH).resolve("officers/audit.log"))
        .content()
        .contains("evidence-sent", "evidence-delivered", "to south " + digest);
    assertThat(line.dataFolder(SOUTH).resolve("officers/audit.log"))
        .content()
        .contains("evidence-received", "from north " + digest + " Radar log");

    var transfers = new TransferFolder(line.dataFolder(SOUTH));
    assertThat(transfers.findDamage()).isEmpty();
    Files.write(line.dataFolder(SOUTH).resolve("transfers/from/north/" + digest), file(7));
    assertThat(transfers.findDamage()).singleElement().asString().contains(digest);
    long entries = line.north().line().record().size();
    submit(line.north(), new IncidentRequest.HandOver(incident, List.of(seal), SOUTH));
    awaitState(file, TransferState.DELIVERED);
    assertThat(contentAtSouth(seal)).as("a second hand-over repairs the copy").hasValue(file);
    assertThat(line.north().line().record().size()).isEqualTo(entries);
  }

  private static EvidenceTransfer transferOf(List<EvidenceTransfer> all, byte[] file) {
    return all.stream().filter(each -> each.bytes() == file.length).findFirst().orElseThrow();
  }

  private EvidenceTransfer atNorth(byte[] file) {
    return transferOf(line.north().casework().evidenceTransfers(incident), file);
  }

  private EvidenceTransfer atSouth(byte[] file) {
    return transferOf(line.south().casework().evidenceTransfers(incident), file);
  }

  @Test
  void smallFileOvertakesALargeOneWhichCanBeCancelledAndResumed() throws IOException {
    byte[] large = file(100_000);
    byte[] small = file(100);
    // The link stops carrying large parts, so the large file cannot end before the small one.
    var sentBytes = new AtomicInteger();
    answerAtSouth((honest, body) ->
        sentBytes.addAndGet(body.length) > 85_000 && body.length > 550
            ? PeerReply.empty(503)
            : honest.post(Call.EVIDENCE, body));
    String seal = sealAndHandOver(large);
    line.waitUntil(() -> sentBytes.get() > 85_000, "the large file is held up");

    sealAndHandOver(small);

    awaitState(small, TransferState.DELIVERED);
    assertThat(atNorth(large).state()).isEqualTo(TransferState.SENDING);
    var cancel = new IncidentRequest.CancelTransfer(incident, seal, SOUTH);
    assertSucceeded(line.north().submit(cancel));
    assertThat(line.north().submit(cancel).done()).isFalse();
    line.awaitAllEntriesConfirmedAtSouth();
    line.stop(NORTH);
    line.stop(SOUTH);
    // Release 0.11.0 gave a cancelled transfer this suffix, and a crash could leave both files.
    Path states = line.dataFolder(NORTH).resolve("transfers/to/south");
    String name = Merkle.plain(large).hex();
    Path cancelled =
        Files.move(states.resolve(name + ".json"), states.resolve(name + ".cancelled"));
    Files.copy(cancelled, states.resolve(Merkle.plain(small).hex() + ".cancelled"));
    var resentBytes = new AtomicInteger();
    answerAtSouth((honest, body) -> {
      resentBytes.addAndGet(body.length);
      return honest.post(Call.EVIDENCE, body);
    });
    line.start();
    assertThat(atNorth(large).state()).isEqualTo(TransferState.CANCELLED);
    assertThat(atNorth(small).state()).isEqualTo(TransferState.DELIVERED);
    assertThat(states).isDirectoryNotContaining("glob:**.cancelled");
    assertThat(line.north().casework().withheldFiles(incident).orElseThrow().files())
        .extracting(EvidenceViews.WithheldFile::id)
        .containsExactly(seal);

    submit(line.north(), new IncidentRequest.HandOver(incident, List.of(seal), SOUTH));

    awaitState(large, TransferState.DELIVERED);
    assertThat(contentAtSouth(seal)).hasValue(large);
    assertThat(resentBytes.get()).isLessThan(large.length / 2);
    assertThat(line.north().casework().withheldFiles(incident).orElseThrow().files()).isEmpty();
  }

  @Test
  void bothEndsSeeWhyAFileIsNotAcceptedAndDeletingFreesTheQuota() throws IOException {
    byte[] first = file(200);
    byte[] second = file(150);
    Path blocker = Files.createFile(line.dataFolder(SOUTH).resolve("transfers"));
    String firstSeal = sealAndHandOver(first);
    line.waitUntil(() -> atNorth(first).obstacle() == TransferObstacle.DISK, "North is told");
    assertThat(atSouth(first).obstacle()).isEqualTo(TransferObstacle.DISK);
    Files.delete(blocker);
    awaitState(first, TransferState.DELIVERED);
    assertThat(List.of(atNorth(first), atSouth(first))).allMatch(each -> each.obstacle() == null);

    Path filler = blocker.resolve("from/north/" + "0".repeat(64));
    try (var sparse = new RandomAccessFile(filler.toFile(), "rw")) {
      sparse.setLength((128 << 20) - first.length);
    }
    String secondSeal = sealAndHandOver(second);
    awaitState(second, TransferState.REFUSED);
    assertThat(List.of(atNorth(second), atSouth(second)))
        .allMatch(each -> each.obstacle() == TransferObstacle.QUOTA);

    var delete = new IncidentRequest.DeleteReceived(incident, firstSeal);
    assertThat(line.north().submit(delete).done()).as("a party's own file").isFalse();
    assertSucceeded(line.south().submit(delete));
    assertThat(contentAtSouth(firstSeal)).isEmpty();
    assertThat(line.dataFolder(SOUTH).resolve("officers/audit.log"))
        .content()
        .contains("evidence-deleted");
    submit(line.north(), new IncidentRequest.HandOver(incident, List.of(secondSeal), SOUTH));
    awaitState(second, TransferState.DELIVERED);
    assertThat(atSouth(second).state()).isEqualTo(TransferState.RECEIVED);
  }

  private PeerReply postPart(String signer, String disclosure, long offset, byte[] data)
      throws IOException {
    var header =
        new Document.Header(
            new LineFolder(line.dataFolder(NORTH)).readGenesis().orElseThrow().lineId(),
            NORTH,
            "a",
            SOUTH,
            DocumentType.EVIDENCE_PART,
            Nonce.of(new byte[Nonce.LENGTH_BYTES]),
            1);
    var part =
        new EvidencePart(
            StatementText.parseId(disclosure).orElseThrow(), offset, new CborBytes(data));
    var keys = PartyKeys.openOrGenerate(line.dataFolder(signer).resolve("keys"), line.random);
    return line.peerEndpoints(SOUTH)
        .post(
            Call.EVIDENCE,
            Document.sign(keys.node(), header, EvidencePart.CODEC.encode(part)).bytes());
  }

  private String disclose(LineApi api, String seal) {
    return submit(api, new IncidentRequest.Disclose(incident, null, null, null, seal));
  }

  @Test
  void onlyTheSealedFileOfTheSenderIsStoredAndOnlyOnceItIsHandedOver() throws IOException {
    byte[] file = file(100);
    String seal = seal(line.north(), file, incident);
    assertThat(postPart(NORTH, seal, 0, file).status())
        .as("sealed, but not handed over")
        .isEqualTo(409);
    String ofSouth = disclose(line.south(), seal(line.south(), file(50), incident));
    assertThat(postPart(NORTH, ofSouth, 0, file(50)).status()).as("another party's").isEqualTo(409);
    String large =
        disclose(
            line.north(),
            seal(line.north(), new byte[EvidenceViews.TRANSFER_BYTES_MAX + 1], incident));
    assertThat(postPart(NORTH, large, 0, file).status()).isEqualTo(413);
    String disclosure = disclose(line.north(), seal);
    assertThat(postPart(SOUTH, disclosure, 0, file).status()).as("a wrong key").isEqualTo(403);
    assertThat(line.peerEndpoints(SOUTH).post(Call.EVIDENCE, file).status()).isEqualTo(422);
    assertThat(line.dataFolder(SOUTH).resolve("transfers")).doesNotExist();

    assertThat(postPart(NORTH, disclosure, 0, new byte[100]).status())
        .as("other bytes")
        .isEqualTo(422);
    assertThat(postPart(NORTH, disclosure, 0, Arrays.copyOf(file, 101)).status()).isEqualTo(422);
    assertThat(postPart(NORTH, disclosure, 60, new byte[40]).body())
        .as("a gap")
        .isEqualTo(new byte[8]);
    Path received = line.dataFolder(SOUTH).resolve("transfers/from/north");
    assertThat(received).isEmptyDirectory();

    Path filler = received.resolve("0".repeat(64));
    try (var sparse = new RandomAccessFile(filler.toFile(), "rw")) {
      sparse.setLength((128 << 20) - 99);
    }
    assertThat(postPart(NORTH, disclosure, 0, file).status()).as("over the quota").isEqualTo(413);
    Files.delete(filler);
    assertThat(contentAtSouth(seal)).isEmpty();
    assertThat(postPart(NORTH, disclosure, 0, file).status()).isEqualTo(200);
    assertThat(contentAtSouth(seal)).hasValue(file);
  }

  @Test
  void fileThatCannotBeSentIsNeverShownAsDelivered() {
    answerAtSouth((_, _) -> PeerReply.empty(404));
    sealAndHandOver(file(10));
    awaitState(file(10), TransferState.UNSUPPORTED);

    answerAtSouth((_, body) -> PeerReply.cose(200, body));
    sealAndHandOver(file(11));
    awaitState(file(11), TransferState.REFUSED);

    answerAtSouth((_, _) -> new PeerReply(202, "application/octet-stream", new byte[8]));
    sealAndHandOver(file(12));
    awaitState(file(12), TransferState.REFUSED);

    byte[] large = new byte[EvidenceViews.TRANSFER_BYTES_MAX + 1];
    sealAndHandOver(large);
    awaitState(large, TransferState.TOO_LARGE);
  }

  @Test
  void copiedDigestDoesNotDrawOurFileIntoTheBundleOfAnotherIncident() throws IOException {
    byte[] file = file(300);
    seal(line.north(), file, incident);
    assertSucceeded(line.north().submit(new IncidentRequest.KeepSealed(file)));
    String other = open(line.south());
    seal(line.south(), file, other);
    line.waitUntil(
        () -> line.north().line().record().confirmedSize() == line.north().line().record().size(),
        "all is confirmed");

    String entry = "evidence/" + Merkle.plain(file).hex();
    assertThat(line.north().bundles().exportIncident(incident).content().toByteArray())
        .asString(ISO_8859_1)
        .doesNotContain(entry);
    assertThat(line.north().bundles().exportIncident(incident, true).content().toByteArray())
        .asString(ISO_8859_1)
        .contains(entry);
    assertThat(line.north().bundles().exportIncident(other, true).content().toByteArray())
        .asString(ISO_8859_1)
        .doesNotContain(entry);
  }

  private static List<WaitingStep> steps(LineApi api) {
    return api.casework().waitingItems().stream().map(each -> each.step()).toList();
  }

  @Test
  void declinedFindingWaitsForNobodyAndCanStillBeSigned() {
    submit(line.south(), new IncidentRequest.Account(incident, "Not close."));
    String finding =
        submit(line.north(), new IncidentRequest.Finding(incident, "South turned.", List.of()));
    assertThat(steps(line.south())).contains(WaitingStep.FINDING);
    assertThat(line.north().submit(new IncidentRequest.Decline(finding, "Our own.")).done())
        .isFalse();
    assertThat(line.south().submit(new IncidentRequest.Decline(finding, " ")).done()).isFalse();

    submit(line.south(), new IncidentRequest.Decline(finding, "See [our] tracks."));

    assertThat(steps(line.south())).doesNotContain(WaitingStep.FINDING);
    assertThat(steps(line.north()))
        .contains(WaitingStep.DECLINED)
        .doesNotContain(WaitingStep.ASSESSMENT);
    CaseViews.Incident seen = line.north().incidents().incident(incident).orElseThrow();
    assertThat(seen.exhibits().getLast().what())
        .hasToString("DECLINED: See [our] tracks. [" + finding + "]");
    assertThat(seen.findings().getFirst().state()).isEqualTo(MotionState.OPEN);
    assertThat(seen.findings().getFirst().standingDeclineBy(SOUTH).map(CaseViews.Decline::reason))
        .hasValue("See [our] tracks.");
    awaitReportWith("declined by south", "south declined to sign: “See [our] tracks.”");

    submit(line.south(), new FileRequest.Agree(finding, null, null));

    assertThat(steps(line.north()))
        .contains(WaitingStep.AGREED)
        .doesNotContain(WaitingStep.DECLINED);
    assertThat(awaitReportWith("signed by all")).doesNotContain("declined by");
  }

  @Test
  void retractedDeclineLeavesTheFindingOpenInTheReport() {
    String finding =
        submit(line.north(), new IncidentRequest.Finding(incident, "South turned.", List.of()));
    String decline = submit(line.south(), new IncidentRequest.Decline(finding, "We did not."));
    submit(line.south(), new FileRequest.Retract(decline, "Sent in error."));
    assertThat(awaitReportWith("Sent in error.")).doesNotContain("declined");
  }

  private String report() {
    return BundleTest.tryExportBundle(line.north(), incident)
        .map(archive -> BundleTest.readFileAsText(archive, "derived/report.html"))
        .orElse("");
  }

  private String awaitReportWith(String... texts) {
    line.waitUntil(() -> List.of(texts).stream().allMatch(report()::contains), "the report");
    return report();
  }
}
