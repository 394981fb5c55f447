<%-- Who has to act on a conflict. On a card, the ordinary cases are brief. --%>
@import hotline.api.view.ConflictState
@import hotline.api.view.PartyState
@import hotline.console.page.Format
@import hotline.api.view.Permissions
@import hotline.api.view.LineAction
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
@elseif(conflict.offersMoveOnGround())
  ${page.text("todo.conflict.on-ground", other)}
@elseif(brief)
  <b>${page.text(conflict.toMove().equals(page.line().party()) ? "todo.conflict.ours.brief" : "todo.conflict.theirs.brief", other)}</b>
@elseif(conflict.toMove().equals(page.line().party()))
  ${page.text("todo.conflict.ours", other)}
@else
  ${page.text("todo.conflict.theirs", other)}
@endif
@if(!page.isReadOnly())
  !{var permissions = page.permissionsFor(conflict.ownEntity());}
  @if(!permissions.allows(LineAction.MOVE))
    <br><b>${page.text("todo.conflict.suspended", other)}</b>
  @elseif(permissions.grantOf(LineAction.MOVE) == Permissions.Grant.LIMITED)
    <br><b>${page.text("todo.conflict.suspended.limited", permissions.moveLimits())}</b>
  @endif
  @if(page.otherParties().stream().anyMatch(each -> each.party().equals(conflict.otherParty()) && each.state() == PartyState.SUSPENDED)
      && permissions.allows(LineAction.DECLARE))
    <br><b>${page.text("todo.suspended", other)}</b>
  @endif
@endif
