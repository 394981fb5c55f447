<%-- The steps that put a new line into service. Only the next one can be taken here. --%>
@import hotline.console.start.FirstSteps
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
!{var steps = new FirstSteps(page);}
!{var next = steps.next().orElse(null);}
<main class="first-steps" id="main">
  <link rel="stylesheet" href="${assets.versionedPath("help.css")}">
  <div class="stack" id="steps" data-live>
    @if(page.isObserver())
      <p>${page.text("desk.none.observer")}</p>
    @else
      <ol class="stack">
        @for(var step : steps.all())
          <li class="pane" id="step-${steps.numberOf(step)}" aria-current="${step == next ? "step" : null}" data-done="${steps.isDone(step)}">
            <header>
              <span class="number">${steps.numberOf(step)}</span>
              <h2>${page.word("start.step", step)}</h2>
              @if(steps.isDone(step))<span class="tag">${page.text("start.done")}</span>@endif
            </header>
            @if(step == next)
              <div class="body stack">
                @if(step == FirstSteps.Step.TERMS)
                  @template.start.terms(page, steps)
                @elseif(step == FirstSteps.Step.WATCH)
                  @template.start.watch(page)
                @elseif(step == FirstSteps.Step.OPEN)
                  @template.start.open(page, steps)
                @else
                  @template.todo.test(page, page.text("start.test.why"))
                @endif
              </div>
            @endif
          </li>
        @endfor
      </ol>
      @if(next == null)
        <section class="pane" id="steps-complete">
          <div class="body stack">
            <h2 class="headline">${page.text(page.hasUrgentProfile() ? "profile.steps-complete" : "start.complete")}</h2>
            <p>${page.text("start.complete.next", @`<code>hotline check --service</code>`)}</p>
            <p><a class="btn" href="/help">${page.text("help.guide")}</a></p>
          </div>
        </section>
      @endif
    @endif
  </div>
</main>
