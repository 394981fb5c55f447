<%-- What can be written about a message. After STANDBY, the answer begins with the words said then. --%>
@import hotline.console.message.MessageText
@import hotline.console.page.Form
@import hotline.console.page.Option
@import hotline.console.page.Texts
@import hotline.api.view.MessageAlarm
@import hotline.api.request.MessageRequest
@import hotline.api.request.Right
@import hotline.api.view.MessagingViews
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param MessageText text
!{var message = text.message();}
!{var answer = page.form(MessageRequest.Answer.class, message.id());}
@if(!page.isInCurrentMode(message))
  @template.part.pane("mo", page.text("message.answer"), body = @`
    <p>${page.text("message.other-mode", page.word("frame.mode", message.mode()), page.word("frame.mode",
        page.line().mode()))}</p>
  `)
@elseif(text.canBeAnswered() || answer.isRedisplayed())
  !{var own = message.answers().reversed().stream()
      .filter(each -> each.party().equals(page.line().party())).findFirst();}
  !{var words = Option.of(text.asksWhose() ? text.quickAnswers() : text.kind().validAnswers(), word -> @`
    @if(text.asksWhose())${page.text("message.word", word, text.answerMeaning(word))}@else @template.language.word(page, word) @endif
  `);}
  @template.part.pane("mn", page.text("message.answer"), aside = page.text("message.nothing-chosen"), body = @`
    @template.part.form(answer, body = @`
      @template.notice.version(page, message)
      @if(text.asksWhose())@template.message.near(page, message.id())<p>${page.text("question.permanent")}</p>@endif
      @template.part.choice(answer, "word", page.text("message.answer"), words)
      @template.part.field(answer, "text", page.text("message.form.action"), max = 1000,
          preset = own.map(MessagingViews.PartyAnswer::text).orElse(""))
      <button class="btn big">${page.text("message.form.answer")}</button>
    `)
  `)
@elseif(message.own() && text.isInEffect() && message.understood().keepOut() == null)
  !{var details = page.form(MessageRequest.AddDetails.class, message.id());}
  @template.part.pane("md", page.text("message.details"), body = @`
    @template.part.form(details, kind = message.kind().word(), body = @`
      @template.part.field(details, "text", page.text("message.form.text"), max = 890)
      @template.message.where(details)
      <p class="note">${page.text("message.details.effect", text.kindName())}</p>
      <button class="btn big">${page.text("message.details.send", text.kindName())}</button>
    `)
  `)
@endif
@if(!message.own() && !message.urgent() && page.isInCurrentMode(message) && page.api().urgentOnly().isEmpty())@template.incident.handOff(page, message.id())@endif
@if(!text.freeText().isEmpty() && message.understood().keepOut() == null && message.understood().translates() == null && message.alarm() != MessageAlarm.UNACCEPTED
    && page.offers(Right.INTERPRET) && page.permissions().allows(LineAction.TEXT))
  !{var form = Form.forAction(page, "/act/translations/" + message.id()).withFields("words", "into");}
  @template.part.pane("mi", page.text("message.interpreter"), aside = page.text("message.original-counts"), body = @`
    @template.part.fold(form, page.text("message.translate"), body = @`
      @template.part.area(form, "words", page.text("message.translation"), max = 1000)
      @template.part.field(form, "into", page.text("message.form.language"), max = 3, required = true,
          preset = Texts.language().code())
      <button class="btn big">${page.text("message.translation.send")}</button>
    `)
  `)
@endif
