<%-- A further item on an aircraft's card: one line, which opens to its explanation and its buttons. --%>
@import hotline.console.page.AlarmShapes
@import hotline.console.todo.ItemCard
@param hotline.console.page.PageContext page
@param hotline.console.todo.Card line
@param gg.jte.Content body
@param boolean worst = false
!{var item = line.item();}
<details class="whole also in-row${worst ? " worst" : ""}" data-key="${item.key()}" data-joined="${item.key()}" data-sounds="${item.sounds()}">
  <summary>
    ${AlarmShapes.renderShape(line.isCollisionCourse() ? "p1" : item.isConflict() ? "p2" : AlarmShapes.priorityOf(item.severity()))}
    <span role="${item.isAlarm() ? "alert" : null}">${ItemCard.title(page, item)}</span>
    @if(line.hasTimerAsLine(page))<span class="timing" aria-live="off">@template.todo.timer(page, item)</span>@endif
  </summary>
  <div class="do">${body}</div>
</details>
