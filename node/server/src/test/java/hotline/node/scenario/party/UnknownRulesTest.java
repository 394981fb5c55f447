package hotline.node.scenario.party;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.line.base.RulesVersion;
import hotline.line.base.UnsupportedRulesException;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.TermsBody;
import hotline.line.terms.Clauses;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.ExtraEntryEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.record.cbor.CborBytes;
import hotline.record.signature.Signer;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a line that moves to rules version 5, which this program does not support. The node stops
 * following the record, but urgent messages still work.
 */
@GateTest
class UnknownRulesTest {
  private static final String UPGRADE_ADVICE =
      "Install a newer version of Hotline that knows rules 5";

  @TempDir Path folder;

  @Test
  void urgentMessagesWorkUnderAGenesisWithNewerRules() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis()) {
      for (String party : List.of(NORTH, SOUTH)) {
        Path genesis = line.dataFolder(party).resolve(LineFolder.GENESIS_FILE);
        byte[] bytes = Files.readAllBytes(genesis);
        bytes[1] = 5;
        Files.write(genesis, bytes);
      }
      line.start();
      assertThat(line.north().urgentOnly().orElseThrow()).contains(UPGRADE_ADVICE);
      assertThat(line.south().urgentOnly().orElseThrow()).contains(UPGRADE_ADVICE);
      assertStopsWorkBothWays(line);
    }
  }

  @Test
  void termsWithNewerRulesHaltFollowerAndHost() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      Statement north = announceSupportForRulesVersion5(line, NORTH);
      Statement south = announceSupportForRulesVersion5(line, SOUTH);
      assertThat(north.id()).isNotEqualTo(south.id());
      line.waitUntil(() -> areAllEntriesConfirmed(line), "all entries are confirmed");
      byte[] terms =
          line.defaultTerms()
              .draftSuccessor()
              .set(Clauses.RULES, Optional.of(RulesVersion.TWO))
              .build()
              .encode();
      terms[terms.length - 1] = 5;
      Statement upgrade = sign(line, SOUTH, south, new TermsBody.Propose(new CborBytes(terms)));
      line.unreachableTargets.put("south ADD_CHECKPOINT", true);
      long size = line.south().line().record().size();

      PeerEndpoints.PeerReply answer =
          ExtraEntryEndpoints.requestSouthCosignatureOnExtraEntries(
              line, folder.resolve("newer"), upgrade);

      assertThat(answer.status()).isEqualTo(403);
      assertThat(warningText(line.south(), "rules-unknown")).contains(UPGRADE_ADVICE);
      assertThat(line.south().line().record().size()).isEqualTo(size);
      assertThat(line.dataFolder(SOUTH).resolve("evidence")).doesNotExist();

      var _ = line.peerEndpoints(NORTH).post(PeerEndpoints.Call.STATEMENTS, upgrade.bytes());
      line.waitUntil(
          () -> warningText(line.north(), "sequencer-failed").contains(UPGRADE_ADVICE),
          "North reports the unsupported rules");
      String message = new UnsupportedRulesException(5).getMessage();
      assertThat(warningText(line.north(), "sequencer-failed"))
          .isEqualTo(Sentence.of("warning.sequencer-rules", message).toString());
      assertStopsWorkBothWays(line);
    }
  }

  private static String warningText(LineApi api, String code) {
    return api.line().troubles().stream()
        .filter(each -> each.code().equals(code))
        .map(warning -> warning.sentence().toString())
        .findFirst()
        .orElse("");
  }

  private static boolean areAllEntriesConfirmed(TwoNodes line) {
    long size = line.north().line().record().size();
    return line.south().line().record().confirmedSize() == size
        && line.south().line().outbox().waiting() == 0;
  }

  private static void assertStopsWorkBothWays(TwoNodes line) {
    var stop = MessageRequest.Send.toAll(MessageKind.STOP, null, null);
    TwoNodes.assertSucceeded(line.north().submit(stop));
    TwoNodes.assertSucceeded(line.south().submit(stop));
    line.waitUntil(() -> line.north().line().unacceptedAlarms() == 1, "the alarm sounds at North");
    line.waitUntil(() -> line.south().line().unacceptedAlarms() == 1, "the alarm sounds at South");
  }

  /**
   * Announces, in a new chain, that the party supports rules version 5, as a newer release of
   * Hotline would.
   */
  private static Statement announceSupportForRulesVersion5(TwoNodes line, String party)
      throws IOException {
    Statement begin = sign(line, party, null, new ChainBody.Begin(List.of(), Optional.empty()));
    Statement announcement = sign(line, party, begin, new TermsBody.KnowRules(5));
    for (Statement each : List.of(begin, announcement)) {
      assertThat(
              line.peerEndpoints(NORTH).post(PeerEndpoints.Call.STATEMENTS, each.bytes()).status())
          .isEqualTo(200);
    }
    return announcement;
  }

  private static Statement sign(
      TwoNodes line, String party, @Nullable Statement predecessor, Body body) throws IOException {
    Signer key =
        PartyKeys.openOrGenerate(line.dataFolder(party).resolve("keys"), line.random).node();
    StatementId previous = predecessor == null ? null : predecessor.id();
    Header header =
        new Header(
            LineId.of(HexFormat.of().parseHex(line.north().line().lineId())),
            new Chain(party, "a", new Incarnation(7, 7), Lane.ROUTINE),
            predecessor == null ? 0 : predecessor.header().sequence() + 1,
            previous,
            null,
            null,
            Mode.LIVE,
            body.kind().code(),
            1_000_000);
    return Statements.sign(key, header, body.content());
  }
}
