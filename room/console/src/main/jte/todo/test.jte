<%-- Sends a line check. --%>
@import gg.jte.Content
@import hotline.api.view.MessageKind
@import hotline.api.request.MessageRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param Content sentence
<p>${sentence}</p>
@if(page.offers(Right.SPEAK))
  !{var form = page.form(MessageRequest.Send.class).withId("test");}
  @template.part.form(form, body = @`
    @template.part.button(form, "kind", MessageKind.LINE_CHECK.word(), page.text("todo.test"), "btn go big")
  `)
@endif
