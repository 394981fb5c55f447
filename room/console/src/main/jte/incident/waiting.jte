<%-- The body of a to-do item for something that another party has submitted. --%>
@import hotline.api.query.CaseworkApi
@import hotline.api.request.Right
@import hotline.api.request.WaitingItemRequest
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param CaseworkApi.WaitingItem item
@param String text
@param String address
@if(!text.isEmpty())<p class="excerpt">${item.kind() == CaseworkApi.WaitingKind.INCIDENT ? hotline.console.incident.IncidentTitle.of(page, text) : Format.userText(text)}</p>@endif
@if(item.due() != null)<p>${page.text(item.kind() == CaseworkApi.WaitingKind.TERMS ? "terms.lapses" : "waiting.due")} ${page.time(item.due())}</p>@endif
<a class="btn" href="${address + hotline.console.incident.WaitingCounts.anchorOf(item)}">${page.text("todo.show")}</a>
@if(page.offers(Right.SPEAK))
  @template.part.form(page.form(WaitingItemRequest.MarkSeen.class, item.id()), body = @`
    <button class="btn">${page.text("waiting.mark-seen")}</button>
  `)
@endif
