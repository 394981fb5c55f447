@import hotline.api.query.IfRecordOpen
<%-- The part of the list that the node computes. The stream sends it to open pages at every change. --%>
@import hotline.console.page.Format
@import hotline.console.todo.TodoList
@import hotline.console.todo.TodoLayout
@param hotline.console.page.PageContext page
@param TodoList list
!{var layout = TodoLayout.of(page, list);}
<div id="todo-list" data-live aria-live="polite" data-count="${list.attentionCount()}"
     data-made="${page.now().toString()}">
  @template.profile.note(page)
  @if(list.attentionCount() == 0)
    <div class="calm">
      <strong>${page.text("todo.calm")}</strong>
      <p>
        @for(var party : page.otherParties())
          ${page.text("todo.calm.connected", Format.party(party.party()))}
          @if(party.tested() != null)${page.text("todo.calm.tested", party.tested())}@endif
        @endfor
        ${page.text(list.hasIdleKeepOut() ? "todo.calm.keep-out" : page.hasUrgentProfile() ? "profile.calm" : "todo.calm.checked")}
      </p>
      !{var sky = IfRecordOpen.queryOrEmpty(() -> java.util.Optional.of(page.api().traffic()))
          .filter(traffic -> !traffic.feeds().isEmpty()).map(traffic -> traffic.trafficSummary()).orElse(null);}
      @if(list.hasIdleKeepOut())<p>${page.text(sky == null ? "todo.calm.keep-out.unwatched" : "todo.calm.keep-out.watched")}</p>@endif
      @if(sky == null)
        <p>${page.text("todo.calm.no-feed")}</p>
      @else
        <p aria-live="off">
          ${page.text("todo.calm.traffic", sky.watched())}
          @if(sky.live() > sky.watched())${page.text("todo.calm.unchecked", sky.live() - sky.watched())}@endif
          ${page.text("todo.calm.proximity")}
        </p>
      @endif
      !{var coverage = IfRecordOpen.queryOrEmpty(() -> java.util.Optional.of(page.api().flightAttention().flightCoverage())).orElse(null);}
      @if(coverage != null && coverage.active() > 0)
        <p aria-live="off">${page.text("todo.coverage", coverage.active(), coverage.notSeen())}</p>
        @template.todo.coverage(page, coverage)
      @endif
      <p>${page.text("todo.calm.health")} <a href="/todo#tc">${page.text("health.show")}</a></p>
    </div>
  @endif
  @for(var section : layout.sections())@template.todo.section(page, list, section)@endfor
  @if(layout.omitted() > 0)
    <a class="btn more" href="/todo">${page.text("todo.more", layout.omitted())}</a>
  @endif
  ${list.renderProximityOffReminder(page)}
</div>
