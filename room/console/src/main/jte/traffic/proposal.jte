@import hotline.api.view.ConformanceViews
@import hotline.api.request.NoticeRequest
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param ConformanceViews.Flight flight
<p>${hotline.console.traffic.TrafficText.describeConformance(page, flight)}</p>
@if(flight.proposal() != null && !page.isReadOnly()
    && (flight.proposal() != hotline.api.view.NoticeStatus.ACTIVATED || page.permissionsFor(flight.entity()).allows(LineAction.ACTIVATE)))
  @if(page.hasUrgentProfile())<p>${page.text("profile.deviation", page.line().urgentProfile().displayName())}</p>@endif
  !{var form = page.form(NoticeRequest.ChangeState.class, flight.entity());}
  @template.part.form(form, css = "row", body = @`
    @template.part.button(form, "state", flight.proposal(), page.word("traffic.report", flight.proposal()))
  `)
@endif
