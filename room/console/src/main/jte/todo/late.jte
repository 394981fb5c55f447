<%-- A flight that is flown at another time than declared, with the check of the shifted flight. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@import hotline.api.view.PlanViews
@import hotline.console.present.FlightText
@param hotline.console.page.PageContext page
@param hotline.api.query.FlightAttentionApi.LateFlight flight
<p>${page.text(flight.seen() ? "todo.late.seen" : "todo.late.activated")}
@if(flight.broad())${page.text("todo.late.broad")}@endif</p>
@for(var warning : flight.keepOuts())<p><b>${page.localise(warning)}</b></p>@endfor
@if(flight.conflicts().isEmpty())
<p class="note">${page.text("todo.late.clear")}</p>
@else
<p><b>${page.text("todo.late.conflicts", page.localise(flight.conflicts().stream().map(each -> FlightText.link(page, each, each)).toList()))}</b></p>
@endif
@if(!flight.ownFlights().isEmpty())
<p><b>${page.text("todo.late.own", page.localise(flight.ownFlights().stream().map(each -> FlightText.link(page, each, each)).toList()))}</b></p>
@endif
@if(flight.cautions() != null)@for(var caution : flight.cautions())<p>${page.localise(caution)}</p>@endfor@endif
@if(!flight.followers().isEmpty())
<p>${page.text("todo.late.with-followers", page.localise(flight.followers().stream().map(each -> FlightText.link(page, each, each)).toList()))}</p>
@endif
@if(page.offers(Right.SPEAK) && page.permissionsFor(flight.entity()).allows(LineAction.MOVE))
!{var form = page.form(NoticeRequest.Retime.class, flight.entity());}
!{var label = flight.stay() == null ? page.text("notice.move.do", PlanViews.describeMove(0, flight.seconds())) : page.text("todo.overstay.do", java.time.Duration.ofSeconds(flight.seconds()));}
@template.part.form(form, css = "row", explain = false, body = @`
  @template.part.hidden(form, "version", flight.version())
  @if(flight.stay() != null)@template.part.hidden(form, "stay", flight.stay())@endif
  @if(!flight.followers().isEmpty())@template.part.hidden(form, "followers", "yes")@endif
  @template.part.button(form, "seconds", flight.seconds(), label, css = "btn go big")
`)
@endif
<a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
