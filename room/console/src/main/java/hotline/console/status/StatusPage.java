package hotline.console.status;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.input.FieldReader;
import hotline.api.page.Pages;
import hotline.api.request.StatusRequest;
import hotline.api.view.TermsViews;
import hotline.console.page.ConditionFields;
import hotline.console.page.FormResult;
import hotline.console.page.PageContext;
import hotline.console.page.TypedText;
import hotline.text.BadInput;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes values for the status page, and reads its forms. */
public final class StatusPage {
  /** The statement kinds that have a location, so that a partial suspension can refuse them. */
  private static final List<String> KINDS_WITH_LOCATION =
      List.of("NOTICE", "NOTICE-STATE", "CONFLICT", "DISPUTE");

  private static final List<String> CONVERSATION_KINDS = List.of("QUERY", "TEXT");
  private static final Duration OFFER_DURATION_MAX = Duration.ofDays(30);

  private StatusPage() {}

  /**
   * Partitions the statement kinds into those that a suspension refuses (true) and those that it
   * allows (false).
   */
  public static Map<Boolean, List<String>> partitionKindsByRefusal(
      PageContext page, boolean wholeLine) {
    List<String> survives = page.fromCurrentTerms(TermsViews.Terms::survives);
    return Stream.concat(KINDS_WITH_LOCATION.stream(), CONVERSATION_KINDS.stream())
        .collect(
            Collectors.partitioningBy(kind ->
                !survives.contains(kind) && (wholeLine || KINDS_WITH_LOCATION.contains(kind))));
  }

  /** Returns the id of this party's newest status, or {@code none}. */
  public static String newestOwnStatusId(List<TermsViews.ChannelWord> statuses) {
    return statuses.stream()
        .filter(TermsViews.ChannelWord::own)
        .max(Comparator.comparing(TermsViews.ChannelWord::said))
        .map(TermsViews.ChannelWord::statementId)
        .orElse("none");
  }

  /** Returns whether the form would suspend the line and the officer has not yet confirmed that. */
  public static boolean needsConfirmation(Pages.Request form) {
    return form.formField("state").strip().equalsIgnoreCase("SUSPENDED")
        && !form.formField("do").equals("confirm");
  }

  /** Returns whether this page must ask the officer to confirm a suspension. */
  public static boolean isAskingForConfirmation(PageContext page) {
    FormResult result = page.result();
    return result != null
        && result.isPreview()
        && needsConfirmation(page.request())
        && page.request().formField("do").isEmpty();
  }

  /** Parses how long an offer stays open. A bare number means minutes. */
  public static Duration parseOfferDuration(Pages.Request form) {
    Duration open = FieldReader.parseDuration(form.formField("lapses"), ChronoUnit.MINUTES);
    if (!open.isPositive() || open.compareTo(OFFER_DURATION_MAX) > 0) {
      throw new BadInput("reply.offer-lapse");
    }
    return open;
  }

  /** Converts the offer form to a request. */
  public static StatusRequest.Offer readOffer(Pages.Request form) {
    try {
      return new StatusRequest.Offer(
          ConditionFields.readCondition(form),
          form.formField("words"),
          parseOfferDuration(form).toSeconds(),
          TypedText.nullIfBlank(form.formField("counters")),
          ConditionFields.readScope(form));
    } catch (BadInput e) {
      throw new RefusedException(RefusalCodes.LAPSE_MALFORMED, e.sentence());
    }
  }
}
