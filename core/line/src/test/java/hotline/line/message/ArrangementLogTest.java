package hotline.line.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.Arrangement.EndReason;
import hotline.line.message.ArrangementLog.OwnedFlight;
import hotline.line.message.ArrangementLog.Proposal;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArrangementLogTest {
  private static final List<String> PARTIES = List.of("north", "south");

  private final Map<StatementId, LineMessage> retained = new HashMap<>();
  private final ArrangementLog log = new ArrangementLog(() -> RulesVersion.NEWEST, retained);
  private int nextIndex;

  /** Compares the log with lists from which nothing is ever evicted. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void evictionsChangeNeitherTheArrangementNorItsEnd(int seed) {
    var random = new Random(seed);
    List<StatementId> proposals = new ArrayList<>(List.of(propose("north", 0)));
    Set<StatementId> agreed = new HashSet<>();
    Set<StatementId> ended = new HashSet<>();
    for (int step = 0; step < 500; step++) {
      String party = PARTIES.get(random.nextInt(2));
      StatementId recent = proposals.get(Math.max(0, proposals.size() - 1 - random.nextInt(3)));
      switch (random.nextInt(5)) {
        case 0 -> proposals.add(propose(party, 0));
        case 1 -> {
          if (retained.containsKey(recent) && agreed.add(recent)) {
            affirm(recent);
          }
        }
        case 2 -> {
          end(party, recent);
          ended.add(recent);
        }
        case 3 -> end("east", recent);
        default -> evictAllOf(party);
      }
      Optional<StatementId> expected =
          proposals.reversed().stream().filter(agreed::contains).findFirst();
      assertThat(arrangement(0).map(each -> each.message().id())).isEqualTo(expected);
      assertThat(proposalsFor(0))
          .allSatisfy(each -> {
            StatementId id = each.message().id();
            assertThat(each.ending() != null).isEqualTo(ended.contains(id));
            assertThat(each.isSuperseded()).isEqualTo(!id.equals(proposals.getLast()));
          });
    }
  }

  @Test
  void endingThatIsRecordedBeforeItsProposalCounts() {
    end("south", idOf(nextIndex + 1));
    evictAllOf("south");
    assertThat(log.endingOf(propose("north", 0))).isPresent();
  }

  @Test
  void limitOfOnePartyRevivesNothingAndSparesTheOther() {
    affirm(propose("north", 0));
    affirm(propose("south", 0));
    affirm(propose("north", 1));
    evictAllOf("south");
    for (int pair = 2; pair < 2_100; pair++) {
      affirm(propose("south", pair));
      evictAllOf("south");
    }
    assertThat(arrangement(0)).isEmpty();
    evictAllOf("north");
    assertThat(arrangement(1)).isPresent();
    assertThat(log.agreedProposals()).hasSize(2_001);
  }

  private static NoticeRef flight(String party, int pair) {
    byte[] id = new byte[EntityId.LENGTH_BYTES];
    new Random(2L * pair + PARTIES.indexOf(party)).nextBytes(id);
    return new NoticeRef(new EntityId(id), 1);
  }

  private static String other(String party) {
    return party.equals("north") ? "south" : "north";
  }

  private List<Proposal> proposalsFor(int pair) {
    return log.proposalsFor(
        Mode.LIVE,
        new OwnedFlight("north", flight("north", pair).entity()),
        new OwnedFlight("south", flight("south", pair).entity()));
  }

  private Optional<Proposal> arrangement(int pair) {
    return proposalsFor(pair).reversed().stream().filter(it -> it.affirm().isPresent()).findFirst();
  }

  private StatementId propose(String party, int pair) {
    var region =
        new Arrangement.Region(
            new Circle(Position.ofDegrees(47, 8), 18_520_000),
            new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 20_000),
            new TimeInterval(0, 3_600_000_000L));
    var arrangement =
        new Arrangement(
            flight(party, pair),
            flight(other(party), pair),
            region,
            new Arrangement.InWords("West."));
    return add(party, ArrangementText.proposal(arrangement, other(party), 1));
  }

  private void affirm(StatementId proposal) {
    var answer = new Delivery.Answered(idOf(nextIndex++), 0, Word.AFFIRM, "Yes.", null, Mode.LIVE);
    retained.computeIfPresent(
        proposal,
        (_, message) ->
            message.withDelivery(
                new Delivery(other(message.party()), null, null, null, List.of(answer))));
  }

  private void end(String party, StatementId proposal) {
    var _ =
        add(
            party,
            ArrangementText.end(Kind.TEXT, proposal, EndReason.OFFICER, other(party), List.of()));
  }

  private StatementId add(String party, MessageBody.Message body) {
    int index = nextIndex++;
    var message =
        new LineMessage(
            idOf(index), party, body, Lane.ROUTINE, Mode.LIVE, 0, index, List.of(), List.of());
    retained.put(message.id(), message);
    log.onMessageRecorded(message);
    return message.id();
  }

  private void evictAllOf(String party) {
    for (LineMessage each : List.copyOf(retained.values())) {
      if (each.party().equals(party)) {
        log.beforeEviction(each.id(), _ -> 1_000);
        retained.remove(each.id());
      }
    }
  }

  private static StatementId idOf(int index) {
    return StatementId.of(ByteBuffer.allocate(StatementId.BYTES).putInt(index).array());
  }
}
