package hotline.casebook.play;

import java.util.List;

/**
 * The result of one play.
 *
 * @param measured one sentence; empty if the play could not be finished
 * @param checks how many claims were checked
 * @param failed the claims that did not hold, and the step at which the play stopped
 */
public record PlayResult(Variation variation, String measured, int checks, List<String> failed) {
  public PlayResult {
    failed = List.copyOf(failed);
  }

  public boolean held() {
    return failed.isEmpty();
  }
}
