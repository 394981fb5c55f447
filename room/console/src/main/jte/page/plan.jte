<%-- The latest plan: its progress, its moves, and the conflicts that remain. --%>
@import hotline.api.view.PlanViews.PlanState
@import hotline.api.view.LineAction
@import hotline.api.request.PlanRequest
@import hotline.console.present.FlightText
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
        <p role="status" class="${plan.state() == PlanState.FAILED ? "lead warn" : "lead"}">
          @for(var offer : rows.offer().stream().toList())<span id="plan-offer" data-conflicts="${plan.conflicts()}"><span>${page.localise(offer)}</span><span hidden></span></span>@endfor
          ${page.localise(rows.headline())}
        </p>
        @if(plan.late() != null && rows.offer().isPresent())<p>${page.localise(plan.late().describe())}</p>@endif
        @if(plan.state() == PlanState.READY && rows.ownConflictCount() > 0)
          <p><a href="/flights">${page.text("plan.own-conflicts", rows.ownConflictCount())}</a></p>
        @endif
        @if(!plan.held().isEmpty())
          <p>${page.text("plan.held", plan.held().stream().flatMap(each -> page.findNotice(each).stream()).map(each -> FlightText.link(page, each.entity(), each.reference())).toList())}</p>
        @endif
        @for(var caution : rows.cautions())<p class="caution">${hotline.console.page.AlarmShapes.renderShape("p2")} ${page.localise(caution)}</p>@endfor
      @endif
      @if(plan != null && plan.state().inProgress())
        <progress value="${plan.done()}" max="${Math.max(1, plan.total())}" aria-labelledby="pt"></progress>
      @elseif(!page.isReadOnly())
        <div class="row">
          @template.plan.resolve(page, css = plan == null ? "btn go big" : "btn")
          @if(plan != null && !plan.held().isEmpty())
            !{var again = page.form(PlanRequest.Resolve.class).withId("held");}
            @template.part.form(again, css = "row", explain = false, body = @`
              @template.part.button(again, "moveHeld", "yes", page.text("plan.move-held"), css = "btn")
            `)
          @endif
        </div>
      @endif
    `)
    @if(plan != null)
      @if(!plan.moves().isEmpty())@template.plan.moves(page, plan, rows)@endif
      @if(!plan.remaining().isEmpty())@template.plan.remaining(page, plan, rows)@endif
    @endif
  </div>
</main>
