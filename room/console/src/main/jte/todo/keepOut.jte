<%-- A keep-out that has been answered. It takes one line while it affects nothing. --%>
@import hotline.api.view.KeepOutViews
@import hotline.console.keepout.KeepOutDisplay
@import hotline.console.message.MessageText
@import hotline.console.page.Format
@import hotline.console.present.KeepOutPhrases
@param hotline.console.page.PageContext page
@param KeepOutViews.KeepOut keepOut
@param boolean quiet
!{var message = keepOut.message();}
@if(!quiet)
  @template.keepout.fields(page, keepOut.area(), message, @`@template.keepout.effect(page, keepOut.affected(), keepOut.summary(), 5)`)
  @if(message != null)@template.message.sender(page, new MessageText(page, message))@endif
  <a href="/?view=map&amp;select=message:${keepOut.id()}" data-select="message:${keepOut.id()}">${page.text("todo.show-on-map")}</a>
@else
  <p>
    ${Format.isolateValue(keepOut.area().label().levels())} · ${page.localise(KeepOutPhrases.period(keepOut.area(), page.now()))} ·
    @if(message != null && page.otherParties().size() > 1)${page.text("message.to", message.understood().addressees().stream().map(Format::party).toList())}@endif
    @template.keepout.effect(page, keepOut.affected(), keepOut.summary(), 5)
  </p>
@endif
@if(message == null || keepOut.check() == KeepOutViews.KeepOutCheck.STOPPED)@template.keepout.checking(page, keepOut)@endif
@if(message != null)<a href="${page.messageUrl(keepOut.id())}">${page.text("todo.details")}</a>@endif
