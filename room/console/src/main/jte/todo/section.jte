<%-- One section of the list. The conflicts that it does not list share one row. --%>
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import hotline.api.alarm.TodoSection
@param hotline.console.page.PageContext page
@param hotline.console.todo.TodoList list
@param hotline.console.todo.TodoLayout layout
@param hotline.console.todo.TodoLayout.Section section
!{var kind = section.kind();}
!{boolean cards = kind == TodoSection.ACT_NOW;}
!{gg.jte.Content counted = @`
  @if(section.countedConflicts() > 0)
    <li class="item p4 counted conflicts" data-key="counted">
      <h3><a href="/flights">${page.text(section.listsConflicts() ? "todo.conflicts.more" : "todo.conflicts.count", section.countedConflicts())}</a></h3>
      @if(kind != TodoSection.ARRANGED)<a href="/plan">${page.text("todo.conflicts.plan")}</a>@endif
    </li>
  @endif
`;}
<section id="${kind.elementId()}">
  <h2>
    @if(kind == TodoSection.WAITING)
      ${page.text("todo.section.waiting", page.otherParties().stream().map(party -> Format.party(party.party())).toList())}
    @else
      ${page.word("todo.section", kind)}
    @endif
    <span>${section.size()}</span>
  </h2>
  <ol class="${cards ? "todo-cards" : "todo-rows"}">
    @if(kind == TodoSection.LATER)${counted}@endif
    @for(var card : section.cards())${hotline.console.todo.ItemCard.render(page, list, card, cards, layout.pinOf(card))}@endfor
    @if(section.countedAlerts() > 0)
      <li class="item p4 counted" data-key="silent-alerts">
        <span class="shape">${AlarmShapes.renderShape("p4")}</span>
        <h3><a href="/traffic#ta">${page.text("todo.traffic.silent", section.countedAlerts())}</a></h3>
      </li>
    @endif
    @if(kind != TodoSection.LATER)${counted}@endif
  </ol>
</section>
