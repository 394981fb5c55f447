<%-- The whole list, where the one beside the pages had to leave items out. --%>
@import hotline.console.todo.TodoList
@import hotline.api.query.TodoItem
@param hotline.console.page.PageContext page
!{var list = TodoList.of(page);}
!{var items = list.items();}
!{var shown = items.stream().limit(200).toList();}
<main class="page" id="main">
  @template.part.pane("ta", page.text("todo.open-items"), aside = page.text("todo.shown", shown.size(), items.size()),
      live = "todo-all", body = @`
    <ol class="todo-cards">@for(TodoItem item : shown)${hotline.console.todo.ItemCard.render(page, list, item, true)}@endfor</ol>
  `)
  @template.todo.checks(page)
</main>
