<%-- What an open message says, on its card or in the banner. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.message.MessageText text
@param hotline.console.todo.AdviceMode advice
!{var message = text.message();}
!{var warning = text.trafficWarning();}
@template.message.refusal(page, text)
<p data-outcome="${text.outcome()}">@template.message.state(page, text, brief = true)</p>
@if(warning != null)
  @template.traffic.warning(page, message, warning)
@elseif(message.understood().keepOut() != null)
  @template.keepout.unanswered(page, message, deferred = advice == hotline.console.todo.AdviceMode.KEPT)
@elseif(!text.isLifting())
  @if(!text.isCallSummary() && !message.own())<p>@template.language.brief(message)</p>@endif
  @template.message.fields(page, text)
  @if(text.claimsAdvice())<p>${page.text("traffic.advice.claim", Format.party(message.from()))}</p>@endif
@endif
@if(text.needsAddressees() && message.understood().keepOut() == null)
  <dl class="facts whole" data-key="to">@template.part.fact(page.text("field.to"), page.localise(text.addressees()))</dl>
@endif
