package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.PartyState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.Samples;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the to-do item for a party that has suspended parts of the line. */
class PartialSuspensionItemTest {
  private final FakeLine line = new FakeLine();

  /** An item sounds again only if its key changes. */
  @Test
  void furtherSuspensionGetsANewKeyEvenIfItsStartIsEarlier() {
    line.channelWords.add(suspension("first", "z-alps", Samples.NOW.minusSeconds(60)));
    line.channelWords.add(suspension("second", "z-jura", Samples.NOW.minusSeconds(900)));
    line.parties.replaceAll(each -> each.own() ? each : withSuspendedParts(each));

    assertThat(new ConsoleClient(line).fetchHtml("/todo"))
        .contains("data-key=\"suspended:second\"")
        .doesNotContain("data-key=\"suspended:first\"");
  }

  private static TermsViews.ChannelWord suspension(String id, String zone, Instant start) {
    return new TermsViews.ChannelWord(
        "south",
        false,
        new Views.Scope(zone, null),
        PartyState.SUSPENDED,
        start,
        start,
        null,
        "closed",
        id,
        true,
        true,
        List.of());
  }

  private Views.PartyStatus withSuspendedParts(Views.PartyStatus party) {
    return new Views.PartyStatus(
        party.party(),
        false,
        PartyState.IN_FORCE,
        party.effective(),
        party.said(),
        null,
        party.words(),
        party.statementId(),
        true,
        party.heard(),
        line.channelWords.stream()
            .map(each -> new TermsViews.PartStatus(each.scope(), each.state()))
            .toList(),
        null,
        null,
        party.tested(),
        null);
  }
}
