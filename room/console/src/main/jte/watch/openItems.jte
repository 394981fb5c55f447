<%-- The open items that are handed over with a watch, except those that the briefing lists as in force. --%>
@import hotline.api.query.TodoItem
@import hotline.console.watch.Briefing
@param hotline.console.page.PageContext page
@param java.util.List<TodoItem> all
!{var items = all.stream().filter(each -> !Briefing.isInForce(each)).toList();}
!{var named = items.stream().limit(64).toList();}
!{var folded = named.stream().filter(TodoItem::isConflict).skip(3).toList();}
@if(!items.isEmpty())<p>${page.text("handover.open", items.size())}</p>@endif
@template.watch.itemList(page, named.stream().filter(each -> !folded.contains(each)).toList())
@if(!folded.isEmpty())
  <details>
    <summary>${page.text("todo.conflicts.more", folded.size())}</summary>
    @template.watch.itemList(page, folded)
  </details>
@endif
@if(named.size() < items.size())<p>${page.text("handover.rest", named.size())}</p>@endif
