<%-- The chosen time and level, what is known about them, and the only button that changes the flight. --%>
@import hotline.api.query.OutlookApi.Finding
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@import hotline.console.notice.NoticePage
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Form
@import hotline.console.sideview.OutlookProfile
@param hotline.console.page.PageContext page
@param hotline.console.board.SelectedFlight selected
!{var outlook = selected.outlook();}
!{var move = selected.move();}
!{String entity = selected.row().notice().entity();}
!{var permissions = page.permissionsFor(entity);}
!{boolean movable = page.offers(Right.SPEAK) && permissions.allows(LineAction.MOVE);}
!{var proposals = selected.proposals();}
!{var finding = page.word("board.finding", outlook.chosen().finding());}
<div class="choosing">
  <form class="row" method="get" action="/flights#finding" data-key="choose-${outlook.version()}">
    @template.part.boardFields(page, entity)
    <input type="hidden" name="version" value="${outlook.version()}">
    @if(!selected.hasStarted())
      <select name="seconds" aria-label="${page.text("board.take-off")}">
        @if(outlook.times().stream().noneMatch(each -> each.move().equals(move)))<option value="${move.seconds()}" selected>${selected.timeAfter(move)}</option>@endif
        @for(var each : outlook.times())
          <option value="${each.move().seconds()}" selected="${each.move().equals(move)}">${OutlookProfile.describe(selected.timeAfter(each.move()), each)}</option>
        @endfor
      </select>
    @endif
    <select name="feet" aria-label="${page.text("board.level")}">
      @if(outlook.levels().stream().noneMatch(each -> each.move().equals(move)))<option value="${move.feet()}" selected>${selected.profile().levelAfter(move)}</option>@endif
      @for(var each : outlook.levels().reversed())
        <option value="${each.move().feet()}" selected="${each.move().equals(move)}">${OutlookProfile.describe(selected.profile().levelAfter(each.move()), each)}</option>
      @endfor
    </select>
    <button class="btn">${page.text("flights.show")}</button>
  </form>
  @if(proposals != null && !proposals.moves().isEmpty())
    <p class="row proposals" data-key="proposals">
      ${page.text("board.proposed")}
      @for(var each : proposals.moves())
        <a class="btn" href="${selected.urlOf(each)}" aria-current="${each.equals(move) ? "true" : null}">${page.localise(selected.describe(each))}</a>
      @endfor
    </p>
  @elseif(movable)
    !{var search = Form.forAction(page, "/act/notices/" + entity + "/find-shift").withFields("do");}
    @template.part.form(search, css = "row", explain = false, body = @`
      @template.part.hidden(search, "do", "here")
      @template.part.boardFields(page, entity)
      <button class="btn" formaction="${search.action() + "#flight-" + entity}">${page.text("board.search")}</button>
    `)
  @endif
</div>
<div class="chosen-move">
  <p id="finding" class="${OutlookProfile.styleOf(outlook.chosen().finding())}">
    <b>${page.localise(selected.describe(move))}:</b>
    ${outlook.chosen().finding() == Finding.CONFLICT ? AlarmShapes.renderLabelledShape("p2", finding) : finding}.
    @for(var reason : outlook.reasons()) ${page.localise(reason)}@endfor
    @for(var caution : outlook.cautions()) <b>${page.localise(caution)}</b>@endfor
    @if(outlook.refusal() != null) <b>${page.localise(outlook.refusal())}</b>@endif
    @if(selected.canBeApplied() && movable)
      <span class="soft">${page.text("board.not-yet")}</span>
    @elseif(selected.cannotDescend())
      <span class="soft">${page.text("board.no-descent")}</span>
    @endif
  </p>
  @if(selected.canBeApplied() && movable)
    <%-- The planner also checks an airborne flight's way to its new level. --%>
    !{var apply = selected.hasStarted() ? page.form(NoticeRequest.Shift.class, entity).withFields("feet") : page.form(NoticeRequest.Reschedule.class, entity);}
    <div data-key="apply-${outlook.version()}:${move.feet()}:${move.seconds()}">
      @template.part.form(apply, css = "row", id = "apply", body = @`
        @template.part.boardFields(page, entity)
        @template.part.hidden(apply, "version", outlook.version())
        @template.part.hidden(apply, "answers", NoticePage.openConflictMessageId(selected.row().conflicts()))
        @template.part.hidden(apply, "feet", move.feet())
        @template.part.hidden(apply, "seconds", move.seconds())
        @if(selected.hasStarted())
          @template.part.hidden(apply, "onlyIfClear", "yes")
        @elseif(outlook.chosen().finding() == Finding.CONFLICT)
          @template.part.hidden(apply, "partial", "yes")
        @endif
        <button class="btn go" formaction="${apply.action() + "#flight-" + entity}">${page.text("side.apply")}</button>
      `)
    </div>
  @elseif(selected.hasChoice())
    @template.part.refused(page, LineAction.MOVE, permissions)
  @endif
</div>
