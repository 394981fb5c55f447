package hotline.node.scenario.party;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.KeyApi;
import hotline.api.query.KeyApi.Purpose;
import hotline.api.query.LineApi;
import hotline.api.request.IncidentRequest;
import hotline.api.request.KeyRequest;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import hotline.api.view.SignedBy;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.evidence.bundle.BundleCheck;
import hotline.line.party.Genesis;
import hotline.node.bundle.Archive;
import hotline.node.keys.KeyFiles;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.keys.RootStatement;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.casefile.BundleTest;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests, with real nodes, that the recipient sees which officer signed a STOP, and that the alarm
 * sounds whether or not that signature is valid.
 */
@GateTest
class OfficerSignedStopTest {
  @TempDir private Path folder;

  private static Genesis genesis(TwoNodes line) throws IOException {
    return new LineFolder(line.dataFolder(TwoNodes.NORTH)).readGenesis().orElseThrow();
  }

  private static void submitKeyStatement(TwoNodes line, KeyBody body) throws IOException {
    Statement statement =
        RootStatement.sign(
            KeyFiles.readRootKey(line.dataFolder(TwoNodes.SOUTH).resolve("keys/root.key")),
            genesis(line).lineId(),
            TwoNodes.SOUTH,
            Mode.LIVE,
            body,
            line.random,
            line.clock.instant());
    TwoNodes.assertSucceeded(line.south().submit(new KeyRequest.Tell(statement.bytes())));
  }

  /**
   * Delivers to North a STOP from South's node that carries an officer's signature, and returns its
   * id.
   */
  private static String deliverOfficerSignedStop(
      TwoNodes line, PartyKeys southKeys, SigningKey officerKey, int sequenceNumber)
      throws IOException {
    Body stop = MessageBody.Message.withoutContent(Kind.STOP);
    long nowUs = line.clock.instant().toEpochMilli() * 1_000;
    byte[] nonce = new byte[Officer.NONCE_BYTES];
    nonce[0] = (byte) sequenceNumber;
    Header header =
        new Header(
            genesis(line).lineId(),
            new Chain(TwoNodes.SOUTH, "a", new Incarnation(7, 7), Lane.URGENT),
            sequenceNumber,
            null,
            null,
            null,
            Mode.LIVE,
            Kind.STOP.code(),
            nowUs);
    Statement statement =
        Statements.sign(
            southKeys.node(),
            header,
            stop.content(),
            Officer.sign(
                officerKey,
                header.line(),
                nonce,
                nowUs,
                new Officer.Act(header.kind(), header.mode(), stop.content())));
    assertThat(
            line.peerEndpoints(TwoNodes.NORTH)
                .post(PeerEndpoints.Call.URGENT, statement.bytes())
                .status())
        .isEqualTo(204);
    return statement.id().toString();
  }

  /**
   * Waits until the given number of STOPs is recorded. Whether a key is valid for a statement
   * depends on the statement's index in the record, and urgent statements are recorded
   * asynchronously. Changing keys without waiting would therefore cause a race.
   */
  private static void awaitRecordedStops(TwoNodes line, int stopCount) {
    line.waitUntil(
        () ->
            line.north().record().entries(0, 1_000).stream()
                    .filter(each -> each.kind().equals("STOP"))
                    .count()
                == stopCount,
        stopCount + " STOPs are recorded");
  }

  private static SignedBy signerOfAlarm(LineApi node, String id) {
    MessagingViews.Message message = node.messages().message(id).orElseThrow();
    assertThat(message.alarm()).isEqualTo(MessageAlarm.UNACCEPTED);
    return message.by();
  }

  private static boolean hasRecordedOfficerKey(
      LineApi node, SigningKey key, boolean expectedValidity) {
    return node.partyKeys().keys().stream()
        .filter(each -> each.id().equals(key.publicKey().id().toString()))
        .anyMatch(each ->
            each.recorded() && each.counts() == expectedValidity && isOfficerKeyOfAnna(each));
  }

  private static boolean isOfficerKeyOfAnna(KeyApi.Key key) {
    return key.purpose() == Purpose.OFFICER && "Anna".equals(key.officer());
  }

  @Test
  void recipientSeesTheSigningOfficerAndAlarmsRegardlessOfKeyValidity() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PartyKeys southKeys =
          PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), line.random);
      SigningKey anna = SigningKey.generate(line.random);
      String unknown = deliverOfficerSignedStop(line, southKeys, anna, 1);
      assertThat(signerOfAlarm(line.north(), unknown).officer()).isNull();
      awaitRecordedStops(line, 1);

      submitKeyStatement(line, new KeyBody.EnrolOfficer("Anna", anna.publicKey()));
      line.waitUntil(
          () -> hasRecordedOfficerKey(line.north(), anna, true), "the officer's key is enrolled");
      String signed = deliverOfficerSignedStop(line, southKeys, anna, 2);
      line.waitUntil(
          () -> signerOfAlarm(line.north(), signed).equals(new SignedBy("Anna", "ok")),
          "the officer is named");
      awaitRecordedStops(line, 2);

      submitKeyStatement(line, new KeyBody.Revoke(anna.publicKey(), "lost telephone"));
      line.waitUntil(
          () -> hasRecordedOfficerKey(line.north(), anna, false), "the officer's key is revoked");
      String late = deliverOfficerSignedStop(line, southKeys, anna, 3);
      line.waitUntil(
          () -> signerOfAlarm(line.north(), late).equals(new SignedBy(null, "officer-revoked")),
          "the revocation is shown");
      awaitRecordedStops(line, 3);
      assertThat(line.north().record().entries(0, 1_000))
          .filteredOn(each -> each.kind().equals("STOP"))
          .allMatch(each -> each.code().equals("ok"))
          .extracting(each -> each.by().code())
          .containsExactlyInAnyOrder("officer-unknown", "ok", "officer-revoked");
      assertThat(exportAndVerifyBundle(line).held())
          .anyMatch(each -> each.endsWith("statements, each signed by its party"))
          .contains("1 of them also signed by south's officer Anna");
    }
  }

  /**
   * Opens an incident that covers all three STOPs, and verifies its bundle as a third party would.
   */
  private BundleCheck.Result exportAndVerifyBundle(TwoNodes line) throws Exception {
    Reply opened =
        TwoNodes.assertSucceeded(
            line.north()
                .submit(
                    new IncidentRequest.Open(
                        "Three times STOP",
                        BundleTest.isoTimeMinutesFromNow(-2),
                        BundleTest.isoTimeMinutesFromNow(-1),
                        "47.0 N 8.0 E",
                        null,
                        null,
                        "They said STOP.",
                        List.of())));
    String incident = Objects.requireNonNull(opened.id());
    line.waitUntil(
        () -> BundleTest.tryExportBundle(line.north(), incident).isPresent(),
        "the bundle can be exported");
    byte[] archive = BundleTest.tryExportBundle(line.north(), incident).orElseThrow();
    BundleCheck.Result result =
        new BundleCheck(Archive.unpack(archive), BundleTest.rootKeys(folder)).run();
    assertThat(result.fault()).isNull();
    return result;
  }
}
