package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the address of one user's result does not reveal that of another. */
class FormResultTest {
  @Test
  void consecutiveResultsHaveUnrelatedKeys() {
    FormResult.RecentResults results = new FormResult.RecentResults();
    FormResult result = FormResult.refused("code", "Refused.");
    List<String> keys = Stream.generate(() -> results.put(result)).limit(20).toList();
    assertThat(keys).allMatch(key -> results.get(key).isPresent());
    assertThat(keys).extracting(key -> key.substring(0, 12)).doesNotHaveDuplicates();
  }
}
