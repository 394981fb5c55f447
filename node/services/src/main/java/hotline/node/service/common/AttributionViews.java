package hotline.node.service.common;

import hotline.api.view.LineMode;
import hotline.api.view.casefile.CaseViews;
import hotline.line.casefile.Attribution;
import hotline.node.base.Micros;

/** Builds the view of who signed a statement and when. */
public final class AttributionViews {
  private final ViewContext context;

  public AttributionViews(ViewContext context) {
    this.context = context;
  }

  public CaseViews.By toView(Attribution attribution) {
    return new CaseViews.By(
        attribution.id().toString(),
        attribution.party(),
        isOwnParty(attribution.party()),
        Micros.toInstant(attribution.saidUs()),
        context.view().receivedAt(attribution.index()).orElse(null),
        attribution.index(),
        context.view().isConfirmed(attribution.index()),
        LineMode.valueOf(attribution.mode().name()));
  }

  public boolean isOwnParty(String party) {
    return party.equals(context.party());
  }
}
