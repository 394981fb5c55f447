<%-- The sentences under a message's headline. A card is brief: it omits what its title already says. --%>
@import hotline.console.message.MessageText
@import hotline.api.view.SignedBy
@param hotline.console.page.PageContext page
@param MessageText text
@param boolean brief = false
@param boolean showsSent = true
!{var message = text.message();}
!{var steps = message.delivery();}
@if(message.by().equals(SignedBy.UNVERIFIED))<b>${page.text("message.unverified")}</b>@endif
@if(text.isLifting())
  ${page.text("message.lifts", text.liftedMessage().kindName(), text.liftedMessage().firstPassedAt())}
@elseif(text.isInEffect() && text.hasSenderLeft())
  <b>${page.text("message.sender-left.why", text.kindName(), text.firstPassedAt())}</b>
@elseif(text.isInEffect() && message.understood().keepOut() == null)
  !{var since = page.text(message.own() ? "message.stands.own" : "message.stands", text.kindName(), text.firstPassedAt());}
  @if(brief)${since}@else<b>${since}</b>@endif
@elseif(showsSent || message.late() || message.passed() != null)
  ${page.text(message.own() ? "message.sent.own" : "message.sent", text.kindName(), text.firstPassedAt())}
@endif
@if(message.late())${page.text("message.late")}@endif
@if(steps.answered() != null && !message.own())
  ${page.text("message.we-answered", steps.answer())}
@elseif(steps.answered() == null && steps.accepted() != null && !text.isLifting())
  ${message.own() ? page.text("message.no-answer") : page.text("message.we-accepted", steps.acceptedBy())}
@elseif(message.own() && text.isAwaitingAcknowledgement() && !(brief && text.hasArrived()))
  ${page.text(steps.delivered() == null && steps.displayed() == null ? "message.unseen" : "message.nobody-accepted")}
@endif
