<%-- The question about the latest stranger of an area warning, and the incident about an entry. --%>
@import hotline.console.traffic.BoundaryLinks
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.ProximityViews.Warning warning
!{var latest = warning.aircraft().getLast().aircraft();}
@if(!latest.own() && warning.state() != hotline.api.view.traffic.AlertState.PAST)
  !{var name = hotline.console.page.Format.isolateValue(hotline.console.traffic.TrafficText.displayName(latest));}
  @template.traffic.whose(page, latest.id(), page.now(), BoundaryLinks.askAbout(latest.id()), warning.aircraftCount() > 1 ? name : null)
@endif
@if(warning.line() == null && BoundaryLinks.canOpenIncident(page) && warning.aircraft().stream().anyMatch(each -> each.inside() && each.exact()))
  <a class="btn" href="/event/proximity-${warning.number()}">${page.text("incidents.open")}</a>
@endif
