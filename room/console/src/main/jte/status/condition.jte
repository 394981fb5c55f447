<%-- A condition: the party's words, then the rules that the nodes go by. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.api.view.Views
@param hotline.console.page.PageContext page
@param Views.Condition condition
@if(condition == null)
  ${page.text("condition.none")}
@else
  @if(!condition.words().isEmpty())<blockquote>${Format.userText(condition.words())}</blockquote>@endif
  <ul class="rules">@for(var rule : condition.rules())<li>${page.localise(ConditionFields.describeRule(rule))}</li>@endfor</ul>
@endif
