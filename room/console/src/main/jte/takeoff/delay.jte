<%-- Delays a flight that has missed its start, with the flights that continue it. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param hotline.api.query.TakeOffApi.TakeOff flight
!{var seconds = hotline.console.notice.NoticePage.delaySeconds(page, flight.planned());}
@if(seconds.isPresent() && page.offers(Right.SPEAK) && page.permissionsFor(flight.entity()).allows(LineAction.MOVE))
  !{var form = page.form(NoticeRequest.Retime.class, flight.entity());}
  @template.part.form(form, css = "row", explain = false, body = @`
    @template.part.hidden(form, "version", flight.version())
    @template.part.hidden(form, "followers", "yes")
    @template.part.button(form, "seconds", seconds.getAsLong(), page.text("take-off.delay", flight.planned().plusSeconds(seconds.getAsLong())), "btn")
  `)
@endif
