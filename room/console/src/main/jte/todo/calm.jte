<%-- "Nothing to do". What is not checked stays in view, and what has been checked is one press away. --%>
@import hotline.api.query.IfRecordOpen
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.todo.TodoList list
!{var sky = IfRecordOpen.queryOrEmpty(() -> java.util.Optional.of(page.api().traffic()))
    .filter(traffic -> !traffic.feeds().isEmpty()).map(traffic -> traffic.trafficSummary()).orElse(null);}
!{var coverage = IfRecordOpen.queryOrEmpty(() -> java.util.Optional.of(page.api().flightAttention().flightCoverage())).orElse(null);}
<div class="calm">
  <strong>${page.text("todo.calm")}</strong>
  <p aria-live="off">
    ${sky == null ? page.text("todo.calm.no-feed") : page.text("todo.calm.counted", sky.watched(), sky.live())}
    @if(list.hasIdleKeepOut())${page.text(sky == null ? "todo.calm.keep-out.unwatched" : "todo.calm.keep-out.watched")}@endif
    @if(coverage != null && coverage.possiblySeen() > 0)${page.text("todo.calm.possibly", coverage.possiblySeen())}@endif
  </p>
  <details class="codes">
    <summary>${page.text("todo.calm.all")}</summary>
    <p>
      @for(var party : page.otherParties())
        ${page.text("todo.calm.connected", Format.party(party.party()))}
        @if(party.tested() != null)${page.text("todo.calm.tested", party.tested())}@endif
      @endfor
      ${page.text(page.isTrial() ? "trial.alone" : list.hasIdleKeepOut() ? "todo.calm.keep-out" : page.hasUrgentProfile() ? "profile.calm" : "todo.calm.checked")}
    </p>
    @if(sky != null)
      <p aria-live="off">
        ${page.text("todo.calm.traffic", sky.watched())}
        @if(sky.live() > sky.watched())${page.text("todo.calm.unchecked", sky.live() - sky.watched())}@endif
        ${page.text("todo.calm.proximity")}
      </p>
    @endif
    @if(coverage != null && coverage.active() > 0)
      <p aria-live="off">${page.text("todo.coverage", coverage.active(), coverage.notSeen())}</p>
      @template.todo.coverage(page, coverage)
    @endif
    <p>@if(!page.isTrial())${page.text("todo.calm.health")}@endif <a href="/todo#tc">${page.text("health.show")}</a></p>
  </details>
</div>
