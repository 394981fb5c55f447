<%-- Takes the place of an item that failed to render. It uses no query, and its state keeps it sounding. --%>
@import hotline.api.request.Right
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Form
@import hotline.console.todo.ItemCard
@param hotline.console.page.PageContext page
@param hotline.api.query.TodoItem item
@param gg.jte.Content problem
!{String priority = AlarmShapes.priorityOf(item.severity());}
<li class="item ${priority}" data-state="${item.state().name().toLowerCase(java.util.Locale.ROOT)}" data-key="${item.key()}">
  <span class="shape">${AlarmShapes.renderShape(priority)}</span>
  <h3><span role="alert">${ItemCard.plainTitle(page, item)}</span></h3>
  <div class="do">
    <p>${problem}</p>
    @if(item.canBeAcknowledged() && page.visitor().hasRight(Right.URGENT))
      !{var form = Form.forAction(page, "/act/todo/accept").withFields("item");}
      @template.part.form(form, css = "accept", body = @`
        @template.part.button(form, "item", item.key(), label = @`${page.text("todo.seen")} <kbd>F2</kbd>`)
      `)
    @endif
  </div>
</li>
