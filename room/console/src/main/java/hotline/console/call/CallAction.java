package hotline.console.call;

import hotline.api.request.Right;
import hotline.api.view.Views;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.LineWarnings;
import hotline.console.page.PageContext;
import org.jspecify.annotations.Nullable;

/** Decides how an officer can speak to another party now: by a call, or only by telephone. */
public record CallAction(PageContext page, String party) {
  /** Returns whether this visitor may ring, and the party's node is not known to be unable to. */
  public boolean canRing() {
    return page.may(Right.URGENT)
        && page.otherParties().stream().anyMatch(each -> each.party().equals(party))
        && !page.hasUrgentProfile(party)
        && obstacle() == null;
  }

  /** Returns why a ring would not arrive, or null if no reason is known. */
  public @Nullable Html obstacle() {
    return LineWarnings.unreachableSince(page, party).isPresent()
        ? page.text("call.obstacle.unreachable", Format.party(party))
        : null;
  }

  /** Returns the telephone number in the party's file, or null if it has none. */
  public @Nullable String telephone() {
    return page.otherParties().stream()
        .filter(each -> each.party().equals(party))
        .findAny()
        .map(Views.PartyStatus::telephone)
        .orElse(null);
  }
}
