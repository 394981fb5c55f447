<%-- An unrecorded statement in the list. A question can be answered before it is recorded. --%>
@import hotline.api.query.UnrecordedStatementApi
@import hotline.api.request.MessageRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param UnrecordedStatementApi.Unrecorded unrecorded
!{var question = unrecorded.kind().equals("QUERY") ? page.api().messages().message(unrecorded.id()).orElse(null) : null;}
@template.status.unrecorded(page, unrecorded)
@if(question != null && question.delivery().answered() == null && page.offers(Right.SPEAK))
  !{var text = new hotline.console.message.MessageText(page, question);}
  !{var form = page.form(MessageRequest.Answer.class, question.id()).withId("quick");}
  @template.part.form(form, css = "row", body = @`
    @for(var word : text.quickAnswers())
      @template.part.button(form, "word", word, label = @`${word} <small>${text.answerMeaning(word)}</small>`, css = "btn big word")
    @endfor
  `)
@endif
@if(unrecorded.message() != null)
  <a href="${page.messageUrl(unrecorded.message())}">${page.text("unrecorded.question")}</a>
@else
  <a href="${question == null ? "/status#un" : page.messageUrl(question.id())}">${page.text("todo.details")}</a>
@endif
