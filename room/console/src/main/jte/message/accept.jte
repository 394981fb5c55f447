<%-- Accepts an alarm: heard, not agreed. --%>
@import hotline.api.view.MessageAlarm
@import hotline.api.request.MessageRequest
@import hotline.api.request.Right
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param MessagingViews.Message message
@if(page.may(Right.URGENT) && message.alarm() == MessageAlarm.UNACCEPTED)
  !{var form = page.form(MessageRequest.Accept.class, message.id());}
  @template.part.form(form, css = "accept", body = @`
    @template.message.post(form)
    <button class="btn go big">${page.text("todo.accept")} <kbd>F2</kbd></button>
  `)
@endif
