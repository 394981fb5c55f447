<%-- One button: it searches for a shift that clears the flight, and then offers that shift. --%>
@import hotline.console.present.FlightText
@import hotline.console.notice.FlightShift
@import hotline.console.page.Form
@import hotline.api.request.NoticeRequest
@import hotline.api.view.FlightViews
@param hotline.console.page.PageContext page
@param FlightViews.Notice notice
@param String answers
!{var found = FlightShift.recentSearchResult(page, notice);}
@if(found == null)
  !{var find = Form.forAction(page, "/act/notices/" + notice.entity() + "/find-shift").withFields("do");}
  @template.part.form(find, css = "row", body = @`
    @template.part.button(find, "do", "here", page.text("notice.move.find", FlightText.nameOf(notice)), css = "btn go big")
  `)
@else
  !{var shift = page.form(NoticeRequest.Shift.class, notice.entity()).withFields("feet").withId("found");}
  @template.part.form(shift, css = "row", body = @`
    @template.part.hidden(shift, "version", notice.version())
    @template.part.hidden(shift, "answers", answers)
    @template.part.hidden(shift, "onlyIfClear", "yes")
    @template.part.hidden(shift, "feet", found.feet())
    @template.part.hidden(shift, "seconds", found.seconds())
    <button class="btn go big">${page.text("notice.move.do", found.describe())}</button>
  `)
@endif
