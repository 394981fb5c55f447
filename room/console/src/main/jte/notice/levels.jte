<%-- The allocated levels on the page of a flight. Within the limits of a move, one button searches
     for a free own level and then applies it. Beyond them, a link opens "Amend". --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.LineAction
@import hotline.console.notice.LevelOffer
@import hotline.console.notice.NoticePage
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Notice notice
@param boolean inConflict
!{var finding = LevelOffer.findingOf(page, notice.entity());}
@if(finding != null)
  !{var choice = finding.choice();}
  <div class="stack tight" data-key="levels">
    @template.notice.levelFinding(page, finding)
    @if(choice != null && page.offers(Right.SPEAK))
      @if(choice.refused())
        <p><b>${page.text("obstacle.refused", choice.words())}</b></p>
      @elseif(!finding.withinLimits())
        @if(NoticePage.canAmend(page, notice))
          <div class="row"><a class="btn" href="${LevelOffer.amendUrl(notice.entity())}">${page.text("own-level.amend", choice.words())}</a></div>
          <p class="note">${page.text("own-level.beyond-limit")}</p>
        @endif
      <%-- The search for a flight in conflict has its own button, and prefers an own level too. --%>
      @elseif(!inConflict && page.permissionsFor(notice.entity()).allows(LineAction.MOVE))
        !{var move = LevelOffer.recentMove(page, notice);}
        @if(move == null)
          !{var find = Form.forAction(page, "/act/notices/" + notice.entity() + "/find-shift").withFields("do");}
          @template.part.form(find, css = "row", body = @`@template.part.button(find, "do", "level", page.text("own-level.find"), css = "btn")`)
        @else
          @template.notice.applyMove(page, notice, move, "")
        @endif
      @endif
    @endif
  </div>
@endif
