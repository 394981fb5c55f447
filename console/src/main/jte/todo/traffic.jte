<%-- A loss of separation: the advice, for our aircraft first, and the place. --%>
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@import hotline.api.request.AlertRequest
@import hotline.api.view.traffic.AlertState
@import hotline.api.input.Distances
@import hotline.api.request.Right
@import hotline.api.view.traffic.TrafficViews
@import hotline.console.todo.AdviceMode
@param hotline.console.page.PageContext page
@param TrafficViews.Alert alert
@param AdviceMode advice
!{boolean live = alert.state() != AlertState.PAST;}
@if(alert.contactLost() != null)<p><b>${page.text("todo.contact-lost.why")}</b></p>@endif
<p>
  <span data-advice="${alert.number()}" data-kept="${advice == AdviceMode.KEPT}">
    @if(advice == AdviceMode.INCLUDED)${hotline.console.todo.ItemCard.advice(page, alert)}@endif
  </span>
  @if(alert.state() != AlertState.PREDICTED)
    ${page.text("todo.traffic.nearest", Format.isolateValue(Distances.formatSeparation(alert.closestMm())), alert.closestFt())}
  @endif
  ${TrafficText.describeHeightComparison(page, alert)}
  @if(alert.life().warned() != null)${page.text("todo.traffic.warned", alert.life().warned())}@endif
</p>
@if(live && alert.life().warned() == null && page.offers(Right.RESPOND))
  !{var form = page.form(AlertRequest.Warn.class, alert.number());}
  @template.part.form(form, body = @`
    @template.message.post(form)
    <button class="btn go big">
      ${page.text("todo.traffic.warn", page.otherParties().stream().map(party -> Format.party(party.party())).toList())}
    </button>
  `)
@endif
@if(alert.contactLost() != null)
  @for(var party : page.otherParties())@template.message.call(page, party.party())@endfor
@endif
@if(live)
  <a href="/?view=map&amp;select=alert:${alert.number()}" data-select="alert:${alert.number()}">${page.text("todo.traffic.show")}</a>
@endif
<a href="/alerts/${alert.number()}">${page.text("todo.details")}</a>
