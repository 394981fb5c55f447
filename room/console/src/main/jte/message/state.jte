<%-- The sentences under a message's headline. A card has only the cautions, because its fields state the rest. --%>
@import hotline.console.message.MessageText
@import hotline.api.view.SignedBy
@param hotline.console.page.PageContext page
@param MessageText text
@param boolean brief = false
!{var message = text.message();}
!{var steps = message.delivery();}
@if(message.by().equals(SignedBy.UNVERIFIED))<b>${page.text("message.unverified")}</b>@endif
@if(text.isLifting())
  ${page.text("message.lifts", text.liftedMessage().kindName(), text.liftedMessage().firstPassedAt())}
@elseif(text.isInEffect() && text.hasSenderLeft())
  <b>${page.text("message.sender-left.why", text.kindName(), text.firstPassedAt())}</b>
@elseif(text.isForOthers())
  <b>${page.text("message.for-others.why")}</b>
@elseif(!brief && text.isInEffect() && message.understood().keepOut() == null)
  <b>${page.text(message.own() ? "message.stands.own" : "message.stands", text.kindName(), text.firstPassedAt())}</b>
@elseif(!brief || message.late() || message.passed() != null)
  ${page.text(message.own() ? "message.sent.own" : "message.sent", text.kindName(), text.firstPassedAt())}
@endif
@if(message.late())${page.text("message.late")}@endif
@if(!brief && text.needsAddressees() && !text.isForOthers())${page.text("message.to", text.addressees())}@endif
@if(text.isForOthers())
  @for(var answer : text.latestAnswers())${page.text("message.word", hotline.console.page.Format.party(answer.party()), answer.word())} @endfor
@elseif(steps.answered() != null && !message.own())
  ${page.text("message.we-answered", steps.answer())}
@elseif(steps.answered() == null && steps.accepted() != null && !text.isLifting())
  ${message.own() ? page.text("message.no-answer") : page.text("message.we-accepted", steps.acceptedBy())}
@elseif(message.own() && text.isAwaitingAcknowledgement() && !(brief && text.hasArrived()))
  ${page.text(steps.delivered() == null && steps.displayed() == null ? "message.unseen" : "message.nobody-accepted")}
@endif
