@import hotline.api.query.IfRecordOpen
<%-- One message: its state first, then what it says, the answer, and the flights that it touches. --%>
@import hotline.console.map.MapDrawing
@import hotline.console.message.MessageText
@import hotline.console.page.AlarmShapes
@import hotline.api.view.FlightViews
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param MessagingViews.Message message
!{var text = new MessageText(page, message);}
!{String priority = !text.isForOthers() && (text.isInEffect() || text.isAwaitingAcknowledgement()) ? AlarmShapes.priorityOf(text.kind()) : "p4";}
!{var named = message.notices().stream().flatMap(id -> page.findNotice(id).stream()).toList();}
!{boolean keepOut = message.understood().keepOut() != null;}
!{var flights = named.isEmpty() && !keepOut ? IfRecordOpen.queryOrEmptyList(() -> page.upcomingNotices().filter(FlightViews.Notice::own).limit(12).toList()) : named;}
<main class="page two message" id="main">
  <section class="stopbox wide ${priority}" id="stopbox" data-live aria-labelledby="sh" data-outcome="${text.outcome()}">
    <span class="oct">${AlarmShapes.renderShape(priority)}</span>
    <div class="stack">
      <h2 class="headline" id="sh">${text.headline()}</h2>
      @template.message.refusal(page, text)
      <p>@template.message.state(page, text)</p>
    </div>
    @if(!text.isForOthers())<div class="timer">@template.message.timer(page, text.timerInstant())<b>${text.timerLabel()}</b></div>@endif
    @if(text.isAwaitingAcknowledgement() && !text.isForOthers() && (!message.own() || message.delivery().delivered() != null))
      <p class="wide">${page.text(message.own() ? "message.escalation.own" : "message.escalation", text.timerInstant())}</p>
    @endif
    <div class="row wide">
      @template.message.accept(page, message)
      @template.message.sender(page, text)
      @if(!page.isReplay())<a class="btn big" href="/paper/${message.id()}">${page.text("message.print")}</a>@endif
    </div>
  </section>
  @if(keepOut)@template.keepout.affected(page, message)@endif
  <div class="stack gap1">
    @template.part.pane("mw", page.text(message.own() ? "message.ours" : "message.theirs"), live = "said", flush = true,
        body = @`<ol>@template.message.item(page, message, true)</ol>`)
    @if(!page.isReadOnly())@template.message.forms(page, text)@endif
    @template.incident.openFrom(page, "message:" + message.id())
  </div>
  @template.part.pane("mm", page.text("message.map"), MapDrawing.ofMessage(page, message, flights).pane(), live = "message-map", flush = true)
  @if(!keepOut)
    <div class="wide">
      @template.notice.briefTable(page,
          page.text(named.isEmpty() ? "message.own-flights" : "message.named-flights"), flights)
    </div>
  @endif
</main>
