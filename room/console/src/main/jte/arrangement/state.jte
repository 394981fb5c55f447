<%-- What has become of a conflict's arrangement and of its latest proposal, with the buttons that answer or end them. --%>
@import hotline.api.request.ArrangementRequest
@import hotline.api.request.Right
@import hotline.api.view.ArrangementViews.ArrangementState
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
!{var agreed = conflict.arrangement();}
!{var proposal = conflict.proposal();}
!{String other = Format.party(conflict.otherParty());}
!{boolean acts = page.offers(Right.SPEAK);}
@if(agreed != null)
  <p class="whole" data-key="${agreed.id() + agreed.state()}">
    @if(conflict.breachesArrangement())
      <b>${page.text("arrangement.breached", agreed.instruction())}</b>
    @elseif(conflict.arranged())
      <b>${page.text("arrangement.not-clear")}</b> ${page.text("arrangement.alerts")}
    @elseif(agreed.endedBy() != null)
      <b>${page.text("arrangement.ended-by", Format.party(agreed.endedBy()))}</b> ${page.text("arrangement.tell-end")}
    @elseif(agreed.state() == ArrangementState.UNCHECKED)
      <b>${page.text("arrangement.unchecked", agreed.why())}</b>
    @else
      <b>${page.text("arrangement.ended", agreed.why())}</b> ${page.text("arrangement.tell-end")}
    @endif
    @if(agreed.state() != ArrangementState.ENDED)<br>@template.arrangement.terms(page, agreed)@endif
  </p>
  @if(acts && agreed.state() != ArrangementState.ENDED)
    <div data-key="${"end:" + agreed.id()}">
      @template.part.form(page.form(ArrangementRequest.Decide.class, agreed.id(), "end"), css = "commits", body = @`
        <button class="btn">${page.text("arrangement.end")}</button>
      `)
    </div>
  @endif
@endif
@if(proposal != null)
  !{boolean ours = !proposal.proposedBy().equals(conflict.otherParty());}
  <p class="whole" data-key="${proposal.id() + proposal.state()}">
    @if(proposal.state() == ArrangementState.PROPOSED)
      <b>${page.text(ours ? "arrangement.waiting" : "arrangement.proposes", other, proposal.lapses())}</b><br>
      @template.arrangement.terms(page, proposal)
    @elseif(proposal.state() == ArrangementState.DECLINED)
      <b>${page.text(ours ? "arrangement.declined" : "arrangement.declined.here", other, proposal.why())}</b>
    @elseif(proposal.state() == ArrangementState.UNFIT)
      <b>${page.text("arrangement.unfit", proposal.why())}</b>
    @else
      ${page.text("arrangement.lapsed")}
    @endif
  </p>
  @if(proposal.caution() != null)<p class="whole"><b>${page.localise(proposal.caution())}</b></p>@endif
  @if(acts && conflict.awaitsOurAgreement())
    <%-- The key replaces the buttons with the proposal, so that a press cannot agree to another one. --%>
    <div class="whole row" data-key="${"answer:" + proposal.id()}">
      @for(String step : java.util.List.of("agree", "decline"))
        @template.part.form(page.form(ArrangementRequest.Decide.class, proposal.id(), step), css = "commits", explain = step.equals("agree"), body = @`
          <button class="btn big">${page.word("arrangement.answer", step)}</button>
        `)
      @endfor
    </div>
  @endif
@endif
