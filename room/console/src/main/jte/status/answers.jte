<%-- Who has accepted or refused an offer. --%>
@import hotline.console.page.Format
@import hotline.api.view.Views
@param hotline.console.page.PageContext page
@param Views.Offer offer
@for(var answer : offer.answers())
  <p>
    ${page.partyBadge(answer.party(), true)} ${page.word("offer.answer", answer.word().name())} · ${page.time(answer.said())}
    @if(answer.text() != null)${Format.userText(answer.text())}@endif
  </p>
@endfor
