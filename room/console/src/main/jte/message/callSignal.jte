<%--
  A call's entry in the list of messages. A call between other parties shows only who rang whom.
--%>
@import hotline.api.view.LineMode
@import hotline.console.call.CallDescription
@import hotline.console.message.MessageText
@param hotline.console.page.PageContext page
@param hotline.api.view.MessagingViews.Message message
!{var text = CallDescription.forSignal(page, message).orElse(null);}
<li class="msg ${page.partyStyleCode(message.from())}">
  <article>
    <div class="head">
      ${page.partyBadge(message.from(), true)}
      <a class="kind" href="${page.messageUrl(message.id())}">${new MessageText(page, message).kindName()}</a>
      ${page.time(message.signed())}
      @if(message.mode() != LineMode.LIVE || !page.isInCurrentMode(message))
        <span class="tag">${page.word("frame.mode", message.mode())}</span>
      @endif
    </div>
    <p>${text == null ? page.text("message.to", message.to()) : text.progress()}</p>
    @if(text != null && text.mayListen())@template.message.player(page, text)@endif
  </article>
</li>
