<%-- Activates a flight as it is declared. A broad flight is activated with its blocks instead. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param hotline.api.query.TakeOffApi.TakeOff flight
@param gg.jte.Content label
@param String css
@if(!flight.broad() && page.offers(Right.SPEAK) && page.permissionsFor(flight.entity()).allows(LineAction.ACTIVATE))
  !{var form = page.form(NoticeRequest.ChangeState.class, flight.entity());}
  @template.part.form(form, css = "row", explain = false, body = @`
    @template.part.hidden(form, "version", flight.version())
    @template.part.button(form, "state", NoticeStatus.ACTIVATED, label, css)
  `)
@endif
