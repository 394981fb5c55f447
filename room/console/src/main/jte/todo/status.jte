<%-- A suspension or a restoration, in its party's words. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.api.view.Views
@param hotline.console.page.PageContext page
@param Views.PartyStatus party
@if(party.statementId() != null && party.parts().isEmpty() && ConditionFields.hasOwnText(party))
  <blockquote class="whole">${Format.userText(party.words())}</blockquote>
@endif
@if(party.condition() != null || !party.parts().isEmpty())
  <dl class="facts whole">
    @if(party.condition() != null)<dt>${page.text("condition.title")}</dt><dd>@template.status.condition(page, party.condition())</dd>@endif
    @for(var part : party.parts())
      @template.part.fact(page.word("frame.state", part.state()), ConditionFields.describeScope(part.scope()))
    @endfor
  </dl>
@endif
@if(party.restored() == null)<p>${page.text("todo.suspended.works")}</p>@endif
<a href="/status">${page.text("menu.status")}</a>
