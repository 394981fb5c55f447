package hotline.line.body;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.line.base.RulesVersion;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBool;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that every statement body is unchanged after encoding and decoding, and that invalid
 * content is rejected.
 */
class BodyTest {
  @Test
  void statementKindsAndHeightDatumsOfReleasedRulesAreUnchanged() {
    assertThat(
            Stream.of(Kind.values()).filter(kind -> kind.firstRulesVersion() == RulesVersion.ONE))
        .as("a new kind needs withFirstRulesVersion(…) in Kind")
        .hasSize(58);
    assertThat(Datum.values())
        .as("a new datum changes the format: older rules must go on refusing it")
        .extracting(Datum::code)
        .containsExactly(0, 1);
  }

  /**
   * Checks that the summary text of each statement body is the same as in earlier releases. The
   * report in a bundle contains these summaries and is verified byte for byte, so they must never
   * change.
   */
  @Test
  void statementSummariesMatchThoseInReleasedBundles() throws IOException {
    Summary names =
        new Summary() {
          @Override
          public String formatStatementId(StatementId id) {
            return Summary.abbreviateHex(id.toString());
          }

          @Override
          public String clauseTitle(int key) {
            return Terms.clause(key).title().toString();
          }
        };
    assertThat(BodySamples.allBodies())
        .map(body -> body.summary(names).replace("\n", "\\n"))
        .containsSubsequence(
            Files.readAllLines(Path.of("src/test/resources/hotline/line/body/summaries.txt")));
  }

  @Test
  void everySampleBodySurvivesRoundTrip() {
    Set<Kind> seen = EnumSet.noneOf(Kind.class);
    for (Body body : BodySamples.allBodies()) {
      byte[] bytes = body.content().encode();
      CborMap read = (CborMap) CborReader.read(bytes, bytes.length).orElseThrow();
      assertThat(Body.decode(body.kind(), read)).isEqualTo(new Decoded.Value<>(body));
      seen.add(body.kind());
    }
    assertThat(seen).isEqualTo(EnumSet.allOf(Kind.class));
  }

  /**
   * Checks that decoding reports invalid content instead of throwing. Each field of each sample
   * body is replaced in turn with values of the wrong type or range.
   */
  @Test
  void invalidContentIsReportedAsFaultWithoutException() {
    for (Body body : BodySamples.allBodies()) {
      CborMap content = body.content();
      for (CborMap mutant : corruptedCopiesOf(content)) {
        Decoded<Body> decoded = Body.decode(body.kind(), mutant);
        decoded
            .toOptional()
            .ifPresent(read ->
                assertThat(read.content())
                    .as("%s: decoding must not discard any content", body.kind())
                    .isEqualTo(mutant));
        decoded.fault().ifPresent(sentence -> assertThat(sentence).isNotBlank());
      }
      assertThat(Body.decode(body.kind(), withEntry(content, 99, CborNull.NULL)).fault())
          .as("an unknown key in %s", body.kind())
          .isPresent();
    }
  }

  @Test
  void decodingRandomContentNeverThrows() {
    Chance.seeds()
        .limit(100)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          for (Kind kind : Kind.values()) {
            CborMap.Builder map = CborMap.builder();
            for (long key = 1; key <= chance.between(0, 8); key++) {
              map.put(key, randomCborValue(chance, 3));
            }
            CborMap content = map.build();
            Body.decode(kind, content)
                .toOptional()
                .ifPresent(read -> assertThat(read.content()).isEqualTo(content));
          }
        });
  }

  @Test
  void stopNeedsNoOptionalFields() {
    MessageBody.Message stop = MessageBody.Message.withoutContent(Kind.STOP);
    assertThat(stop.content().encode()).asHexString().isEqualTo("A7018002F603F604F605F606F60780");
  }

  private static List<CborMap> corruptedCopiesOf(CborMap content) {
    List<CborMap> copies = new ArrayList<>();
    List<CborValue> invalidValues =
        List.of(
            CborNull.NULL,
            CborBool.TRUE,
            CborValue.of(-1),
            CborValue.of(0),
            CborValue.of(Long.MAX_VALUE),
            CborValue.of("x\u0000"),
            CborValue.of("x".repeat(1001)),
            new CborBytes(new byte[15]),
            CborArray.of(),
            CborMap.empty());
    for (long key : content.keys()) {
      invalidValues.forEach(value -> copies.add(withEntry(content, key, value)));
      copies.add(withoutEntry(content, key));
      if (content.get(key).orElseThrow() instanceof CborArray array) {
        for (int i = 0; i < array.size(); i++) {
          for (CborValue value : invalidValues) {
            List<CborValue> items = new ArrayList<>(array.items());
            items.set(i, value);
            copies.add(withEntry(content, key, new CborArray(items)));
          }
        }
      }
    }
    return copies;
  }

  private static CborMap withEntry(CborMap content, long key, CborValue value) {
    CborMap.Builder map = CborMap.builder().put(key, value);
    LongStream.of(content.keys())
        .filter(each -> each != key)
        .forEach(each -> map.put(each, content.get(each).orElseThrow()));
    return map.build();
  }

  private static CborMap withoutEntry(CborMap content, long key) {
    CborMap.Builder map = CborMap.builder();
    LongStream.of(content.keys())
        .filter(each -> each != key)
        .forEach(each -> map.put(each, content.get(each).orElseThrow()));
    return map.build();
  }

  private static CborValue randomCborValue(Chance chance, int maxNestingDepth) {
    return switch ((int) chance.between(0, maxNestingDepth > 0 ? 7 : 5)) {
      case 0 -> CborNull.NULL;
      case 1 -> CborValue.of(chance.between(-3, 100));
      case 2 -> CborValue.of(chance.between(Long.MIN_VALUE, Long.MAX_VALUE));
      case 3 -> CborValue.of(chance.bytes((int) chance.pick(List.of(0, 8, 16, 32))));
      case 4 -> CborValue.of(chance.pick(List.of("", "duty", "Größe", "a b", "en")));
      case 5 -> CborValue.of(chance.oneIn(2));
      default -> {
        List<CborValue> items = new ArrayList<>();
        for (long i = chance.between(0, 3); i > 0; i--) {
          items.add(randomCborValue(chance, maxNestingDepth - 1));
        }
        yield new CborArray(items);
      }
    };
  }
}
