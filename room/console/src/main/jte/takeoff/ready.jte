<%-- The button that starts the take-off check of a flight. Its answer appears in the to-do list. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param String entity
@param String css
@if(page.offers(Right.SPEAK) && page.api().urgentOnly().isEmpty())
  !{var form = page.form(NoticeRequest.Ready.class, entity);}
  @template.part.form(form, css = "row", explain = false, body = @`
    @template.part.boardFields(page, entity)
    <button class="${css}" data-key="ready" formaction="${form.action() + "#departure"}">${page.text("take-off.ready")}</button>
  `)
@endif
