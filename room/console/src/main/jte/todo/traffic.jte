<%-- A loss of separation: the advice, for our aircraft first, and the place. The card of a formation has several alerts. --%>
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@import hotline.api.request.AlertRequest
@import hotline.api.view.traffic.AlertState
@import hotline.api.input.Distances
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
<p>
  <span data-advice="${alert.number()}" data-kept="${advice == AdviceMode.KEPT}">
    @if(advice == AdviceMode.INCLUDED)${hotline.console.todo.ItemCard.advice(page, alerts)}@endif
  </span>
  @if(nearest != null)
    ${page.text("todo.traffic.nearest", Format.isolateValue(Distances.formatSeparation(nearest.closestMm())), TrafficText.feetOrUnknown(nearest, nearest.closestFt()))}
  @endif
  ${TrafficText.describeHeightComparison(page, alert)}
  @if(warned != null)${page.text("todo.traffic.warned", warned)}@endif
</p>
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
  <a href="/?view=map&amp;select=alert:${alert.number()}" data-select="alert:${alert.number()}">${page.text("todo.traffic.show")}</a>
@endif
<a href="/alerts/${alert.number()}">${page.text("todo.details")}</a>
