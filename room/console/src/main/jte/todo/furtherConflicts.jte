<%-- The other conflicts of the flight on a card. Each is one line, which opens to its place and levels. --%>
@import hotline.api.view.FlightViews.Conflict
@import hotline.console.todo.Card
@import hotline.console.todo.ItemCard
@param hotline.console.page.PageContext page
@param Card card
!{var further = card.furtherConflicts();}
!{int shown = Math.min(further.size(), 3);}
@for(var item : further.subList(0, shown))
  @template.todo.also(page, Card.of(item), body = @`
    <p><a href="/?view=map&amp;select=${ItemCard.selectionKey(item)}">${ItemCard.conflictSummary(page, item)}</a></p>
  `)
@endfor
@if(further.size() > shown)
  <p class="in-row"><a href="${page.noticeUrl(card.item().subjectAs(Conflict.class).ownEntity())}#nm">${page.text("todo.conflicts.more", further.size() - shown)}</a></p>
@endif
