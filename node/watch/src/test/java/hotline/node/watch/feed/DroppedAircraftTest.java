package hotline.node.watch.feed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.FeedKind;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each decoder names an aircraft that it keeps dropping, and that noise names none. */
class DroppedAircraftTest {
  private static final String SBS = "MSG,3,,,%s,,,,,,,37975,,,%s,7.1,,,0,0,0,0\n";
  private static final List<String> POSITIONS =
      List.of("8d40621d58c382d690c8ac2863a7", "8d40621d58c386435cc412692ad6");
  private static final String BEAST_HEAD = "1a3300000000000180";

  private final AtomicLong nowUs = new AtomicLong(1_700_000_000_000_000L);
  private final FeedQueue queue = new FeedQueue(nowUs::get);

  /** Passes two chunks a second to a decoder, and returns the aircraft that it has dropped. */
  private List<String> play(FeedKind kind, int chunks, IntFunction<String> chunk) {
    FeedStreamDecoder decoder = FeedStreamDecoder.create(kind);
    for (int i = 0; i < chunks; i++) {
      nowUs.addAndGet(500_000);
      byte[] bytes =
          kind == FeedKind.SBS || kind == FeedKind.AIRCRAFT_JSON
              ? chunk.apply(i).getBytes(StandardCharsets.UTF_8)
              : HexFormat.of().parseHex(chunk.apply(i));
      decoder.decodeChunk(bytes, bytes.length, queue);
    }
    return queue.droppedAircraft().stream().map(each -> each.name() + " " + each.reason()).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AIRCRAFT_JSON | {"aircraft":[{"hex":"A1B2","seen":0,"lat":95,"lon":7}]} | 00a1b2 BAD_AIRCRAFT
          AIRCRAFT_JSON | {"aircraft":[{"hex":"<b>\\u202e 0123456789abcdef","seen":0}]} | <b>??0123456789a BAD_AIRCRAFT
          CAT021 | 15000c81104b004b0031 | ' BAD_LENGTH'
          CAT021 | 15000a811001024b0031 | 4b0031 NO_TIME
          CAT062 | 3e0012950801014650000000010000010007 | #7 NO_WGS84_PLACE
          BEAST | 1a33000000000001808d40621d58c382d690c8ac2863a6 | 40621d PARITY
          """)
  void aircraftThatIsDroppedAgainAndAgainIsNamed(FeedKind kind, String chunk, String expected) {
    assertThat(play(kind, 10, _ -> chunk)).isEmpty();
    assertThat(play(kind, 40, _ -> chunk)).containsExactly(expected);
    nowUs.addAndGet(61_000_000);
    assertThat(queue.droppedAircraft()).isEmpty();
  }

  @Test
  void oneAircraftInAThousandIsNamedUntilItsPositionArrives() {
    String others = SBS.formatted("4B1805", "46.9").repeat(1_000);
    String speed = "MSG,4,,,A1B2,,,,,,,,240,90,,,0,,,,,\n";
    assertThat(play(FeedKind.SBS, 30, _ -> others + speed + SBS.formatted("A1B2", "46.9N")))
        .containsExactly("00a1b2 MALFORMED");
    assertThat(queue.rejectionWarning()).isNull();
    assertThat(play(FeedKind.SBS, 1, _ -> SBS.formatted("00A1B2", "46.9"))).isEmpty();
  }

  @Test
  void radioNoiseNamesNoAircraft() {
    Random random = new Random(Long.getLong("seed", 1));
    play(
        FeedKind.BEAST,
        20_000,
        i -> {
          assertThat(queue.droppedAircraft()).isEmpty();
          byte[] frame = HexFormat.of().parseHex(POSITIONS.get(i % 2));
          if (random.nextBoolean()) {
            frame[random.nextInt(frame.length)] ^= (byte) (1 << random.nextInt(8));
          }
          return BEAST_HEAD
              + HexFormat.ofDelimiter(" ").formatHex(frame).replace("1a", "1a1a").replace(" ", "");
        });
  }

  @Test
  void floodOfAddressesIsBoundedAndHidesNoAircraft() {
    List<String> dropped =
        play(
            FeedKind.SBS,
            30,
            i -> {
              var lines = new StringBuilder(SBS.formatted("FFFFFF", "x"));
              for (int each = 0; each < 1_000; each++) {
                lines.append(SBS.formatted(Integer.toHexString(1_000 * i + each), "x"));
              }
              return lines.toString();
            });
    assertThat(dropped).containsExactly("ffffff MALFORMED");
  }

  @Test
  void aircraftInQuotedColumnsOrWithoutAnIcaoAddressIsNamed() {
    String quoted = SBS.formatted("\"4B1805\"", "46.9N").replace("\n", "\r\n");

    assertThat(play(FeedKind.SBS, 30, _ -> quoted + SBS.formatted("~A1B2", "96.9")))
        .containsExactlyInAnyOrder("4b1805 MALFORMED", "~00a1b2 IMPOSSIBLE");
  }

  @Test
  void aircraftThatReportsEveryHalfMinuteIsNamed() {
    String other = SBS.formatted("4B1805", "46.9");

    assertThat(play(FeedKind.SBS, 200, i -> i % 60 == 0 ? SBS.formatted("A1B2", "x") : other))
        .containsExactly("00a1b2 MALFORMED");
  }
}
