<%-- A flight that is about to take off: the answer of its check, or the buttons that start one. --%>
@import hotline.api.request.TakeOffChoice
@import hotline.api.query.TakeOffApi.TakeOffResult
@import hotline.api.query.TakeOffApi.TakeOffStage
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param hotline.api.query.TakeOffApi.TakeOff flight
!{var answer = flight.answer();}
@if(answer != null)
  !{boolean isClear = answer.result() == TakeOffResult.NO_KNOWN_CONFLICT;}
  !{boolean proposes = isClear || answer.result() == TakeOffResult.WAIT || answer.result() == TakeOffResult.OTHER_LEVEL;}
  <p class="take-off-answer" role="status">${page.localise(answer.headline())}</p>
  @for(var reason : answer.reasons())<p>${page.localise(reason)}</p>@endfor
  @for(var caution : answer.cautions())<p class="caution">${AlarmShapes.renderShape("p2")} ${page.localise(caution)}</p>@endfor
  <p class="note">${page.text("take-off.note", answer.checked(), flight.planned())}</p>
  @if(page.offers(Right.SPEAK))
    !{var form = page.form(NoticeRequest.AcceptTakeOff.class, flight.entity());}
    @for(var option : answer.options())
      !{boolean leads = proposes && option.equals(answer.options().getFirst()) && (isClear || option.choice() != TakeOffChoice.NOW);}
      <div data-key="${answer.id() + ":" + option.choice()}">
        @template.part.form(form, css = "row", explain = false, body = @`
          @template.part.hidden(form, "answer", answer.id())
          @template.part.button(form, "choice", option.choice(), label = @`<span>${page.localise(option.words())}</span>`, css = leads ? "btn go" : "btn")
        `)
      </div>
    @endfor
  @endif
  @if(!proposes && answer.result() != TakeOffResult.CHECKING)@template.takeoff.ready(page, flight.entity(), "btn")@endif
  @if(!isClear || answer.options().isEmpty())@template.takeoff.flying(page, flight, page.text("take-off.as-it-is"), "btn quiet")@endif
@elseif(flight.stage() == TakeOffStage.NOT_ACTIVATED)
  <p>${page.text("take-off.inactive.why")}</p>
  @template.part.refused(page, hotline.api.view.LineAction.ACTIVATE, page.permissionsFor(flight.entity()))
  @template.takeoff.flying(page, flight, page.text("flight.report.activated"), "btn go")
  @template.takeoff.ready(page, flight.entity(), "btn")
@else
  <p>${page.text(flight.stage() == TakeOffStage.MISSED ? "take-off.missed.why" : "take-off.waiting.why", flight.planned())}</p>
  @template.takeoff.ready(page, flight.entity(), css = flight.stage() == TakeOffStage.DUE ? "btn go" : "btn")
  @template.takeoff.flying(page, flight, page.text("flight.report.activated"), "btn")
  @if(flight.stage() == TakeOffStage.MISSED)@template.takeoff.cancel(page, flight.entity(), flight.name(), flight.version())@endif
@endif
<a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
