<%-- What the called party wrote in reply to a ring, as the officers of an older node can. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.call.CallDescription text
@for(var answer : text.writtenAnswers())
  <p>
    ${page.partyBadge(answer.party(), true)} <b>${answer.word()}</b> (${page.word("message.answer", answer.word())})
    @if(answer.text() != null)${Format.userText(answer.text())}@endif
  </p>
@endfor
