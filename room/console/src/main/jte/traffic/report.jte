<%-- The button that reports the state which a flight's aircraft calls for. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param String flight
@param NoticeStatus state
!{var form = page.form(NoticeRequest.ChangeState.class, flight);}
!{gg.jte.Content report = @`
  @template.part.form(form, css = "row", body = @`
    @template.part.button(form, "state", state, page.word("traffic.report", state))
  `)
`;}
@if(state == NoticeStatus.CONTINGENT)@template.part.contingent(page, report)@else${report}@endif
