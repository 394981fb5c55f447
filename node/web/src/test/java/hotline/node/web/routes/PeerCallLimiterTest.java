package hotline.node.web.routes;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Nonce;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborMap;
import hotline.record.signature.KeyId;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.voice.stream.StreamSigner;
import hotline.voice.stream.VoiceBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the limits on an authenticated party's peer calls: the number of concurrent calls, the call
 * rate, and the rule that a party may request exact volumes only in its own name.
 */
class PeerCallLimiterTest {
  private static final Optional<Call> FILE_REQUEST = Optional.empty();
  private static final Optional<Call> URGENT_CALL = Optional.of(Call.URGENT);
  private static final long SECOND_NS = 1_000_000_000;

  private long nowNs;
  private final PeerCallLimiter limiter = new PeerCallLimiter(() -> nowNs);

  /** Makes {@code callCount} consecutive calls and returns how many are admitted. */
  private int countAdmittedCalls(String party, Optional<Call> call, int callCount) {
    int admitted = 0;
    for (int i = 0; i < callCount; i++) {
      Optional<PeerCallLimiter.Permit> permit = limiter.tryAdmit(party, call);
      permit.ifPresent(PeerCallLimiter.Permit::close);
      admitted += permit.isPresent() ? 1 : 0;
    }
    return admitted;
  }

  private static Stream<Optional<Call>> kinds() {
    return Stream.concat(Stream.of(FILE_REQUEST), Stream.of(Call.values()).map(Optional::of));
  }

  private static int allowedCallsPerSecond(Optional<Call> call) {
    return call.map(PeerCallLimiter::allowedCallsPerSecond)
        .orElse(PeerCallLimiter.FILE_READS_PER_SECOND_MAX);
  }

  @GateTest
  @ParameterizedTest
  @MethodSource("kinds")
  void floodingPartyIsRateLimitedWithoutAffectingOthers(Optional<Call> floodedCall) {
    int rate = allowedCallsPerSecond(floodedCall);
    assertThat(countAdmittedCalls("south", floodedCall, 20 * rate))
        .isEqualTo(PeerCallLimiter.BURST_DURATION_S * rate);
    for (int second = 0; second < 60; second++) {
      nowNs += SECOND_NS;
      assertThat(countAdmittedCalls("south", floodedCall, 2 * rate)).isEqualTo(rate);
      assertThat(countAdmittedCalls("east", floodedCall, rate)).isEqualTo(rate);
    }
    kinds()
        .filter(other -> !other.equals(floodedCall))
        .forEach(other ->
            assertThat(countAdmittedCalls("south", other, allowedCallsPerSecond(other)))
                .isEqualTo(allowedCallsPerSecond(other)));
  }

  @Test
  void eachStatementOfABatchCountsTowardsTheRateLimit() {
    int burst =
        PeerCallLimiter.BURST_DURATION_S * PeerCallLimiter.allowedCallsPerSecond(Call.STATEMENTS);
    assertThat(countAdmittedCalls("south", Optional.of(Call.STATEMENTS), burst - 3))
        .isEqualTo(burst - 3);
    byte[] twoStatements = CborArray.builder().add(new byte[1]).add(new byte[1]).build().encode();
    assertThat(limiter.findRefusalForBody("south", Call.BATCH, twoStatements)).isEmpty();
    assertThat(
            limiter.findRefusalForBody("south", Call.BATCH, twoStatements).orElseThrow().status())
        .isEqualTo(429);
    assertThat(countAdmittedCalls("south", Optional.of(Call.STATEMENTS), 3)).isOne();
  }

  /**
   * The rate limit must allow a follower to catch up at full speed, which is 10,000 entries per
   * second on each of 16 cores.
   */
  @Test
  void followerThatCatchesUpIsNotThrottled() {
    int filesPerSecond = 16 * 10_000 * 2 / 256;
    for (int second = 0; second < 600; second++) {
      assertThat(countAdmittedCalls("south", FILE_REQUEST, filesPerSecond))
          .isEqualTo(filesPerSecond);
      nowNs += SECOND_NS;
    }
  }

  @Test
  void concurrencyLimitIsPerPartyAndSeparateForUrgentCalls() {
    List<PeerCallLimiter.Permit> activePermits = new ArrayList<>();
    for (int i = 0; i < PeerCallLimiter.ROUTINE_CONCURRENT_CALLS_MAX; i++) {
      activePermits.add(limiter.tryAdmit("south", FILE_REQUEST).orElseThrow());
    }
    assertThat(limiter.tryAdmit("south", FILE_REQUEST)).isEmpty();
    assertThat(limiter.tryAdmit("south", URGENT_CALL)).isPresent();
    assertThat(limiter.tryAdmit("east", FILE_REQUEST)).isPresent();
    activePermits.getFirst().close();
    assertThat(limiter.tryAdmit("south", FILE_REQUEST)).isPresent();
    assertThat(limiter.tryAdmit("south", FILE_REQUEST)).isEmpty();
  }

  @Test
  void speechMustComeFromThePartyThatItNames() {
    StatementId call = StatementId.of(new byte[StatementId.BYTES]);
    StreamSigner south = new StreamSigner("south", "a", new KeyId(1));
    byte[] batch = new VoiceBatch(call, south, 0, new byte[64], new byte[8]).encode();
    assertThat(limiter.findRefusalForBody("south", Call.VOICE, batch)).isEmpty();
    assertThat(limiter.findRefusalForBody("east", Call.VOICE, batch).orElseThrow().status())
        .isEqualTo(403);
  }

  @Test
  void detailRequestMustComeFromThePartyThatItNames() {
    byte[] request =
        Document.sign(
                SigningKey.fromSeed(new byte[SigningKey.SEED_BYTES]),
                new Document.Header(
                    LineId.of(new byte[LineId.BYTES]),
                    "south",
                    "a",
                    "north",
                    DocumentType.DETAIL_REQUEST,
                    Nonce.of(new byte[Nonce.LENGTH_BYTES]),
                    1),
                CborMap.empty())
            .bytes();
    assertThat(limiter.findRefusalForBody("south", Call.DETAILS, request)).isEmpty();
    assertThat(limiter.findRefusalForBody("east", Call.DETAILS, request).orElseThrow().status())
        .isEqualTo(403);
    assertThat(limiter.findRefusalForBody("east", Call.STATEMENTS, request)).isEmpty();
    assertThat(limiter.findRefusalForBody("east", Call.DETAILS, new byte[] {1})).isEmpty();
  }

  @Test
  void voiceCallHoldsTheLargestBatch() {
    assertThat(Call.VOICE.bodyBytesMax()).isEqualTo(VoiceBatch.ENCODED_BYTES_MAX);
  }
}
