<%-- A button that reports a flight's state. On the board it leads back to the flight's row. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.view.FlightViews
@import hotline.api.view.NoticeStatus
@import hotline.console.notice.FlightBoard
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param FlightViews.Notice notice
@param NoticeStatus next
@param gg.jte.Content label
@param String css
!{var form = page.form(NoticeRequest.ChangeState.class, notice.entity());}
!{boolean onBoard = page.request().path().equals(FlightBoard.PATH);}
@if(next != NoticeStatus.ACTIVATED || page.permissionsFor(notice.entity()).allows(LineAction.ACTIVATE))
  @template.part.form(form, css = "row", explain = false, body = @`
    @template.part.hidden(form, "version", notice.version())
    @template.part.boardFields(page, notice.entity())
    <button class="${css}" name="state" value="${next.name()}" data-key="${next.name()}"
            formaction="${form.action() + (onBoard ? "#flight-" + notice.entity() : "")}">${label}</button>
  `)
@endif
