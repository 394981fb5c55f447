<%-- What each party states, side by side; what follows from it; offers; the forms. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.status.StatusPage
@import hotline.console.page.LineWarnings
@import hotline.api.request.StatusRequest
@import hotline.api.view.OfferState
@import hotline.api.view.PartyState
@param hotline.console.page.PageContext page
!{var words = page.view().partyStatus().statusDeclarations();}
!{var offers = page.view().restorationOffers().offers();}
!{var outside = page.view().noticeExclusions().excludedNotices();}
!{var suspensions = words.stream().filter(each -> each.counts() && each.state() == PartyState.SUSPENDED).toList();}
!{boolean whole = page.line().parties().stream().anyMatch(each -> each.state() == PartyState.SUSPENDED);}
!{boolean suspending = !page.isReplay()
    && page.line().parties().stream().anyMatch(each -> LineWarnings.isSuspending(page, each.party()));}
!{boolean conditional = page.line().parties().stream().anyMatch(each -> each.condition() != null);}
!{var state = ConditionFields.addTo(page.form(StatusRequest.State.class)).withId("status");}
<main class="page two status" id="main">
  @if(StatusPage.isAskingForConfirmation(page))
    @template.status.confirm(page, state)
  @else
    <div class="page two wide" id="standing" data-live>
      @for(var party : page.line().parties())
        @template.status.party(page, party, words)
      @endfor
      <div class="wide stack gap1">
        @if(!page.isReplay())@template.status.unrecordedList(page)@endif
        @for(var found : page.view().partyStatus().contradictions())
          !{var heading = AlarmShapes.renderLabelledShape("p2", page.text("status.contradiction", Format.party(found.party())));}
          @template.part.pane("x-" + found.later().statementId() + found.earlier().statementId(), heading, body = @`
            <p>${found.to() == null
                ? page.text("status.contradiction.from", found.from())
                : page.text("status.contradiction.between", found.from(), found.to())}</p>
            <div class="page two">
              @template.status.word(page, found.earlier())
              @template.status.word(page, found.later())
            </div>
          `)
        @endfor
        @template.part.pane("mn", page.text("status.meaning"), body = @`
          @if(whole)
            <p>${page.text("status.meaning.whole")}</p>
          @else
            @for(var word : suspensions)
              <p>
                ${page.text("status.meaning.part", Format.party(word.party()), ConditionFields.describeScope(word.scope()))}
              </p>
            @else
              @if(page.hasUrgentProfile() && !suspending)
                @template.profile.note(page)
              @else
                <p>${page.text(suspending ? "status.meaning.unrecorded" : "status.meaning.none")}</p>
              @endif
            @endfor
            @if(conditional)<p>${page.text("status.meaning.condition")}</p>@endif
          @endif
          @if(whole || !suspensions.isEmpty())@template.status.effects(page, whole)@endif
        `)
        !{var affected = AlarmShapes.renderLabelledShape("p2", page.text("status.outside", outside.outside().size() + outside.more()));}
        @template.status.flights(page, "ou", affected, page.text("status.outside.limit"), outside.outside())
      </div>
    </div>
    @for(var offer : offers)
      @if(offer.state() == OfferState.OPEN)<div class="wide">@template.status.offer(page, offer, offers)</div>@endif
    @endfor
    @if(!page.isReadOnly() && !page.hasUrgentProfile())
      @template.part.pane("fs", page.text("status.form"), aside = page.text("status.form.limit"), body = @`
        @template.part.form(state, body = @`
          @template.part.hidden(state, "after", StatusPage.newestOwnStatusId(words))
          @template.part.area(state, "words", page.text("status.form.words"), max = 1000)
          @template.part.field(state, "effective", page.text("status.form.effective"), max = 40)
          @template.status.fields(page, state, unfolded = false)
          <div class="row">
            @template.part.button(state, "state", "SUSPENDED", page.text("status.suspend"))
            @template.part.button(state, "state", "IN_FORCE", page.text("status.restore"))
          </div>
        `)
      `)
      @template.part.pane("fo", page.text("offer.make"), aside = page.text("offer.limit"), body = @`
        @template.status.offering(page, "", page.text("offer.make"))
      `)
    @endif
    <div class="wide stack gap1">
      @template.status.flights(page, "oa", page.text("status.again"), page.localise(outside.since()), outside.again())
      @template.status.history(page, offers = offers.stream()
        .filter(each -> each.state() != OfferState.OPEN).limit(12).toList())
    </div>
  @endif
</main>
