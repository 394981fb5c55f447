<%-- The line's condition, and the open items that are handed over with a watch. This is their only count on the page. --%>
@import hotline.api.query.TodoItem
@import hotline.console.todo.ItemCard
@param hotline.console.page.PageContext page
@param java.util.List<TodoItem> items
!{var named = items.stream().limit(64).toList();}
!{var conflicts = named.stream().filter(TodoItem::isConflict).toList();}
!{var folded = conflicts.stream().skip(3).toList();}
@template.watch.lineCondition(page)
<p>${page.text("handover.open", items.size())}</p>
<ul class="rules">
  @for(var item : named.stream().filter(each -> !folded.contains(each)).toList())
    !{var area = ItemCard.keepOutAreaOf(item);}
    <li>${ItemCard.title(page, item)} @if(item.time() != null)(${page.time(item.time())})@endif@if(area != null)<br>${page.localise(hotline.console.present.KeepOutPhrases.inOneLine(area, page.now()))}@endif</li>
  @endfor
</ul>
@if(!folded.isEmpty())
  <details>
    <summary>${page.text("todo.conflicts.more", folded.size())}</summary>
    <ul class="rules">@for(var item : folded)<li>${ItemCard.title(page, item)} (${page.time(item.time())})</li>@endfor</ul>
  </details>
@endif
@if(named.size() < items.size())<p>${page.text("handover.rest", named.size())}</p>@endif
