<%-- One button: it searches for a shift that clears the flight, and then offers that shift. --%>
@import hotline.console.present.FlightText
@import hotline.console.notice.FlightShift
@import hotline.console.page.Form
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
  !{var search = FlightShift.recentSearch(page, notice);}
  @if(search != null && search.caution() != null)<p><b>${page.localise(search.caution())}</b></p>@endif
  @template.notice.applyMove(page, notice, found, answers)
@endif
