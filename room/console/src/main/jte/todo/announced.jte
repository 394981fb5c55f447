<%-- A suspension that takes effect later, in its party's words. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.TermsViews.ChannelWord suspension
@if(!suspension.words().isEmpty())<blockquote class="whole">${Format.userText(suspension.words())}</blockquote>@endif
<dl class="facts whole">
  @template.part.fact(page.text("status.from"), page.time(suspension.effective()))
  @template.part.fact(page.word("frame.state", suspension.state()), ConditionFields.describeScope(suspension.scope()))
</dl>
<a href="/status">${page.text("menu.status")}</a>
