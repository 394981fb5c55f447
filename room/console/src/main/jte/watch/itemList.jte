<%-- Items of a handover, each with the timer of its card, its text, and a link to where it is dealt with. --%>
@import hotline.api.query.TodoItem
@import hotline.console.todo.ItemCard
@import hotline.console.watch.Briefing
@param hotline.console.page.PageContext page
@param java.util.List<TodoItem> items
@if(!items.isEmpty())
  <ul class="rules">
    @for(var item : items)
      <li data-key="${item.key()}">
        <a href="${Briefing.addressOf(page, item)}">${ItemCard.title(page, item)}</a>
        @if(item.time() != null)<span class="soft">· @template.todo.timer(page, item)</span>@endif
        <div>${Briefing.textOf(page, item)}</div>
      </li>
    @endfor
  </ul>
@endif
