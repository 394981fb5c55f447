<%-- A keep-out that has been answered. It takes one line while it affects nothing. --%>
@import hotline.api.view.KeepOutViews
@import hotline.console.message.MessageText
@param hotline.console.page.PageContext page
@param KeepOutViews.KeepOut keepOut
@param boolean quiet
!{var message = keepOut.message();}
@if(!quiet)
  <p>${page.localise(keepOut.area().words())}</p>
  <div class="whole">@template.keepout.effect(page, keepOut.affected(), keepOut.summary(), 5)</div>
  @if(message != null)@template.message.sender(page, new MessageText(page, message))@endif
  <a href="/?view=map&amp;select=message:${keepOut.id()}" data-select="message:${keepOut.id()}">${page.text("todo.show-on-map")}</a>
@elseif(keepOut.check() != KeepOutViews.KeepOutCheck.CHECKED)
  <p>${page.localise(keepOut.summary())}</p>
@endif
@if(message == null || keepOut.check() == KeepOutViews.KeepOutCheck.STOPPED)@template.keepout.checking(page, keepOut)@endif
@if(message != null)<a href="${page.messageUrl(keepOut.id())}">${page.text("todo.details")}</a>@endif
