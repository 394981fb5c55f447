<%-- The content and state of a statement that arrived directly and does not count in the record. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.api.query.UnrecordedStatementApi
@param hotline.console.page.PageContext page
@param UnrecordedStatementApi.Unrecorded unrecorded
!{var status = unrecorded.status();}
!{var question = unrecorded.kind().equals("QUERY") ? page.api().messages().message(unrecorded.id()).orElse(null) : null;}
@if(status != null)
  <p>${page.word("frame.state", status.state())}: ${ConditionFields.describeScope(status.scope())}</p>
  @if(!status.words().isEmpty())<p>${Format.userText(status.words())}</p>@endif
  @if(status.condition() != null)<div class="whole">@template.status.condition(page, status.condition())</div>@endif
@elseif(question != null)
  <p>@template.message.content(page, question, java.util.Objects.toString(question.text(), ""))</p>
  @for(var answer : question.answers())
    <p>
      ${page.partyBadge(answer.party(), true)}
      ${page.text("message.word", answer.word(), page.word("message.answer", answer.word()))}
    </p>
  @endfor
@else
  <p>
    @if(unrecorded.word() != null)
      ${page.text("message.word", unrecorded.word(), page.word("message.answer", unrecorded.word()))}
    @endif
    @if(unrecorded.word() != null && unrecorded.text() != null)·@endif
    @if(unrecorded.text() != null)${Format.userText(unrecorded.text())}@endif
  </p>
@endif
<p>
  ${page.word("unrecorded.state", unrecorded.state())}
  @if(unrecorded.state().isWaiting() && question == null && !unrecorded.announcesSuspension())
    ${page.text("unrecorded.no-effect")}
  @endif
</p>
