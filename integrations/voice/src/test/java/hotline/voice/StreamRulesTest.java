package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.CallViews.EndReason;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import hotline.voice.stream.IncomingStream;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.OpusPacket;
import hotline.voice.stream.StreamContents;
import hotline.voice.stream.StreamId;
import hotline.voice.stream.StreamItem;
import hotline.voice.stream.StreamSigner;
import hotline.voice.stream.VoiceBatch;
import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the validation of audio streams that are correctly signed but may have invalid contents.
 */
class StreamRulesTest {
  private static final SigningKey SIGNING_KEY =
      SigningKey.fromSeed(new byte[SigningKey.SEED_BYTES]);
  private static final StreamId STREAM_ID =
      new StreamId(TestLine.LINE, StatementId.of(new byte[StatementId.BYTES]), "south");
  private static final StreamItem JOIN_ITEM = StreamItem.joined(0, 0, "duty", "officer", "Bo");

  private static StreamItem audioItem(int track, long timeMs) {
    return new StreamItem(StreamItem.AUDIO, track, timeMs, TestLine.opusPacket(0));
  }

  private static VoiceBatch signedBatch(StreamId id, byte[] items) {
    return new VoiceBatch(
        id.call(),
        new StreamSigner(id.party(), "a", SIGNING_KEY.publicKey().id()),
        0,
        id.seal(SIGNING_KEY, items.length, Merkle.plain(items)).signature(),
        items);
  }

  private static byte[] encode(List<StreamItem> items) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    items.forEach(each -> bytes.writeBytes(each.encode()));
    return bytes.toByteArray();
  }

  private static void assertRefused(String reason, StreamItem... items) {
    IncomingStream stream = new IncomingStream(STREAM_ID);
    VoiceBatch batch = signedBatch(STREAM_ID, encode(List.of(items)));
    assertThatThrownBy(() -> stream.accept(batch, SIGNING_KEY.publicKey(), 1_000))
        .hasMessageContaining(reason);
    assertThat(stream.length()).isZero();
    assertThat(stream.contents().participants()).isEmpty();
  }

  @Test
  void signedItemsThatBreakTheRulesAreRefused() {
    assertRefused("without having joined", audioItem(0, 0));
    assertRefused("invalid track", JOIN_ITEM, audioItem(4, 0));
    assertRefused("overlap", JOIN_ITEM, audioItem(0, 20), audioItem(0, 39));
    assertRefused("faster than", JOIN_ITEM, audioItem(0, 16_001));
    assertRefused("mono Opus", JOIN_ITEM, new StreamItem(StreamItem.AUDIO, 0, 0, new byte[1]));
    assertRefused("too long", JOIN_ITEM, new StreamItem(StreamItem.AUDIO, 0, 0, new byte[161]));
    assertRefused(
        "follows the end", JOIN_ITEM, StreamItem.end(0, EndReason.HUNG_UP), audioItem(0, 0));
  }

  @Test
  void speechSignedForAnotherCallOrPartyIsRefused() {
    byte[] items = encode(List.of(JOIN_ITEM, audioItem(0, 0)));
    for (StreamId other :
        List.of(
            new StreamId(STREAM_ID.line(), new StatementId(Merkle.plain(items)), "south"),
            new StreamId(STREAM_ID.line(), STREAM_ID.call(), "north"))) {
      assertThatThrownBy(() ->
              new IncomingStream(STREAM_ID)
                  .accept(signedBatch(other, items), SIGNING_KEY.publicKey(), 0))
          .hasMessageContaining("signature");
    }
  }

  @Test
  void streamIsLimitedTo30MebibytesAnd32Joins() throws InvalidStreamException {
    StreamContents contents = new StreamContents("south");
    for (int i = 0; i < 32; i++) {
      contents.add(JOIN_ITEM);
      contents.add(StreamItem.left(0, 0));
    }
    assertThatThrownBy(() -> contents.add(JOIN_ITEM)).hasMessageContaining("too many");
    StreamItem unknown = new StreamItem(99, 0, 0, new byte[160]);
    while (contents.length() + unknown.size() <= 30 << 20) {
      contents.add(unknown);
    }
    assertThatThrownBy(() -> contents.add(unknown)).hasMessageContaining("too long");
  }

  @Test
  void controlCharactersInNamesAreReplaced() throws InvalidStreamException {
    StreamContents contents = new StreamContents("south");
    contents.add(StreamItem.joined(0, 0, "duty", "officer", "B\033[2Jo\n" + "я".repeat(200)));
    assertThat(contents.participants().getFirst().officer()).startsWith("B?[2Jo?я");
  }

  @Test
  void corruptedButSignedBatchIsAcceptedOrThrowsOnlyInvalidStreamException() {
    int accepted = 0;
    for (long seed : Chance.seeds().toArray()) {
      Chance chance = Chance.of(seed);
      byte[] items = encode(List.of(JOIN_ITEM, audioItem(0, 0), StreamItem.played(0, 20, 1, 0)));
      items[(int) chance.between(0, items.length - 1)] = chance.bytes(1)[0];
      VoiceBatch batch = VoiceBatch.decode(signedBatch(STREAM_ID, items).encode()).orElseThrow();
      try {
        assertThat(encode(new IncomingStream(STREAM_ID).accept(batch, SIGNING_KEY.publicKey(), 0)))
            .isEqualTo(items);
        accepted++;
      } catch (InvalidStreamException e) {
        assertThat(e).hasMessageNotContaining("signature");
      }
      assertThat(VoiceBatch.decode(chance.bytes((int) chance.between(0, 100)))).isEmpty();
    }
    assertThat(accepted).isPositive();
  }

  /** The test packets are written in hexadecimal, in the format of RFC 6716, section 3. */
  @ParameterizedTest
  @CsvSource({
    "78aabb, 78aabb",
    "7b01aabb, 78aabb",
    "7b4102aabb0000, 78aabb",
    "7b4105aabb, ''",
    "7b41, ''",
    "7b02aabb, ''",
    "79aabb, ''",
    "7caabb, ''",
    "70aabb, ''"
  })
  void onlyOneMonoFrameOf20MillisecondsIsAllowed(String packet, String withoutPadding) {
    assertThat(
            OpusPacket.withoutPadding(HexFormat.of().parseHex(packet))
                .map(HexFormat.of()::formatHex))
        .isEqualTo(Optional.of(withoutPadding).filter(each -> !each.isEmpty()));
  }
}
