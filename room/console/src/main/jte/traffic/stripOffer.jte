<%-- The button for the change of a flight that its aircraft's take-off or landing calls for. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.view.LineAction
@import hotline.api.view.NoticeStatus
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.StripViews.AircraftStrip strip
@param String css
!{var flight = strip.flight();}
!{boolean ends = strip.offer() == NoticeStatus.ENDED;}
@if(strip.offer() != null && flight != null && !page.isReadOnly() && page.api().urgentOnly().isEmpty()
    && (ends || page.permissionsFor(flight.entity()).allows(LineAction.ACTIVATE)))
  !{var form = page.form(NoticeRequest.ChangeState.class, flight.entity());}
  @template.part.form(form, css = "row", explain = false, body = @`
    @template.part.hidden(form, "version", flight.version())
    @template.part.button(form, "state", strip.offer(), page.text(ends ? "strip.end" : "strip.activate", Format.isolateValue(flight.name())), css)
  `)
@endif
