<%-- The latest plan: its progress, its moves, and the conflicts that remain. --%>
@import hotline.api.view.PlanViews.PlanState
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
!{var plan = page.isObserver() ? null : page.api().planner().plan().orElse(null);}
!{var rows = plan == null ? null : new hotline.console.board.PlanRows(page, plan);}
<main class="page" id="main">
  @template.part.refused(page, LineAction.MOVE, page.permissions())
  <div class="stack gap1" id="plan" data-live>
    @template.part.pane("pt", page.text("plan.latest"), aside = plan == null ? null : page.time(plan.started()),
        body = @`
      @if(plan == null)
        <p>${page.text("plan.introduction")}</p>
      @else
        <p role="status" class="${plan.state() == PlanState.FAILED ? "lead warn" : "lead"}">${page.localise(rows.headline())}</p>
        @for(var caution : rows.cautions())<p class="caution">${hotline.console.page.AlarmShapes.renderShape("p2")} ${page.localise(caution)}</p>@endfor
      @endif
      @if(plan != null && plan.state().inProgress())
        <progress value="${plan.done()}" max="${Math.max(1, plan.total())}" aria-labelledby="pt"></progress>
      @elseif(!page.isReadOnly())
        @template.plan.resolve(page, css = plan == null ? "btn go big" : "btn")
      @endif
    `)
    @if(plan != null)
      @if(!plan.moves().isEmpty())@template.plan.moves(page, plan, rows)@endif
      @if(!plan.remaining().isEmpty())@template.plan.remaining(page, plan, rows)@endif
    @endif
  </div>
</main>
