<%-- An open message. No answer is highlighted: an answer commits the party. --%>
@import hotline.console.message.MessageText
@import hotline.console.page.Format
@import hotline.api.request.MessageRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param MessageText text
@param hotline.console.todo.AdviceMode advice
!{var message = text.message();}
!{var warning = text.trafficWarning();}
!{boolean answerable = text.canBeAnswered() && (text.kind().raisesAlarm() || message.replyBy() != null);}
@template.message.refusal(page, text)
<p data-outcome="${text.outcome()}">@template.message.state(page, text, brief = true)</p>
@if(warning != null)
  @template.traffic.warning(page, message, warning)
@elseif(message.understood().keepOut() != null)
  @template.keepout.unanswered(page, message, deferred = advice == hotline.console.todo.AdviceMode.KEPT)
@elseif(!text.isLifting())
  @if(!text.isCallSummary() && !message.own())<p>@template.language.brief(message)</p>@endif
  @template.message.fields(page, text)
  @if(text.claimsAdvice())<p>${page.text("traffic.advice.claim", Format.party(message.from()))}</p>@endif
@endif
@if(text.needsAddressees() && message.understood().keepOut() == null)
  <dl class="facts whole" data-key="to">@template.part.fact(page.text("field.to"), page.localise(text.addressees()))</dl>
@endif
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
@if(answerable && page.offers(Right.SPEAK))
  !{var form = page.form(MessageRequest.Answer.class, message.id()).withId("quick");}
  @for(var word : text.quickAnswers())
    @template.part.form(form, css = "commits answer", explain = false, body = @`
      @template.notice.version(page, message)
      @template.part.hidden(form, "text", text.quickAnswerText(word))
      @template.part.button(form, "word", word, css = "btn big word", label = @`
        ${word} <small>${text.asksAboutAircraft() ? page.word("todo.aircraft-answer", word) : text.answerMeaning(word)}</small>
      `)
    `)
  @endfor
  @if(form.denialReason("") != null)<p>${form.denialReason("")}</p>@endif
@endif
@template.message.sender(page, text)
@if(message.place() != null || message.understood().keepOut() != null)
  <a href="/?view=map&amp;select=message:${message.id()}" data-select="message:${message.id()}">${page.text("todo.show-on-map")}</a>
@endif
<a href="${page.messageUrl(message.id())}">${page.text("todo.details")}</a>
