<%-- The time at which a flight has taken off, which an officer can correct or retract. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.TakeOffWords
@import hotline.api.view.FlightStage
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Notice notice
!{var known = page.api().departures().takenOff(notice.entity()).orElse(null);}
!{var form = page.form(NoticeRequest.CorrectTakeOff.class, notice.entity());}
@if(notice.phase() != FlightStage.ON_GROUND || notice.state() != NoticeStatus.ACCEPTED)
  @template.part.pane("nt", page.text("take-off.time.title"), body = @`
    <p>${known == null ? page.text("take-off.time.unknown") : page.text("take-off.time.known", known.at())} ${page.text("take-off.time.why")}</p>
    @template.part.form(form, body = @`
      @template.part.field(form, "at", page.text("take-off.time"), max = 40, required = true)
      <button class="btn big">${page.text("take-off.time.correct")}</button>
    `)
    @if(notice.phase() != FlightStage.ON_GROUND)
      @template.part.form(form.withId(form.id() + "-retract"), css = "row", explain = false, body = @`
        @template.part.button(form, "at", TakeOffWords.UNKNOWN, page.text("take-off.when.unknown"), "btn")
        @template.part.button(form, "at", TakeOffWords.NOT_YET, page.text("take-off.time.not-yet"), "btn")
      `)
    @endif
  `)
@endif
