<%--
  The called party's written replies to a ring. Officers at a node without voice calls can reply in
  this way.
--%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.call.CallDescription text
@for(var answer : text.writtenAnswers())
  <p>
    ${page.partyBadge(answer.party(), true)} <b>${answer.word()}</b> (${page.word("message.answer", answer.word())})
    @if(answer.text() != null)${Format.userText(answer.text())}@endif
  </p>
@endfor
