<%-- The time at which a flight has taken off, which an officer can correct or retract. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Notice notice
!{var known = page.api().departures().takenOff(notice.entity()).orElse(null);}
!{var form = page.form(NoticeRequest.CorrectTakeOff.class, notice.entity());}
@if(known != null || notice.state() != NoticeStatus.ACCEPTED)
  @template.part.pane("nt", page.text("take-off.time.title"), body = @`
    <p>${known == null ? page.text("take-off.time.unknown") : page.text("take-off.time.known", known.at())} ${page.text("take-off.time.why")}</p>
    @template.part.form(form, body = @`
      @template.part.field(form, "at", page.text("take-off.time"), max = 40, required = true)
      <button class="btn big">${page.text("take-off.time.correct")}</button>
    `)
    @if(known != null)
      @template.part.form(form, explain = false, body = @`<button class="btn">${page.text("take-off.time.retract")}</button>`)
    @endif
  `)
@endif
