<%-- One item, as a card or a row. "Acknowledge" comes last, so that no other button moves into its place when it goes. --%>
@import hotline.console.message.MessageText
@import hotline.console.page.Form
@import hotline.console.page.AlarmShapes
@import hotline.console.todo.TodoItem
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param TodoItem item
@param boolean card = true
!{boolean overdue = item.isAlarm() && new MessageText(page, item.incomingMessage()).isOverdue();}
!{var display = item.display();}
!{boolean several = item.key().startsWith("conflicts:") || (item.flood() != null && !item.flood().own());}
<li class="item ${item.priority()}" data-state="${item.state().name().toLowerCase(java.util.Locale.ROOT)}"
    data-key="${item.key()}" data-late="${overdue}" data-select="${display.selectionKey()}">
  @if(item.isConflict())
    <span class="shape numbered">${AlarmShapes.renderShape("p2")}@if(display.number() > 0)<b data-digits="${Integer.toString(display.number()).length()}">${display.number()}</b>@endif</span>
    <h3><a href="/?view=map&amp;select=${display.selectionKey()}" data-select="${display.selectionKey()}">${item.title()}</a></h3>
  @else
    <span class="shape">${AlarmShapes.renderShape(card || !item.priority().equals("p3") ? item.priority() : "p4")}</span>
    <h3><span role="${item.isAlarm() ? "alert" : null}">${item.title()}</span></h3>
  @endif
  @if(item.time() != null)<span class="left" aria-live="off">@template.message.timer(page, item.time())</span>@endif
  <div class="do">
    @if(!card && display.summary() != null)
      <p>${display.summary()}</p>
    @else
      ${item.renderBody(page)}
      @if(item.isAlarm())
        @template.message.accept(page, item.incomingMessage())
      @elseif(item.canBeAcknowledged() && page.visitor().hasRight(Right.URGENT))
        !{var form = Form.forAction(page, "/act/todo/accept").withFields("item");}
        @template.part.form(form, css = "accept", body = @`
          @template.part.button(form, "item", item.key(), label = @`${page.text(several ? "todo.flood.accept" : item.isRing() ? "call.silence" : "todo.seen")} <kbd>F2</kbd>`)
        `)
      @endif
    @endif
  </div>
</li>
