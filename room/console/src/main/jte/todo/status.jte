<%-- A suspension or a restoration, in its party's words. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.api.view.Views
@param hotline.console.page.PageContext page
@param Views.PartyStatus party
@if(party.statementId() != null && party.parts().isEmpty() && ConditionFields.hasOwnText(party))
  <p>${Format.userText(party.words())}</p>
@endif
@if(party.condition() != null)
  <p>${page.text("todo.condition", party.condition().words())}</p>
  @if(party.condition().words().isEmpty())
    <div class="whole">@template.status.condition(page, party.condition())</div>
  @endif
@endif
@for(var part : party.parts())
  <p>${page.word("frame.state", part.state())}: ${ConditionFields.describeScope( part.scope())}</p>
@endfor
@if(party.restored() == null)<p>${page.text("todo.suspended.works")}</p>@endif
<a class="btn big" href="/status">${page.text("todo.status.show")}</a>
