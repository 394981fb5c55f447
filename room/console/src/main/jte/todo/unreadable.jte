<%-- A STOP or DISTRESS that is correctly signed, but cannot be read or is in another mode. --%>
@import hotline.api.request.RecordRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param hotline.api.view.Views.Trouble warning
<p>${page.localise(warning.sentence())}</p>
@template.message.call(page, warning.id().subject())
@if(page.may(Right.INVESTIGATE) && page.api().urgentOnly().isEmpty())
  @template.part.form(page.form(RecordRequest.CloseWarning.class, warning.code()), body = @`
    <button class="btn">${page.text("todo.dismiss")}</button>
  `)
@endif
