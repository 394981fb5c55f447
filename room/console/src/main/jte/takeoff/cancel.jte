<%-- Ends a flight that has not left, after a confirmation, because the record cannot undo that. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.view.NoticeStatus
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String entity
@param String name
@param int version
@if(page.offers(Right.SPEAK))
  !{var form = page.form(NoticeRequest.ChangeState.class, entity);}
  <details class="confirm end-flight" data-key="cancel-${version}">
    <summary class="btn">${page.text("take-off.cancel")}</summary>
    <div class="stack tight">
      <p>${page.text("flight.end.effect", Format.isolateValue(name))}</p>
      @template.part.form(form, css = "row", explain = false, body = @`
        @template.part.hidden(form, "version", version)
        @template.part.button(form, "state", NoticeStatus.ENDED, page.text("flight.end.yes", Format.isolateValue(name)))
      `)
    </div>
  </details>
@endif
