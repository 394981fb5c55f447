package hotline.node.service.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.auth.Role;
import hotline.api.query.PhraseReviewApi.Review;
import hotline.api.request.ReviewRequest;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that interpreters' reviews of the translated standard phrases are stored and written to the
 * audit log, and that a damaged review file is ignored.
 */
class PhraseReviewsTest {
  private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");
  private static final String WORDING_HASH = "a".repeat(64);
  private static final String OTHER_WORDING_HASH = "b".repeat(64);

  @TempDir private Path dataFolder;

  private PhraseReviews openReviews() {
    return new PhraseReviews(dataFolder, () -> NOON);
  }

  @Test
  void reviewSurvivesRestartAndItsSigningAndWithdrawalAreAudited() throws IOException {
    Accounts accounts = Accounts.inDataFolder(dataFolder);
    accounts.add(new Account("anna", "Анна", Role.INTERPRETER, null, null));
    assertThat(openReviews().reviews()).isEmpty();
    assertThat(
            openReviews()
                .submit(
                    new ReviewRequest.Sign(List.of(WORDING_HASH, OTHER_WORDING_HASH), true, "Анна"))
                .done())
        .isTrue();
    assertThat(openReviews().reviews())
        .containsExactly(
            new Review(WORDING_HASH, "Анна", NOON), new Review(OTHER_WORDING_HASH, "Анна", NOON));
    assertThat(
            openReviews()
                .submit(new ReviewRequest.Sign(List.of(WORDING_HASH), false, "Анна"))
                .done())
        .isTrue();
    assertThat(openReviews().reviews())
        .extracting(Review::wording)
        .containsExactly(OTHER_WORDING_HASH);
    assertThat(AuditLog.of(accounts).readLatestEvents(10))
        .extracting(line -> line.what() + " " + line.name())
        .containsExactly("reviewed anna", "review-ended anna");
  }

  @Test
  void malformedRequestsAreRefused() {
    PhraseReviews reviews = openReviews();
    for (List<String> invalid :
        List.of(
            List.<String>of(),
            List.of("a"),
            List.of(WORDING_HASH, "A".repeat(64)),
            List.of(WORDING_HASH + "\n"))) {
      assertThat(reviews.submit(new ReviewRequest.Sign(invalid, true, "Anna")).code())
          .isEqualTo("review-malformed");
    }
    assertThat(reviews.submit(new ReviewRequest.Sign(List.of(WORDING_HASH), true, " ")).done())
        .isFalse();
    assertThat(
            reviews
                .submit(
                    new ReviewRequest.Sign(Collections.nCopies(1_000, WORDING_HASH), true, "Anna"))
                .done())
        .isTrue();
    assertThat(reviews.reviews()).hasSize(1);
  }

  @Test
  void oldestReviewsAreEvictedAtTheLimit() {
    PhraseReviews reviews = openReviews();
    for (int i = 0; i <= PhraseReviews.RETAINED_REVIEWS_MAX; i += 100) {
      List<String> batch = IntStream.range(i, i + 100).mapToObj("%064x"::formatted).toList();
      assertThat(reviews.submit(new ReviewRequest.Sign(batch, true, "Anna")).done()).isTrue();
    }
    assertThat(reviews.reviews()).hasSize(PhraseReviews.RETAINED_REVIEWS_MAX);
    assertThat(reviews.reviews().getFirst().wording()).isEqualTo("%064x".formatted(100));
  }

  @Test
  void damagedFileIsIgnoredAndNotOverwritten() throws IOException {
    assertThat(
            openReviews()
                .submit(new ReviewRequest.Sign(List.of(WORDING_HASH), true, "Anna"))
                .done())
        .isTrue();
    Path file = dataFolder.resolve("officers/reviews.json");
    for (String damaged : List.of("", "{}", "{\"reviews\":[null]}", "{\"reviews\":[{}]}")) {
      Files.writeString(file, damaged);
      PhraseReviews reviews = openReviews();
      assertThat(reviews.reviews()).as(damaged).isEmpty();
      Reply reply =
          reviews.submit(new ReviewRequest.Sign(List.of(OTHER_WORDING_HASH), true, "Anna"));
      assertThat(reply.done()).as(damaged).isFalse();
      assertThat(reply.sentence()).contains("reviews.json", "delete it");
      assertThat(Files.readString(file)).isEqualTo(damaged);
    }
  }
}
