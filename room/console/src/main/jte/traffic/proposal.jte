@import hotline.api.view.ConformanceViews
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param ConformanceViews.Flight flight
<p>${hotline.console.traffic.TrafficText.describeConformance(page, flight)}</p>
@if(flight.proposal() != null && !page.isReadOnly()
    && (flight.proposal() != hotline.api.view.NoticeStatus.ACTIVATED || page.permissionsFor(flight.entity()).allows(LineAction.ACTIVATE)))
  @if(page.hasUrgentProfile())<p>${page.text("profile.deviation", page.line().urgentProfile().displayName())}</p>@endif
  @template.traffic.report(page, flight.entity(), flight.proposal())
@endif
