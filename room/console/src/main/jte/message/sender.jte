<%-- What the sender of a message can do next. --%>
@import hotline.console.message.MessageText
@import hotline.api.request.MessageRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param MessageText text
@if(!page.isReplay())
  @for(String party : text.partiesToCall())@template.message.call(page, party, ring = text.hasArrived())@endfor
@endif
@if(hotline.console.keepout.KeepOutDisplay.canChange(page, text.message()) && page.offers(Right.RESPOND) && !page.visitor().unconfirmed())
  <a class="btn big" href="${hotline.console.keepout.KeepOutDisplay.changeUrl(text.message().id())}">${page.text("keep-out.card.change")}</a>
@endif
!{boolean isLiftable = text.message().own() && text.isInEffect() && page.isInCurrentMode(text.message());}
@if(isLiftable && page.visitor().unconfirmed())
  <p class="note">${page.text("message.lift.unconfirmed")}</p>
@elseif(isLiftable && page.offers(Right.RESPOND))
  <details class="confirm">
    <summary class="btn big">${page.text("message.lift", hotline.alarms.MessageItems.kindName(text.message()))}</summary>
    @template.part.form(page.form(MessageRequest.Lift.class, text.message().id()), body = @`
      <p>${page.text("message.lift.effect", text.kindName(), text.firstPassedAt())} ${page.text("message.lift.effect.all")}</p>
      <button class="btn big">${page.text("message.lift.yes")}</button>
    `)
  </details>
@endif
