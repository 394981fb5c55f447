<%-- Who has to act on a conflict. On a card, the ordinary cases are brief, and share a line with the miss distance. --%>
@import hotline.api.view.ConflictState
@import hotline.api.view.PartyState
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
@param boolean brief = false
!{String other = Format.party(conflict.otherParty());}
@if(conflict.unresolvable())
  ${page.text("todo.conflict.unresolvable", other)}
@elseif(conflict.offersMoveToThisParty())
  ${page.text("todo.conflict.offered", other)}
@elseif(conflict.state() == ConflictState.UNABLE)
  ${page.text("todo.conflict.unable", other)}
@elseif(brief)
  <b>${page.text(conflict.toMove().equals(page.line().party()) ? "todo.conflict.ours.brief" : "todo.conflict.theirs.brief", other)}</b>
@elseif(conflict.toMove().equals(page.line().party()))
  ${page.text("todo.conflict.ours", other)}
@else
  ${page.text("todo.conflict.theirs", other)}
@endif
@if(brief && conflict.horizontalMm() != null && conflict.verticalFeet() != null)
  · ${page.text("todo.conflict.apart", Format.isolateValue(Format.describeClosestApproach(conflict)))}
@endif
@if(!page.isReplay() && page.line().parties().stream().anyMatch(party -> party.state() == PartyState.SUSPENDED
    && (party.own() || party.party().equals(conflict.otherParty()))))
  <br><b>${page.text(page.api().rulesVersion().rules().inForce() < 3 ? "todo.conflict.suspended" : "todo.conflict.suspended.movable", other)}</b>
@endif
