<%-- The node's long tasks. The page of the plan shows the planner's progress itself. --%>
@import hotline.api.query.IfRecordOpen
@import hotline.api.query.ProgressApi.TaskKind
@param hotline.console.page.PageContext page
!{var tasks = IfRecordOpen.queryOrEmptyList(() -> page.api().progress().runningTasks()).stream()
    .filter(task -> task.kind() != TaskKind.PLANNING || !page.request().path().equals("/plan"))
    .toList();}
<div id="running-tasks" data-live hidden="${tasks.isEmpty()}">
  @for(var task : tasks)
    <label class="running-task">
      ${page.localise(task.summary())}
      <progress value="${task.done()}" max="${Math.max(1, task.total())}"></progress>
    </label>
  @endfor
</div>
