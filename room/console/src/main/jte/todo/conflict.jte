<%-- The card of a conflict: who has to act, where it is, and every next step. A proposal is answered first. --%>
@import hotline.api.request.Right
@import hotline.console.notice.FlightShift
@import hotline.console.page.Format
@import hotline.console.sideview.ConflictProfile
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
@template.arrangement.state(page, conflict)
@if(!conflict.awaitsOurAgreement() && !conflict.arranged())
  !{var call = conflict.messageId() == null ? null : page.api().messages().message(conflict.messageId()).orElse(null);}
  !{boolean movable = page.permissionsFor(conflict.ownEntity()).allows(LineAction.MOVE);}
  !{boolean calls = !movable || conflict.unresolvable() || !conflict.toMove().equals(page.line().party());}
  !{boolean callLeads = calls && !conflict.offersMoveToThisParty() && !(movable && conflict.offersMoveOnGround());}
  !{var profile = page.offers(Right.SPEAK) ? ConflictProfile.of(page, conflict) : null;}
  !{boolean answers = profile != null && conflict.asksThisPartyToMove();}
  !{boolean asksFirst = answers && conflict.toBeAnsweredHere() && profile.isOnlyOursAirborne();}
  !{gg.jte.Content unable = @`<span>${conflict.toBeAnsweredHere() ? page.text("side.ask", Format.party(conflict.otherParty())) : page.text("side.unable.button")}</span>`;}
  <p>
    @template.sideview.conflictState(page, conflict, brief = true)
    @if(call != null && !call.answers().isEmpty())
      !{var answer = call.answers().getLast();}
      <br><b>${page.text("todo.conflict.answered", Format.party(answer.party()), answer.word(), answer.said())}</b>
    @endif
  </p>
  !{var text = new hotline.console.conflict.ConflictText(page, conflict);}
  !{var meeting = conflict.nextMeeting(page.now());}
  <p>
    ${text.levels()} · ${Format.periodHtml(meeting.start(), meeting.end(), page.now())}@if(meeting.end().isBefore(conflict.overlapEnd())) · ${page.text("board.meets.again", hotline.console.present.SortieLegs.minuteOf(conflict.nextMeeting(meeting.end()).start()))}@endif · ${text.place()}
  </p>
  @if(conflict.horizontalMm() != null && conflict.verticalFeet() != null)
    <dl class="facts whole">@template.part.fact(page.text("field.closest"), Format.isolateValue(Format.describeClosestApproach(conflict)))</dl>
  @elseif(conflict.closestAt() != null)
    <p>${text.missDistance()}</p>
  @endif
  @if(conflict.marginsOnly() || conflict.pathsKeepMinima())<p class="note">@template.sideview.conflictReason(page, conflict, showsMinima = false)</p>@endif
  @if(asksFirst)@template.sideview.ask(page, profile, "btn", unable)@endif
  @if(profile != null && movable)
    !{var found = FlightShift.recentSearch(page, profile.own());}
    @if(found == null || found.moves().isEmpty())
      @template.sideview.search(page, conflict, "card", callLeads || asksFirst ? "btn" : "btn go", page.text("todo.conflict.search"))
    @else
      !{var move = found.moves().getFirst();}
      @if(found.caution() != null)<p><b>${page.localise(found.caution())}</b></p>@endif
      <div data-key="${"move:" + move.feet() + ":" + move.seconds()}">@template.sideview.apply(page, profile, move, "btn", profile.describe(move))</div>
    @endif
  @endif
  @if(answers && !asksFirst)@template.sideview.ask(page, profile, "btn", unable)@endif
  @template.arrangement.link(page, conflict)
  @if(profile != null && movable && hotline.console.notice.BroadText.canMakeExact(page, profile.own()))
    <a href="${hotline.console.notice.BroadText.exactUrl(conflict.ownEntity())}">${page.text("broad.exact.link")}</a>
  @endif
  @if(calls)@template.message.call(page, conflict.otherParty(), main = callLeads)@endif
@else
  @template.arrangement.link(page, conflict)
@endif
<a href="${page.noticeUrl(conflict.ownEntity())}">${page.text("todo.details")}</a>
