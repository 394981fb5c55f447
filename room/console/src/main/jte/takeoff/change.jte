<%-- The four changes of a sortie that is flying. Each form only checks; its answer appears in the to-do list. --%>
@import hotline.api.request.FlightChange
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.console.notice.NoticePage
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Notice notice
@if(page.offers(Right.SPEAK) && NoticePage.canChangeInFlight(page, notice))
  !{var form = page.form(NoticeRequest.ChangeInFlight.class, notice.entity());}
  <div class="openers" id="change" role="group" aria-label="${page.text("change.heading")}">
    @for(var change : java.util.List.of(FlightChange.LEVEL, FlightChange.STAY, FlightChange.LEAVE, FlightChange.DIVERT))
      !{var one = form.withId(form.id() + "-" + change.name());}
      <details class="opener" name="change" open="${one.isRedisplayed()}" data-key="change-${change.name()}">
        <summary class="btn">${page.word("change.kind", change)}</summary>
        <div class="pane"><div class="body">
          @template.part.form(one, css = "row", explain = false, body = @`
            @template.part.boardFields(page, notice.entity())
            @if(change == FlightChange.LEAVE)
              @template.part.button(one, "change", change, page.text("change.leave.next"), "btn go")
              @template.part.button(one, "change", FlightChange.RETURN, page.text("change.leave.landing"), "btn")
            @else
              @template.part.hidden(one, "change", change)
              @if(change == FlightChange.LEVEL)
                @template.part.field(one, "level", page.text("change.field.level"), max = 60, required = true)
                <button class="btn go">${page.text("change.check.one")}</button>
                @template.part.button(one, "laterLegs", "yes", page.text("change.check.all"), "btn")
              @elseif(change == FlightChange.STAY)
                @template.part.field(one, "minutes", page.text("change.field.minutes"), max = 4, required = true)
                <button class="btn go">${page.text("change.check")}</button>
              @else
                @template.part.field(one, "place", page.text("change.field.place"), max = 100, required = true)
                @template.part.field(one, "level", page.text("change.field.level.optional"), max = 60)
                <button class="btn go">${page.text("change.check")}</button>
              @endif
            @endif
          `)
        </div></div>
      </details>
    @endfor
  </div>
@endif
