<%-- The levels and the place of a conflict, or how its flights pass. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
@if(conflict.awaitsOurAgreement())
  <b>${page.text("arrangement.proposed", hotline.console.page.Format.party(conflict.otherParty()))}</b>
@elseif(conflict.breachesArrangement())
  <b>${page.text("arrangement.breached", conflict.arrangement().instruction())}</b>
@elseif(conflict.arranged())
  <b>${page.text("arrangement.not-clear")}</b> ${page.text("arrangement.alerts")}<br>@template.arrangement.terms(page, conflict.arrangement())
@else
  ${new hotline.console.conflict.ConflictText(page, conflict).levelsAndPlace()}
@endif
