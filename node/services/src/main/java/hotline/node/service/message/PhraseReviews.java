package hotline.node.service.message;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.PhraseReviewApi;
import hotline.api.request.ReviewRequest;
import hotline.line.body.WatchBody;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.text.Sentence;
import hotline.text.VisibleText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores which translations the interpreters have approved, in {@code officers/reviews.json}. The
 * latest {@value #RETAINED_REVIEWS_MAX} reviews are retained, about ten times as many as the
 * built-in phrases need.
 */
public final class PhraseReviews implements PhraseReviewApi {
  static final int RETAINED_REVIEWS_MAX = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(PhraseReviews.class);
  private static final int REVIEWS_PER_REQUEST_MAX = 200;
  private static final Pattern WORDING_DIGEST_PATTERN = Pattern.compile("[0-9a-f]{64}");

  private final Path officersFolder;
  private final Accounts accounts;
  private final InstantSource clock;
  private final OwnerOnlyJsonFile<StoredReviews> reviewsFile;

  /**
   * The reviews as last read from or written to the file. This field is written only while holding
   * the lock on {@code this}.
   */
  private volatile List<Review> cachedReviews;

  private record StoredReviews(List<Review> reviews) {
    StoredReviews {
      reviews.forEach(each -> {
        Objects.requireNonNull(each.wording());
        Objects.requireNonNull(each.officer());
        Objects.requireNonNull(each.at());
      });
      reviews = List.copyOf(reviews);
    }
  }

  public PhraseReviews(Path dataFolder, InstantSource clock) {
    this.officersFolder = dataFolder.resolve("officers");
    this.accounts = Accounts.inDataFolder(dataFolder);
    this.clock = clock;
    this.reviewsFile =
        new OwnerOnlyJsonFile<>(
            officersFolder.resolve("reviews.json"),
            StoredReviews.class,
            "Restore it from a backup, or delete it and have an interpreter review the phrases"
                + " again.");
    this.cachedReviews = readReviewsOrEmpty();
  }

  /**
   * Loads the reviews. A damaged file is treated as empty, so every translation appears as
   * unreviewed.
   */
  private List<Review> readReviewsOrEmpty() {
    try {
      return readReviews();
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("cannot read the phrase reviews; all translations are shown as unreviewed");
      return List.of();
    }
  }

  private List<Review> readReviews() throws IOException {
    return reviewsFile.read().map(StoredReviews::reviews).orElse(List.of());
  }

  @Override
  public List<Review> reviews() {
    return cachedReviews;
  }

  public synchronized Reply submit(ReviewRequest.Sign request) {
    List<String> wordings = request.wordings();
    boolean approved = request.stands();
    String officer = request.officer();
    Set<String> digests = Set.copyOf(wordings);
    if (digests.isEmpty()
        || digests.size() > REVIEWS_PER_REQUEST_MAX
        || !digests.stream().allMatch(each -> WORDING_DIGEST_PATTERN.matcher(each).matches())
        || VisibleText.isBlank(officer)
        || officer.length() > WatchBody.OFFICER_NAME_LENGTH_MAX) {
      return Reply.refused(RefusalCodes.REVIEW_MALFORMED, Sentence.of("review.malformed"));
    }
    Instant now = clock.instant();
    try {
      List<Review> all = new ArrayList<>(readReviews());
      all.removeIf(each -> digests.contains(each.wording()));
      if (approved) {
        digests.stream().sorted().forEach(each -> all.add(new Review(each, officer, now)));
      }
      Files.createDirectories(officersFolder);
      StoredReviews content =
          new StoredReviews(
              all.subList(Math.max(0, all.size() - RETAINED_REVIEWS_MAX), all.size()));
      reviewsFile.write(content);
      cachedReviews = content.reviews();
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("review.disk", e.getMessage()));
    }
    AuditLog.of(accounts)
        .append(now, approved ? "reviewed" : "review-ended", signInName(officer), "node");
    Sentence sentence =
        approved
            ? Sentence.of("review.signed", officer, digests.size())
            : Sentence.of("review.ended", digests.size());
    return Reply.ok(sentence);
  }

  /** Returns the officer's sign-in name, or an empty string if the officer has no account. */
  private String signInName(String officer) {
    try {
      Optional<Account> account =
          accounts.listAll().stream().filter(each -> each.officer().equals(officer)).findFirst();
      return account.map(Account::name).orElse("");
    } catch (IOException e) {
      return "";
    }
  }
}
