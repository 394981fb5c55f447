package hotline.console.terms;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.party.PartyTerms;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.TermsText;
import hotline.line.terms.Times;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the clauses of real terms are reworded as complete sentences. */
class AgreementTextTest {
  private static final long MINUTE_US = 60_000_000;

  private final Terms defaults =
      TermsDefaults.firstTerms(
          "north",
          List.of(party("north"), party("south")),
          List.of("transit"),
          List.of(),
          List.of());

  @Test
  void defaultTermsReadAsSentencesWithTheirValues() {
    assertThat(sentencesOf(defaults))
        .contains(
            "A flight is declared at least 10 min before it starts.",
            "An urgent message is acknowledged within 30 s.",
            "The agreement applies everywhere.",
            "North hosts the record, and puts all statements in order.")
        .noneMatch(sentence -> sentence.contains("{"));
  }

  @Test
  void minimaWithoutRvsmReadAsASentenceAndNotAsAZone() {
    assertThat(sentencesOf(NonRvsmZone.addTo(defaults)))
        .anyMatch(each -> each.matches("Above FL290, flights stay .*5 NM.*2000 ft.*"))
        .noneMatch(each -> each.contains("is a zone"));
  }

  @Test
  void advanceNoticeOfZeroIsWordedWithoutANumber() {
    Times times = new Times(MINUTE_US, MINUTE_US, MINUTE_US, 0);
    assertThat(sentencesOf(defaults.toDraft().set(Times.CLAUSE, times).build()))
        .contains("A flight can be declared at any time before it starts.");
  }

  private static List<String> sentencesOf(Terms terms) {
    return TermsText.paragraphs(terms).stream()
        .map(paragraph -> AgreementText.reword(paragraph.toSentence()).toString())
        .toList();
  }

  private static PartyTerms party(String name) {
    return new PartyTerms(
        name,
        key(name + "root"),
        List.of(new PartyTerms.NodeKey("one", key(name + "one"))),
        key(name + "log"),
        key(name + "outcomes"),
        key(name + "cosigner"),
        List.of("duty"));
  }

  private static PublicKey key(String seed) {
    return SigningKey.fromSeed(
            Arrays.copyOf(seed.getBytes(StandardCharsets.US_ASCII), SigningKey.SEED_BYTES))
        .publicKey();
  }
}
