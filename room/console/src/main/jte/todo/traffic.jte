<%-- A loss of separation: the advice, for our aircraft first, and the place. The card of a formation has several alerts. --%>
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@import hotline.api.request.AlertRequest
@import hotline.api.view.traffic.AlertState
@import hotline.api.request.Right
@import hotline.api.view.traffic.TrafficViews
@import hotline.console.todo.AdviceMode
@param hotline.console.page.PageContext page
@param java.util.List<TrafficViews.Alert> alerts
@param AdviceMode advice
!{var alert = alerts.getFirst();}
!{var nearest = TrafficText.nearestLoss(alerts);}
!{var warned = TrafficText.warningTime(alerts);}
!{boolean live = alert.state() != AlertState.PAST;}
@if(alert.contactLost() != null)<p><b>${page.text("todo.contact-lost.why")}</b></p>@endif
@if(alert.heights() != null && alert.heights() != hotline.api.view.traffic.AlertHeights.PRESSURE)
  <p data-key="heights"><b>${TrafficText.describeHeightComparison(page, alert)}</b></p>
@endif
<div class="whole" data-key="advice" data-advice="${alert.number()}" data-kept="${advice == AdviceMode.KEPT}">
  @if(advice == AdviceMode.INCLUDED)${hotline.console.todo.ItemCard.advice(page, alerts)}@endif
</div>
<dl class="facts whole secondary">
  @if(live)@template.part.fact(page.text("field.level"), TrafficText.levelsOf(alert))@endif
  <%-- Aircraft that still converge, or are no longer seen, may come closer than they have so far. --%>
  @if(nearest != null && alerts.stream().noneMatch(each -> each.contactLost() != null || (live && each.closestApproach() != null)))
    @template.part.fact(page.text("field.closest.past"), TrafficText.formatSeparation(nearest, nearest.closestMm(), nearest.closestFt()))
  @endif
</dl>
@if(live && warned == null && page.offers(Right.RESPOND))
  !{var form = page.form(AlertRequest.Warn.class, alert.number());}
  @template.part.form(form, body = @`
    @template.message.post(form)
    <button class="btn go big">
      ${page.text("todo.traffic.warn", page.otherParties().stream().map(party -> Format.party(party.party())).toList())}
    </button>
  `)
@endif
@template.traffic.join(page, alerts)
@if(alert.contactLost() != null)
  @for(var party : page.otherParties())@template.message.call(page, party.party())@endfor
@endif
@if(live)
  <a href="/?view=map&amp;select=alert:${alert.number()}" data-select="alert:${alert.number()}">${page.text("todo.show-on-map")}</a>
@endif
<a href="/alerts/${alert.number()}">${page.text("todo.details")}</a>
