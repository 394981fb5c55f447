<%-- A flight that is about to take off: the answer of its check, or the buttons that start one. --%>
@import hotline.api.query.TakeOffApi.TakeOffResult
@import hotline.api.query.TakeOffApi.TakeOffStage
@param hotline.console.page.PageContext page
@param hotline.api.query.TakeOffApi.TakeOff flight
!{var answer = flight.answer();}
@if(flight.stage() == TakeOffStage.CHANGE_NOT_RECORDED)
  @template.takeoff.untold(page, flight)
@elseif(answer != null && flight.stage() == TakeOffStage.CHANGE_CHECKED)
  <p class="take-off-answer" role="status" data-flight="${flight.name()}">${page.localise(answer.headline())}</p>
  @for(var reason : answer.reasons())<p>${page.localise(reason)}</p>@endfor
  <p class="note">${page.text("change.note", answer.checked())}</p>
  @template.takeoff.options(page, flight.entity(), answer)
@elseif(answer != null)
  !{boolean canLeave = answer.result() == TakeOffResult.NO_KNOWN_CONFLICT || answer.result() == TakeOffResult.ARRANGED;}
  <p class="take-off-answer" role="status" data-flight="${flight.name()}">${page.localise(answer.headline())}</p>
  @for(var reason : answer.reasons())<p>${page.localise(reason)}</p>@endfor
  <p class="note">${page.text("take-off.note", answer.checked(), flight.planned())}</p>
  @template.takeoff.options(page, flight.entity(), answer)
  @if(answer.result() == TakeOffResult.NOT_KNOWN || answer.result() == TakeOffResult.NO_MOVE)@template.takeoff.ready(page, flight.entity(), "btn")@endif
  @if(!canLeave || answer.options().isEmpty())@template.takeoff.flying(page, flight, page.text("take-off.as-it-is"), "btn quiet", true)@endif
@elseif(flight.stage() == TakeOffStage.NOT_ACTIVATED)
  <p>${page.text("take-off.inactive.why")}</p>
  @template.part.refused(page, hotline.api.view.LineAction.ACTIVATE, page.permissionsFor(flight.entity()))
  @template.takeoff.flying(page, flight, page.text("flight.report.activated"), "btn go")
  @template.takeoff.ready(page, flight.entity(), "btn")
@else
  <p>${page.text(flight.stage() == TakeOffStage.MISSED ? "take-off.missed.why" : "take-off.waiting.why", flight.planned())}</p>
  @template.takeoff.ready(page, flight.entity(), css = flight.stage() == TakeOffStage.DUE ? "btn go" : "btn")
  @template.takeoff.flying(page, flight, page.text("flight.report.activated"), "btn")
  @if(flight.stage() == TakeOffStage.MISSED)
    @template.takeoff.delay(page, flight)
    @template.takeoff.cancel(page, flight.entity(), flight.name(), flight.version())
  @endif
@endif
<a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
