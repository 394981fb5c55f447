<%-- What each party states of the line, for the officer who takes over. --%>
@import hotline.api.view.PartyState
@import hotline.console.page.LineWarnings
@param hotline.console.page.PageContext page
!{var words = hotline.api.query.IfRecordOpen.queryOrEmptyList(() -> page.api().partyStatus().statusDeclarations());}
@for(var party : page.line().parties())
  <div class="motion stack tight">
    <p>
      ${page.partyBadge(party.party(), true)}
      <b>${page.hasUrgentProfile() && party.state() != PartyState.SUSPENDED ? page.text("profile.state") : page.word("frame.state", party.state())}</b>
      @if(party.condition() != null)${page.text("frame.condition")}@endif
      @if(party.effective() != null && party.effective().isAfter(page.now()))${page.text("frame.from", party.effective())}@endif
      @if(LineWarnings.isSuspending(page, party.party()))· <b class="v warn">${page.text("frame.unrecorded-suspension")}</b>@endif
      @if(LineWarnings.unreachableSince(page, party.party()).isPresent())· <b class="v warn">${page.text("frame.gone")}</b>@endif
    </p>
    @if(party.condition() != null)@template.status.condition(page, party.condition())@endif
    @for(var word : words)
      @if(word.party().equals(party.party()) && !word.statementId().equals(party.statementId()))@template.status.word(page, word)@endif
    @endfor
  </div>
@endfor
