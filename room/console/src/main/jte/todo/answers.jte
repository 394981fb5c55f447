<%-- The usual answers to a message. None is highlighted, because an answer commits the party. --%>
@import hotline.api.request.MessageRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param hotline.console.message.MessageText text
!{var message = text.message();}
@if(text.canBeAnswered() && page.offers(message.urgent() ? Right.RESPOND : Right.SPEAK))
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
