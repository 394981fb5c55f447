<%-- An alert that rests on another party's report. It offers no WARNING, which would record the position. --%>
@import hotline.api.view.traffic.AlertState
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.PositionViews.ReportedAlert alert
@if(alert.contactLost() != null)<p><b>${page.text("todo.contact-lost.why")}</b></p>@endif
@if(alert.details() != null)<p>${page.localise(alert.details())}</p>@endif
<p class="note">${page.text("positions.alert.source", Format.party(alert.party()))}</p>
@if(alert.state() != AlertState.PAST || alert.contactLost() != null)
  @template.message.call(page, alert.party())
@endif
@if(alert.state() != AlertState.PAST)
  <a href="/?view=map&amp;select=flight:${alert.entity()}" data-select="flight:${alert.entity()}">${page.text("todo.show-on-map")}</a>
@endif
<a href="/traffic#ps">${page.text("todo.details")}</a>
