<%-- The part of the list that the node computes. The stream sends it to open pages at every change. --%>
@import hotline.console.todo.TodoList
@import hotline.console.todo.TodoLayout
@param hotline.console.page.PageContext page
@param TodoList list
!{var layout = TodoLayout.of(page, list);}
<div id="todo-list" data-live aria-live="polite" data-count="${list.attentionCount()}"
     data-made="${page.now().toString()}">
  @template.profile.note(page)
  @if(list.attentionCount() == 0)@template.todo.calm(page, list)@endif
  @for(var section : layout.sections())@template.todo.section(page, list, section)@endfor
  @if(layout.omitted() > 0)
    <a class="btn more" href="/todo">${page.text("todo.more", layout.omitted())}</a>
  @endif
  ${list.renderProximityOffReminder(page)}
</div>
