<%-- The proposals, levels and take-off times, and the only button that changes the flight. Every choice is a link; see board-choice.js. --%>
@import hotline.api.query.OutlookApi.Finding
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@import hotline.console.board.ChoiceStrip
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param hotline.console.board.SelectedFlight selected
!{var outlook = selected.outlook();}
!{var move = selected.move();}
!{String entity = selected.row().notice().entity();}
!{var permissions = page.permissionsFor(entity);}
!{boolean movable = page.offers(Right.SPEAK) && permissions.allows(LineAction.MOVE);}
!{boolean asks = movable && selected.isWorthAsking();}
@if(asks || outlook.present().conflicts() > 0)
  <div class="proposals" id="proposals">
    @for(var each : outlook.proposals())
      !{String id = "move-" + each.move().feet() + "-" + each.move().seconds();}
      <a class="btn" id="${id}" href="${selected.urlOf(each.move(), id)}" data-choice aria-current="${each.move().equals(move) ? "true" : null}"><span><b>${page.localise(selected.describe(each.move()))}:</b> ${page.localise(selected.describeResult(each))}</span></a>
    @else
      <p class="soft">${page.localise(selected.explainMissingProposals())}</p>
    @endfor
    @if(asks)
      !{var search = Form.forAction(page, "/act/notices/" + entity + "/find-shift").withFields("do");}
      @template.part.form(search, css = "row", id = "ask", explain = false, body = @`
        @template.part.hidden(search, "do", "here")
        @template.part.boardFields(page, entity)
        <button class="btn quiet" formaction="${search.action() + "#flight-" + entity}" title="${page.text("board.ask.why")}">${page.text("board.ask")}</button>
      `)
    @endif
  </div>
@endif
@if(outlook.levels().size() > 1)@template.board.strip(page, selected, ChoiceStrip.partsOf(outlook.levels(), move), false)@endif
@if(!selected.hasStarted())@template.board.strip(page, selected, selected.timeParts(), true)@endif
@if(selected.hasChoice() || !outlook.cautions().isEmpty())
  <div class="chosen-move" id="chosen" data-move="${selected.hasChoice() ? move.feet() + ":" + move.seconds() : null}">
    <p id="finding" role="status">
      @if(selected.hasChoice())<b>${page.localise(selected.describe(move))}:</b> ${page.localise(selected.describeResult(outlook.chosen()))}.@endif
      @if(outlook.objection() != null) <b>${page.localise(outlook.objection())}</b>@endif
      @if(outlook.refusal() != null) <b>${page.localise(outlook.refusal())}</b>@endif
      @for(var caution : outlook.cautions()) <b>${page.localise(caution)}</b>@endfor
    </p>
    @if(move.seconds() != 0)
      @for(long seconds : new long[] {-60, 60})
        @for(var adjusted : selected.adjustedBy(seconds).stream().toList())
          !{String id = seconds < 0 ? "minute-earlier" : "minute-later";}
          <a id="${id}" href="${selected.urlOf(adjusted, id)}" data-choice>${page.text(seconds < 0 ? "board.minute.earlier" : "board.minute.later")}</a>
        @endfor
      @endfor
    @endif
    @if(selected.canBeApplied() && movable)
      <%-- The planner also checks an airborne flight's way to its new level. --%>
      !{var apply = selected.hasStarted() ? page.form(NoticeRequest.Shift.class, entity).withFields("feet") : page.form(NoticeRequest.Reschedule.class, entity);}
      <div class="applying" data-key="apply-${outlook.version()}:${move.feet()}:${move.seconds()}">
        @template.part.form(apply, css = "row", id = "apply", body = @`
          @template.part.boardFields(page, entity)
          @template.part.hidden(apply, "version", outlook.version())
          @template.part.hidden(apply, "answers", selected.answeredMessageId())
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
@endif
