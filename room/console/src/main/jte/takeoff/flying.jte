<%-- Activates an exact flight from its card. A broad flight is activated with its blocks instead. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@import hotline.api.view.NoticeStatus
@import hotline.console.notice.NoticePage
@param hotline.console.page.PageContext page
@param hotline.api.query.TakeOffApi.TakeOff flight
@param gg.jte.Content label
@param String css
@param boolean leavesNow = false
!{var notice = page.api().notices().notice(flight.entity()).orElse(null);}
@if(notice != null && !flight.broad() && page.offers(Right.SPEAK))
  @if(notice.state() != NoticeStatus.ACCEPTED)
    !{var form = page.form(NoticeRequest.CorrectTakeOff.class, flight.entity());}
    @template.part.form(form, css = "row", explain = false, body = @`
      @template.part.button(form, "at", leavesNow ? hotline.api.request.TakeOffWords.NOW : hotline.api.request.TakeOffWords.UNKNOWN, label, css)
    `)
  @elseif(!leavesNow && NoticePage.asksWhenItLeft(page, notice, flight.planned()))
    @template.takeoff.when(page, flight.entity(), flight.version(), flight.planned(), css)
  @elseif(page.permissionsFor(flight.entity()).allows(LineAction.ACTIVATE))
    !{var form = page.form(NoticeRequest.ChangeState.class, flight.entity());}
    @template.part.form(form, css = "row", explain = false, body = @`
      @template.part.hidden(form, "version", flight.version())
      @if(leavesNow)@template.part.hidden(form, "tookOff", hotline.api.request.TakeOffWords.NOW)@endif
      @template.part.button(form, "state", NoticeStatus.ACTIVATED, label, css)
    `)
  @endif
@endif
