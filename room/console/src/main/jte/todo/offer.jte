<%-- An offer that waits for this party, with all that accepting it would bind the party to. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.api.request.Right
@import hotline.api.request.StatusRequest
@import hotline.api.view.Views
@import java.util.List
@param hotline.console.page.PageContext page
@param Views.Offer offer
<p>${Format.userText(offer.words())}</p>
<dl class="facts whole">
  @template.part.fact(page.text("offer.restores"), ConditionFields.describeScope(offer.scope()))
  @if(offer.condition() != null)<dt>${page.text("condition.title")}</dt><dd>@template.status.condition(page, offer.condition())</dd>@endif
</dl>
@if(page.offers(Right.DECIDE))
  @for(String verb : hotline.console.status.StatusPage.responsesTo(page, offer))
    @template.part.form(page.form(StatusRequest.Decide.class, offer.id(), verb), explain = false, body = @`
      <button class="btn big">${page.word("todo.offer.verb", verb)}</button>
    `)
  @endfor
  @if(!page.may(Right.DECIDE))<p>@template.part.lapsed(page)</p>@endif
@endif
<a href="/status">${page.text("todo.details")}</a>
