<%-- An open message. --%>
@import hotline.console.message.MessageText
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param MessageText text
@param hotline.console.todo.AdviceMode advice
!{var message = text.message();}
!{boolean answerable = text.canBeAnswered() && (text.kind().raisesAlarm() || message.replyBy() != null);}
@template.todo.messageFacts(page, text, advice)
@if(answerable && text.asksAboutAircraft())<p><b>${page.text("todo.aircraft-question")}</b></p>@endif
@if(answerable && text.asksWhose())
  <div class="whole" data-advice="${message.id()}" data-kept="${advice == hotline.console.todo.AdviceMode.KEPT}">
    @if(advice != hotline.console.todo.AdviceMode.KEPT)@template.message.near(page, message.id())@endif
  </div>
  <p>${page.text("question.permanent")}</p>
@endif
@if(message.own())
  @for(var answer : text.latestAnswers())
    <p>
      ${page.partyBadge(answer.party(), true)} ${page.text("message.word", answer.word(),
          text.answerMeaning(answer.word()))}
      @if(answer.text() != null)· ${Format.userText(answer.text())}@endif
    </p>
  @endfor
@endif
@if(answerable)@template.todo.answers(page, text)@endif
@template.message.sender(page, text)
@if(message.place() != null || message.understood().keepOut() != null)
  <a href="/?view=map&amp;select=message:${message.id()}" data-select="message:${message.id()}">${page.text("todo.show-on-map")}</a>
@endif
<a href="${page.messageUrl(message.id())}">${page.text("todo.details")}</a>
