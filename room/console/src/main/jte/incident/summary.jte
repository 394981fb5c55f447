<%-- This party's next step in an incident, what each party recorded, what is agreed, and what is disputed. --%>
@import hotline.api.request.FileRequest
@import hotline.api.request.IncidentRequest
@import hotline.api.view.casefile.AssessmentWord
@import hotline.api.view.casefile.DisclosureCheck
@import hotline.console.incident.IncidentTimeline
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.incident.IncidentSummary summary
@param gg.jte.Content readings
!{var incident = summary.incident();}
<div class="stack gap1" id="incident-summary">
  @template.part.pane("ig", page.text(page.isReadOnly() ? "motion.state.open" : "incident.next"), body = @`
    <div class="stack tight strong noprint">
      @if(!page.isReadOnly())
        @for(var step : summary.nextSteps())
          <p>@if(step.anchor().isEmpty())${page.text(step.textKey())}@else<a href="#${step.anchor()}">${page.text(step.textKey())}</a>@endif</p>
        @endfor
      @elseif(summary.pending().isEmpty())
        <p class="soft">${page.text("page.empty")}</p>
      @endif
    </div>
    @if(summary.needsAccount())@template.incident.account(page, incident.reference(), true)@endif
    @for(var motion : summary.pending())@template.incident.motion(page, motion, closed = incident.closings().closed())@endfor
    @if(!incident.closings().closed())
      @template.incident.wording(page, page.form(FileRequest.Fact.class, incident.reference()), page.text("motion.fact"))
      @template.incident.wording(page, page.form(IncidentRequest.Finding.class, incident.reference()), page.text("motion.finding"))
    @endif
  `)
  ${readings}
  @template.part.pane("if", page.text("incident.summary.agreed"), body = @`
    @for(var motion : summary.agreed())
      @template.incident.motion(page, motion)
    @else
      <p class="soft">${page.text("incident.summary.agreed.none")}</p>
    @endfor
  `)
  @template.part.pane("id", page.text("incident.summary.disputed"), body = @`
    @if(!summary.hasDispute())<p class="soft">${page.text("incident.summary.disputed.none")}</p>@endif
    @for(var motion : summary.disputed())@template.incident.motion(page, motion, closed = incident.closings().closed())@endfor
    @for(var exhibit : summary.disputedExhibits())
      <article class="motion stack tight p2">
        <p class="excerpt">
          <a href="#e-${exhibit.by().id()}">${Format.isolateValue(IncidentTimeline.exhibitLabel(incident.exhibits(), exhibit))}</a>
          ${page.partyBadge(exhibit.by().party(), true)} ${Format.userText(exhibit.what())}
        </p>
        @if(exhibit.holds() == DisclosureCheck.FALSE)<p class="v warn">${page.text("exhibit.false")}</p>@endif
        @for(var view : exhibit.views())
          @if(view.word() == AssessmentWord.DISPUTES)
            <p>${page.partyBadge(view.party(), true)} <b>${page.word("exhibit.view", view.word())}:</b> ${Format.userText(view.reason())}</p>
          @endif
        @endfor
      </article>
    @endfor
  `)
</div>
