<%-- A change in flight that is not recorded, with the ways of telling the other parties. --%>
@import hotline.api.request.FlightChange
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.MessageKind
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param hotline.api.query.TakeOffApi.TakeOff flight
<p>${page.text("change.untold.why")}</p>
@if(page.offers(Right.SPEAK))
  !{var report = page.form(NoticeRequest.ChangeState.class, flight.entity());}
  !{var declare = page.form(NoticeRequest.ChangeInFlight.class, flight.entity());}
  @template.part.form(report, css = "row", explain = false, body = @`
    @template.part.button(report, "state", NoticeStatus.NONCONFORMING, page.text("flight.report.nonconforming"), "btn go")
  `)
  <a class="btn" href="/messages/new?kind=${MessageKind.WARNING.word()}">${page.word("message.kind", MessageKind.WARNING)} …</a>
  @template.part.form(declare, css = "row", explain = false, body = @`
    @template.part.button(declare, "change", FlightChange.DECLARE, page.text("change.declare"), "btn")
  `)
@endif
