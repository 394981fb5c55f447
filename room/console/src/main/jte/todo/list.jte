<%-- The part of the list that the node computes. The stream sends it to open pages at every change. --%>
@import hotline.api.alarm.TodoSection
@import hotline.console.todo.TodoList
@import hotline.console.todo.TodoLayout
@param hotline.console.page.PageContext page
@param TodoList list
!{var layout = TodoLayout.of(page, list);}
<div id="todo-list" data-live aria-live="polite" data-count="${list.attentionCount()}"
     data-made="${page.now().toString()}">
  @template.profile.note(page)
  @if(list.attentionCount() == 0)@template.todo.calm(page, list)@endif
  @for(var section : layout.sections())@if(section.kind() == TodoSection.ACT_NOW)@template.todo.section(page, list, layout, section)@endif@endfor
  <%-- The key removes a call as soon as the stream brings a new danger. --%>
  !{String clearKey = "clear-" + list.dangersVersion();}
  <div class="clear-calls" data-key="${clearKey}" data-advice="${clearKey}" data-kept="${list.adviceMode() == hotline.console.todo.AdviceMode.KEPT}">${list.renderClearOfTraffic(page)}</div>
  @for(var section : layout.sections())@if(section.kind() != TodoSection.ACT_NOW)@template.todo.section(page, list, layout, section)@endif@endfor
  @if(layout.omitted() > 0)
    <a class="btn more" href="/todo">${page.text("todo.more", layout.omitted())}</a>
  @endif
  ${list.renderProximityOffReminder(page)}
</div>
