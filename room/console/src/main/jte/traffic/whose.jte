<%-- What the other parties have said about a stranger, and the question while it is still open. --%>
@import hotline.console.message.MessageText
@import hotline.console.page.Format
@import hotline.console.traffic.BoundaryLinks
@import hotline.console.traffic.OwnershipAnswers
@param hotline.console.page.PageContext page
@param String track
@param java.time.Instant time
@param String address
@param gg.jte.Content name = null
!{var questions = OwnershipAnswers.about(page, track, time);}
@for(var question : questions)
  !{var text = new MessageText(page, question);}
  @for(var answer : text.latestAnswers())
    <p><b>${page.text("question.answered", Format.party(answer.party()), text.answerMeaning(answer.word()))}</b> ${name}</p>
  @endfor
@endfor
@if(BoundaryLinks.canAsk(page) && !OwnershipAnswers.isSettled(page, questions))
  <a class="btn" href="${address}">${page.text("question.ask")}@if(name != null) ${name}@endif</a>
@endif
