<%-- The other conflicts of the flight on a card. The first two are lines, which open to their places and levels. --%>
@import hotline.api.view.FlightViews.Conflict
@import hotline.console.todo.Card
@import hotline.console.todo.ItemCard
@param hotline.console.page.PageContext page
@param Card card
!{var further = card.furtherConflicts();}
!{int shown = Math.min(further.size(), 2);}
@for(var item : further.subList(0, shown))
  @template.todo.also(page, Card.ofConflictLine(page, item), body = @`
    <p><a href="/?view=map&amp;select=${ItemCard.selectionKey(item)}">${ItemCard.conflictSummary(page, item)}</a></p>
  `)
@endfor
@if(further.size() > shown)
  <p class="in-row"><a href="${page.noticeUrl(card.item().subjectAs(Conflict.class).ownEntity())}#nm">${page.text("todo.conflicts.of-flight", further.size() - shown)}</a></p>
@endif
