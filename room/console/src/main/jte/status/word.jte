<%-- One status, with the part of the line that it is about. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.api.view.TermsViews
@param hotline.console.page.PageContext page
@param TermsViews.ChannelWord word
<div class="part stack tight">
  <p class="row">@template.status.lamp(page, word.state()) <span>${ConditionFields.describeScope(word.scope())}</span></p>
  <dl class="kv">
    <dt>${page.text("status.from")}</dt>
    <dd>
      ${page.time(word.effective())} @if(word.effective().isAfter(page.now()))· ${page.text("status.later")}@endif
    </dd>
    @template.part.fact(page.text("status.said"), page.time(word.said()))
    <dt>${page.text("condition.title")}</dt><dd>@template.status.condition(page, word.condition())</dd>
  </dl>
  @if(!word.words().isEmpty())<blockquote>${Format.userText(word.words())}</blockquote>@endif
  @if(!word.confirmed())<p class="soft">${page.text("notice.unconfirmed")}</p>@endif
  @template.part.details(page, Format.isolateWrappableValue(word.statementId()))
</div>
