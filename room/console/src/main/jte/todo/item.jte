<%-- One item, as a card, a row, or one line of information that opens.
     "Acknowledge" comes last, so that no other button moves into its place when it goes. --%>
@import hotline.console.message.MessageText
@import hotline.console.page.Form
@import hotline.console.page.AlarmShapes
@import hotline.api.query.TodoItem
@import hotline.api.query.ItemKind
@import hotline.console.todo.ItemCard
@import hotline.console.todo.TodoList
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param TodoList list
@param hotline.console.todo.Card entry
@param boolean card
@param String pin
!{TodoItem item = entry.item();}
!{boolean overdue = entry.alarmMessages().stream().anyMatch(each -> new MessageText(page, each).isOverdue());}
!{String priority = AlarmShapes.priorityOf(entry.severity());}
!{var pass = hotline.console.traffic.PredictedPass.of(item).orElse(null);}
!{String selection = ItemCard.selectionKey(item);}
!{boolean several = item.kind() == ItemKind.CONFLICT_BATCH || (item.flood() != null && !item.flood().own());}
!{boolean isCaused = entry.cause() != null;}
!{boolean brief = !card && ItemCard.fitsOneLine(item);}
<li class="item ${priority}${brief ? " brief" : ""}" data-state="${entry.state().name().toLowerCase(java.util.Locale.ROOT)}"
    data-key="${item.key()}" data-late="${overdue}" data-select="${selection}" data-danger="${entry.isOpenDanger()}" data-aircraft="${(item.sounds() || entry.isOpenDanger()) && !ItemCard.tracksOf(item).isEmpty() ? ItemCard.tracksOf(item) : null}"
    data-id="${item.id()}" data-pin="${pin.isEmpty() ? null : pin}" data-collision="${entry.isCollisionCourse()}" data-encounter="${entry.advised().isPresent()}" data-advises="${!entry.aircraft().isEmpty() || item.kind() == ItemKind.PILOT_INSTRUCTION}">
  @if(item.isConflict())
    <span class="shape conflict${item.subjectAs(hotline.api.view.FlightViews.Conflict.class).arranged() ? " arranged" : ""}">${AlarmShapes.renderShape("p2")}</span>
    <h3><a href="/?view=map&amp;select=${selection}" data-select="${selection}">${ItemCard.title(page, item)}</a></h3>
  @elseif(brief)
    <span class="shape">${AlarmShapes.renderShape("p4")}</span>
    <details>
      <summary><h3>${ItemCard.title(page, item)}</h3></summary>
      <div class="do">${list.renderBody(page, item)}</div>
    </details>
  @else
    <span class="shape">${AlarmShapes.renderShape(entry.isCollisionCourse() ? "p1" : card || !priority.equals("p3") ? priority : "p4")}</span>
    <h3 data-joined="${isCaused ? entry.heading().key() : null}"><span role="${item.isAlarm() ? "alert" : null}">${hotline.alarms.KeepOutTitles.onCard(item).map(page::localise).orElseGet(() -> ItemCard.title(page, entry.heading()))}</span></h3>
  @endif
  @if(item.time() != null && !brief && !isCaused && !hotline.console.todo.DangerTitles.hasPassed(page, item))<span class="left" aria-live="off">@template.todo.timer(page, item)</span>@endif
  <div class="do">
    @if(!card && item.isConflict())
      <p>${ItemCard.conflictSummary(page, item)}</p>
    @else
      @if(pass != null)<p class="miss in-row" data-key="miss">${page.text("todo.traffic.miss", hotline.console.page.Format.isolateValue(pass.distances()))}</p>@endif
      @if(!brief)
        @if(isCaused)@template.todo.also(page, hotline.console.todo.Card.of(item), worst = true, body = @`${list.renderBody(page, item)}`)@endif
        @template.todo.findingCalls(page, entry)
        @if(entry.isFinding())${list.renderBody(page, item)}@endif
        ${entry.renderPhrase(page, list.adviceMode())}
        @template.todo.warn(page, entry)
        @if(!entry.isFinding() && !isCaused)${list.renderBody(page, item)}@endif${entry.renderJoined(page, list)}
        @if(isCaused)${list.renderBody(page, entry.heading())}@endif
      @endif
      @if(item.isAlarm())
        @template.todo.acceptAlarm(page, item)
      @elseif(entry.canBeAcknowledged() && page.visitor().hasRight(Right.URGENT))
        !{var form = Form.forAction(page, "/act/todo/accept").withFields("item", "joined");}
        @template.part.form(form, css = "accept", body = @`
          @if(!entry.joinedKeys().isEmpty())@template.part.hidden(form, "joined", entry.joinedKeys())@endif
          @template.part.button(form, "item", item.key(), label = @`${page.text(several ? "todo.flood.accept" : item.isRing() ? "call.silence" : item.kind() == ItemKind.ARRANGEMENT_FOR_PILOT ? "pilot.told" : "todo.seen")} <kbd>F2</kbd>`)
        `)
      @endif
    @endif
  </div>
  @if(card || entry.advised().isPresent())<button class="unfold" type="button" aria-label="${page.text("todo.unfold")}"></button>@endif
</li>
