<%-- The rest of an aircraft's card: its further dangers, its conflicts, and the WARNINGs of both sides. --%>
@import hotline.console.message.MessageText
@param hotline.console.page.PageContext page
@param hotline.console.todo.TodoList list
@param hotline.console.todo.Card card
!{var warned = card.warningTime().orElse(null);}
!{var warnings = card.sentWarnings(page);}
@for(var line : card.lines())
  !{var waiting = card.calls().mustWait() ? card.calls().phrases().get(line.item().key()) : null;}
  @template.todo.also(page, line, body = @`
    @if(waiting != null)@template.part.say(page, page.text("say.label.planned"), java.util.List.of(), waiting)@endif
    @if(!card.offersWarningOf(line.item()))@template.todo.warn(page, line)@endif
    ${list.renderBody(page, line.item())}
  `)
  @template.todo.findingCalls(page, line)
@endfor
@if(card.omittedLines() > 0)<p class="in-row"><a href="/todo">${page.text("todo.more", card.omittedLines())}</a></p>@endif
@for(var conflict : card.conflictLines())
  @template.todo.also(page, hotline.console.todo.Card.ofConflictLine(page, conflict), body = @`${list.renderBody(page, conflict)}`)
@endfor
@for(var received : card.receivedWarnings())
  !{var text = new MessageText(page, received.incomingMessage());}
  @template.todo.also(page, hotline.console.todo.Card.of(received), body = @`
    @template.todo.messageFacts(page, text, list.adviceMode())
    <a href="${page.messageUrl(text.message().id())}">${page.text("todo.details")}</a>
  `)
  <div class="whole do" data-key="${received.id()}">@template.todo.answers(page, text)</div>
@endfor
@if(warned != null && warnings.isEmpty())
  <dl class="facts whole">@template.part.fact(page.text("field.warned"), page.time(warned))</dl>
@endif
@for(var message : warnings)
  !{var text = new MessageText(page, message);}
  !{boolean fails = !text.hasArrived() || text.isOverdue();}
  <dl class="facts whole${fails ? " in-row strong" : ""}" data-key="${message.id()}" data-joined="${message.id()}">
    <dt>${page.text("field.warned")}</dt>
    <dd>
      <a href="${page.messageUrl(message.id())}">${text.headline()}</a>
      @for(var answer : text.latestAnswers())
        @if(answer.text() != null)<span class="excerpt">${page.partyBadge(answer.party(), true)} ${hotline.console.page.Format.userText(answer.text())}</span>@endif
      @endfor
    </dd>
  </dl>
  @template.message.refusal(page, text)
  @for(String party : text.partiesToCall())@template.message.call(page, party, main = fails, ring = text.hasArrived())@endfor
@endfor
