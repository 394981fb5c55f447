<%-- Who has signed, and this party's decision. A party that joins signs before it can say anything else. --%>
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import hotline.console.terms.AgreementText
@import hotline.api.input.Distances
@import hotline.api.request.TermsRequest
@import hotline.api.view.TermsState
@import hotline.api.view.TermsViews
@param hotline.console.page.PageContext page
@param TermsViews.Terms terms
!{var us = page.line().party();}
!{var parties = page.line().parties().stream().map(party -> party.party()).toList();}
@template.part.pane("s-" + terms.hash(), page.text("terms.signatures", terms.number()), body = @`
  @for(String party : terms.signers().isEmpty() ? parties : terms.signers())
    <p>
      ${page.partyBadge(party, true)}
      <b>${terms.signedBy().contains(party) ? page.text("terms.signed") : page.text("terms.not-signed")}</b>
    </p>
  @endfor
  @if(terms.state() == TermsState.PROPOSED && page.hasUrgentProfile())
    <p>${page.text("profile.terms-file", page.line().urgentProfile().displayName())}</p>
  @endif
  <dl class="facts">
    <%-- The fingerprint is in sight only while it has to be compared before signing. --%>
    @if(terms.state() == TermsState.PROPOSED)
      <dt>${page.text("terms.hash")}</dt><dd class="code">${Format.isolateWrappableValue(terms.hash())}</dd>
    @endif
    @if(terms.effective() != null)
      <dt>${page.text("terms.effective")}</dt><dd>${Format.weekdayTime(terms.effective(), page.now())}</dd>
    @endif
    @if(terms.lapses() != null)
      <dt>${page.text("terms.lapses")}</dt><dd>${Format.weekdayTime(terms.lapses(), page.now())}</dd>
    @endif
    <dt>${page.text("terms.minima")}</dt>
    <dd>
      ${page.text("terms.minima.value", Distances.formatSeparation(terms.minimumHorizontalMm()), terms.minimumVerticalFeet())}
      @for(var high : new AgreementText(terms).minimaWithoutRvsm().stream().toList())<p>${page.localise(high)}</p>@endfor
    </dd>
    <dt>${page.text("terms.zones")}</dt>
    <dd>@for(var zone : terms.places())<p>${zone.title()} (${zone.zone()})</p>@else${page.text("page.none")}@endfor</dd>
    <dt>${page.text("terms.categories")}</dt><dd>${page.localise(terms.categories())}</dd>
  </dl>
  @for(String title : new AgreementText(terms).zonesWithSmallerMinimaAtAllHeights())
    <p class="v warn">${AlarmShapes.renderShape("p2")} <b>${page.text("terms.zone.all-heights", title)}</b></p>
  @endfor
  @if(terms.state() != TermsState.PROPOSED)
    @template.part.details(page, body = @`<p>${page.text("terms.hash")}: ${Format.isolateWrappableValue(terms.hash())}</p>`)
  @endif
  @if(terms.state() != TermsState.IN_FORCE && (!page.isObserver() || terms.signers().contains(us)))
    @if(!terms.signedBy().contains(us) && terms.state() != TermsState.LAPSED)
      @template.part.form(page.form(TermsRequest.Decide.class, terms.hash(), "sign"), body = @`
        <p>${page.text("terms.sign.note")}</p>
        <label class="v warn" data-if-replaced hidden><input type="checkbox" name="read" required disabled> ${page.text("terms.sign.replaced")}</label>
        <button class="btn big">${page.text("terms.sign", terms.number())}</button>
      `)
      !{var refuse = page.form(TermsRequest.Decide.class, terms.hash(), "refuse");}
      @template.part.fold(refuse, page.text("terms.refuse", terms.number()), body = @`
        @template.part.field(refuse, "scope", page.text("motion.scope"), required = true)
        @template.part.area(refuse, "reason", page.text("file.reason"), max = 500)
        <p class="note">${page.text("motion.veto.note")}</p>
        <button class="btn big">${page.text("terms.refuse", terms.number())}</button>
      `)
    @endif
    @if(us.equals(terms.proposedBy()))
      !{var withdraw = page.form(TermsRequest.Decide.class, terms.hash(), "withdraw");}
      @template.part.fold(withdraw, page.text("file.retract"), body = @`
        @template.part.field(withdraw, "reason", page.text("file.reason"))
        <button class="btn big">${page.text("terms.withdraw", terms.number())}</button>
      `)
    @endif
  @endif
`, aside = page.word("terms.state", terms.state()))
