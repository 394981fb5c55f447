<%-- The allocated levels in the verdict of the form. The choice changes the form and checks again.
     After a check, which tries every own level within the limits, it remains only if it is beyond them. --%>
@import hotline.api.request.NoticeRequest
@import hotline.console.notice.ObstacleForm
@param hotline.console.page.PageContext page
@param hotline.api.view.LevelFinding finding
@param hotline.api.page.Pages.Request typed
@param hotline.api.query.FlightCheck result
!{var choice = finding.choice();}
!{var fields = choice == null || typed == null ? null : ObstacleForm.changedFields(page.api(), typed, choice).orElse(null);}
<div class="stack tight">
  @template.notice.levelFinding(page, finding)
  @if(result != null && result.ownLevel() != null)
    @if(result.alternative() == null)
      <p>${page.text("own-level.free", result.ownLevel().words())}</p>
      @template.notice.alternative(page, typed, result.ownLevel(), "own-level.take")
    @endif
  @elseif(result != null && finding.withinLimits())
    <p>${page.text("own-level.none-free")}</p>
  @elseif(fields != null)
    !{var form = page.form(NoticeRequest.Declare.class).withFields("do");}
    @template.part.form(form, css = "row", explain = false, body = @`
      @for(var field : fields.entrySet())
        @for(String value : field.getValue())<input type="hidden" name="${field.getKey()}" value="${value}">@endfor
      @endfor
      @template.part.button(form, "do", "check", page.text("own-level.check", choice.words()), css = "btn")
    `)
    @if(!finding.withinLimits())<p class="note">${page.text("own-level.beyond-limit")}</p>@endif
  @endif
</div>
