<%-- Every health check with the age of its evidence. Healthy background tasks share one row. --%>
@import hotline.alarms.HealthItems
@import hotline.api.alarm.CheckName
@param hotline.console.page.PageContext page
!{var checks = HealthItems.allChecks(page.api());}
!{long tasks = checks.stream().filter(check -> check.name() == CheckName.TASK && check.passed()).count();}
@template.part.table("tc", page.text("health.title"), page.textColumns("health.columns"), live = "todo-checks", rows = @`
  @for(var check : checks)
    @if(check.name() != CheckName.TASK || !check.passed())
      !{var state = page.word("health.state", check.state());}
      <tr>
        <th scope="row">${page.localise(HealthItems.label(check))}</th>
        <td>@if(check.passed())${state}@else<b>${state}</b>@endif</td>
        <td>@if(check.evidenceAgeMs() != null)${page.text("health.age", check.evidenceAgeMs() / 1000)}@endif</td>
        <td>${page.localise(check.problem())}</td>
      </tr>
    @endif
  @endfor
  <tr>
    <th scope="row">${page.text("health.tasks", tasks)}</th>
    <td>${page.text("health.state.healthy")}</td>
    <td></td>
    <td></td>
  </tr>
`)
