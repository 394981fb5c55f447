<%-- Opens the form for a proposal. A possible conflict has no figures from which to fill it in. --%>
@import hotline.api.view.Certainty
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
@if(page.offers(hotline.api.request.Right.SPEAK) && conflict.certainty() == Certainty.EXACT)
  !{boolean hasEnded = conflict.arrangement() != null && conflict.arrangement().state() == hotline.api.view.ArrangementViews.ArrangementState.ENDED;}
  <a class="btn" href="${hotline.console.conflict.ArrangementPhrases.formUrl(conflict)}">${page.text(conflict.arranged() || conflict.awaitsOurAgreement() ? "arrangement.other-figures" : hasEnded ? "arrangement.again" : "arrange.title")}</a>
@endif
