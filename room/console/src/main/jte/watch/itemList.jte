<%-- Items of a handover, each with the same timer as its card. --%>
@import hotline.api.query.TodoItem
@import hotline.console.present.KeepOutPhrases
@import hotline.console.todo.ItemCard
@param hotline.console.page.PageContext page
@param java.util.List<TodoItem> items
@if(!items.isEmpty())
  <ul class="rules">
    @for(var item : items)
      !{var area = ItemCard.keepOutAreaOf(item);}
      <li>
        ${ItemCard.title(page, item)}
        @if(item.time() != null)<span class="soft">· @template.todo.timer(page, item)</span>@endif
        @if(area != null)<br>${page.localise(KeepOutPhrases.inOneLine(area, page.now()))}@endif
      </li>
    @endfor
  </ul>
@endif
