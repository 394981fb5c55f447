package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.text.Sentence;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the address of one user's result does not reveal that of another. */
class FormResultTest {
  @Test
  void searchIsNotHeadedAsIfSomethingHadBeenDone() {
    FormResult result = FormResult.searched(Sentence.of("notice.move.found", "2000 ft up"));

    assertThat(result.heading()).hasToString("Search finished");
    assertThat(result.needsAttention()).isFalse();
  }

  @Test
  void headingDistinguishesAnUnsuccessfulSearchFromARefusal() {
    assertThat(FormResult.refused(RefusalCodes.NO_SHIFT, "None.").heading())
        .hasToString("No move found");
    assertThat(FormResult.refused(RefusalCodes.NOT_KNOWN, "No answer.").heading())
        .hasToString("Check incomplete, nothing changed");
    assertThat(FormResult.refused("busy", "Busy.").heading()).hasToString("Refused");
  }

  @Test
  void planPageHidesOnlyTheResultThatItFollowsLive() {
    FormResult started = FormResult.of(Reply.ok(Sentence.of("plan.started", "P-1")));

    assertThat(started.isFollowedLiveAt("/plan")).isTrue();
    assertThat(started.isFollowedLiveAt("/flights")).isFalse();
    assertThat(FormResult.refused("busy", "Busy.").isFollowedLiveAt("/plan")).isFalse();
  }

  @Test
  void consecutiveResultsHaveUnrelatedKeys() {
    FormResult.RecentResults results = new FormResult.RecentResults();
    FormResult result = FormResult.refused("code", "Refused.");
    List<String> keys = Stream.generate(() -> results.put(result)).limit(20).toList();
    assertThat(keys).allMatch(key -> results.get(key).isPresent());
    assertThat(keys).extracting(key -> key.substring(0, 12)).doesNotHaveDuplicates();
  }
}
