<%-- A broad flight whose blocks have begun or ended. --%>
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param hotline.api.view.BroadViews.StateDue flight
!{boolean ends = flight.next() == NoticeStatus.ENDED;}
<p class="note">${page.text("broad.due.why")}</p>
@if(!page.isReadOnly() && (ends || page.permissionsFor(flight.entity()).allows(hotline.api.view.LineAction.ACTIVATE)))
  !{var form = page.form(hotline.api.request.NoticeRequest.ChangeState.class, flight.entity());}
  @template.part.form(form, css = "row", explain = false, body = @`
    @template.part.hidden(form, "version", flight.version())
    @template.part.button(form, "state", flight.next(), page.text(ends ? "strip.end" : "strip.activate", hotline.console.page.Format.isolateValue(flight.name())))
  `)
@endif
@if(!ends)
  @template.takeoff.ready(page, flight.entity(), "btn")
  @template.takeoff.cancel(page, flight.entity(), flight.name(), flight.version())
@endif
<a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
