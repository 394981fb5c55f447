<%-- The facts of a loss of separation, apart from its advice. The card of a formation has several alerts. --%>
@import hotline.console.traffic.TrafficText
@import hotline.api.view.traffic.AlertState
@import hotline.api.view.traffic.TrafficViews
@param hotline.console.page.PageContext page
@param java.util.List<TrafficViews.Alert> alerts
!{var alert = alerts.getFirst();}
!{var nearest = TrafficText.nearestLoss(alerts);}
!{boolean live = alert.state() != AlertState.PAST;}
@if(alert.contactLost() != null)<p><b>${page.text("todo.contact-lost.why")}</b></p>@endif
<dl class="facts whole secondary">
  @if(live)@template.part.fact(page.text("field.level"), TrafficText.levelsOf(alert))@endif
  <%-- Aircraft that still converge, or are no longer seen, may come closer than they have so far. --%>
  @if(nearest != null && alerts.stream().noneMatch(each -> each.contactLost() != null || (live && each.closestApproach() != null)))
    @template.part.fact(page.text("field.closest.past"), TrafficText.formatSeparation(nearest, nearest.closestMm(), nearest.closestFt()))
  @endif
</dl>
@template.traffic.join(page, alerts)
@if(alert.contactLost() != null)
  @for(var party : page.otherParties())@template.message.call(page, party.party())@endfor
@endif
@if(live)
  <a href="/?view=map&amp;select=alert:${alert.number()}" data-select="alert:${alert.number()}">${page.text("todo.show-on-map")}</a>
@endif
<a href="/alerts/${alert.number()}">${page.text("todo.details")}</a>
