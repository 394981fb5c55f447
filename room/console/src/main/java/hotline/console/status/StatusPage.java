package hotline.console.status;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.input.FieldReader;
import hotline.api.page.Pages;
import hotline.api.request.StatusRequest;
import hotline.api.view.LineAction;
import hotline.api.view.PartyState;
import hotline.api.view.Permissions;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.console.page.ConditionFields;
import hotline.console.page.PageContext;
import hotline.console.page.TypedText;
import hotline.text.BadInput;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Computes values for the status page, and reads its forms. */
public final class StatusPage {
  private static final Duration OFFER_DURATION_MAX = Duration.ofDays(30);

  private StatusPage() {}

  /** Groups the actions on flights and messages by how far they are allowed. */
  public static Map<Permissions.Grant, List<LineAction>> actionsByGrant(Permissions permissions) {
    return EnumSet.range(LineAction.QUERY, LineAction.DISPUTE).stream()
        .collect(Collectors.groupingBy(permissions::grantOf, TreeMap::new, Collectors.toList()));
  }

  /** Returns whether a status suspends anything, or sets a condition. */
  public static boolean restricts(TermsViews.ChannelWord status) {
    return status.state() == PartyState.SUSPENDED || status.condition() != null;
  }

  /** Returns the id of this party's newest status, or {@code none}. */
  public static String newestOwnStatusId(List<TermsViews.ChannelWord> statuses) {
    return statuses.stream()
        .filter(TermsViews.ChannelWord::own)
        .max(Comparator.comparing(TermsViews.ChannelWord::said))
        .map(TermsViews.ChannelWord::statementId)
        .orElse("none");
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

  /** Returns the verbs with which this party can respond to an offer, as the forms send them. */
  public static List<String> responsesTo(PageContext page, Views.Offer offer) {
    return page.api().permissions().responsesTo(offer.id()).stream()
        .map(each -> each.name().toLowerCase(Locale.ROOT))
        .toList();
  }
}
