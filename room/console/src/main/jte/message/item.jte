<%-- One message with its answers and translations. A list folds its seven steps away. --%>
@import hotline.console.message.MessageText
@import hotline.console.page.DeliveryProgress
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.view.LineMode
@import hotline.api.view.MessageAlarm
@import hotline.api.view.SignedBy
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param MessagingViews.Message message
@param boolean alone = false
!{var text = new MessageText(page, message);}
!{boolean conflictClosed = page.concernsClosedConflict(message);}
<li class="msg ${page.partyStyleCode(message.from())}">
  <article>
    <div class="head">
      ${page.partyBadge(message.from(), true)}
      <a class="kind" href="${page.messageUrl(message.id())}">${text.kindName()}</a>
      @if(text.needsAddressees())<span>${page.text("message.to", text.addressees())}</span>@endif
      ${page.time(message.signed())}
      @if(message.mode() != LineMode.LIVE || !page.isInCurrentMode(message))
        <span class="tag">${page.word("frame.mode", message.mode())}</span>
      @endif
      @if(!alone && (message.own() || message.understood().lifted() != null))
        <span class="id">${text.headline()}</span>
      @elseif(message.alarm() == MessageAlarm.UNACCEPTED)
        <span class="id">${AlarmShapes.renderLabelledShape(AlarmShapes.priorityOf(text.kind()), page.text("message.unaccepted"))}</span>
      @endif
    </div>
    <p>
      @if(message.understood().translates() != null)
        <a href="${page.messageUrl(message.understood().translates())}">${page.text(hotline.api.input.CeilingEstimate.parse(message.text()).isPresent() ? "keep-out.name" : "message.translates")}</a>
      @endif
      @if(text.isCallSummary() && !page.request().path().startsWith("/calls/"))
        <a href="${page.urlFor("/calls/" + message.understood().call().call())}">${page.text("call.summarised")}</a>
      @endif
      @if(text.isLifting())
        ${page.text("message.lifts", text.liftedMessage().kindName(), text.liftedMessage().firstPassedAt())}
      @else
        @template.message.content(page, message, text.freeText())
      @endif
    </p>
    @if(text.claimsAdvice())<p>${page.text("traffic.advice.claim", Format.party(message.from()))}</p>@endif
    @if(message.understood().replacedBy() != null)
      <p><a href="${page.messageUrl(message.understood().replacedBy())}">${page.text("keep-out.card.replaced")}</a></p>
    @endif
    @if(!text.isLifting() && !text.isCallSignal() && message.understood().keepOut() == null)@template.language.message(page, message)@endif
    @template.message.translations(page, message)
    @for(var answer : message.answers())
      <p class="answer">
        ${page.partyBadge(answer.party(), true)} <b>${answer.word()}</b> (${text.answerMeaning(answer.word())})
        @if(answer.text() != null)${Format.userText(answer.text())}@endif ${page.time(answer.said())}
      </p>
    @endfor
    <div class="note">
      @if(message.late())<p>${page.text("message.late")}</p>@endif
      @if(conflictClosed)<p>${page.text("message.conflict-closed")}</p>@endif
      @if(page.awaitsReply(message))
        <p>${page.text(message.replyBy().isBefore(page.now()) ? "message.reply-late" : "message.reply-by",
            message.replyBy())}</p>
      @endif
      @if(alone || !message.by().equals(SignedBy.NODE))@template.signing.signedBy(message.by())@endif
    </div>
    !{var track = DeliveryProgress.render(message.delivery(), conflictClosed ? null : message.replyBy(), page.now(),
        !page.hasUrgentProfile());}
    @if(alone)${track}@endif
    @template.part.details(page, body = @`
      @if(!alone)${track}@endif
      @if(message.understood().keepOut() != null)<p lang="en" dir="ltr">${Format.userText(text.freeText())}</p>@endif
      <p>${page.text("message.to", message.to())} ${text.way()}</p>
      <p>${Format.isolateValue(message.kind() + " " + Format.abbreviateDigest(message.id()))}</p>
    `)
  </article>
</li>
