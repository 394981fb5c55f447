<%-- Applies a move that a search has found. The node checks it again. --%>
@import hotline.api.request.NoticeRequest
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Notice notice
@param hotline.console.notice.FlightShift move
@param String answers
!{var shift = page.form(NoticeRequest.Shift.class, notice.entity()).withFields("feet").withId("found");}
@template.part.form(shift, css = "row", body = @`
  @template.part.hidden(shift, "version", notice.version())
  @template.part.hidden(shift, "answers", answers)
  @template.part.hidden(shift, "onlyIfClear", "yes")
  @template.part.hidden(shift, "feet", move.feet())
  @template.part.hidden(shift, "seconds", move.seconds())
  <button class="btn go big">${page.text("notice.move.do", move.describe())}</button>
`)
