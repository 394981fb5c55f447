<%-- The button Flying for an exact flight without a track. It asks when the aircraft has left. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.TakeOffWords
@import hotline.api.view.LineAction
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param String entity
@param int version
@param java.time.Instant planned
@param String css
@if(page.permissionsFor(entity).allows(LineAction.ACTIVATE))
  !{var form = page.form(NoticeRequest.ChangeState.class, entity);}
  !{var typed = form.withId(form.id() + "-typed");}
  !{gg.jte.Content fields = @`
    @template.part.hidden(form, "version", version)
    @template.part.hidden(form, "state", NoticeStatus.ACTIVATED)
    @template.part.boardFields(page, entity)
  `;}
  <details class="confirm flying" data-key="flying" open="${typed.isRedisplayed()}">
    <summary class="${css}">${page.text("flight.report.activated")}</summary>
    <div class="stack tight">
      <p>${page.text("take-off.when")}</p>
      @template.part.form(form, css = "row", explain = false, body = @`
        ${fields}
        @template.part.button(form, "tookOff", TakeOffWords.NOW, page.text("take-off.when.now"), "btn go")
        @if(planned.isBefore(page.now()))@template.part.button(form, "tookOff", TakeOffWords.PLANNED, page.text("take-off.when.planned", planned), "btn")@endif
        @template.part.button(form, "tookOff", TakeOffWords.UNKNOWN, page.text("take-off.when.unknown"), "btn")
      `)
      @template.part.form(typed, css = "row", explain = false, body = @`
        ${fields}
        @template.part.field(typed, "tookOff", page.text("take-off.time"), max = 40, required = true)
        <button class="btn">${page.text("take-off.when.typed")}</button>
      `)
    </div>
  </details>
@endif
