<%-- What each party states, side by side; what follows from it, and the offers. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.page.LineWarnings
@import hotline.api.view.OfferState
@import hotline.api.view.PartyState
@import hotline.api.view.LineAction
@import hotline.api.view.Permissions
@param hotline.console.page.PageContext page
!{var words = page.view().partyStatus().statusDeclarations();}
!{var offers = page.view().restorationOffers().offers();}
!{var outside = page.view().noticeExclusions().excludedNotices();}
!{boolean suspending = !page.isReplay()
    && page.line().parties().stream().anyMatch(each -> LineWarnings.isSuspending(page, each.party()));}
!{boolean conditional = page.line().parties().stream().anyMatch(each -> each.condition() != null);}
<main class="page two status" id="main">
  <div class="page ${page.line().parties().size() > 2 ? "three" : "two"} wide" id="standing" data-live>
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
      @if(!page.isReadOnly())
        @template.part.pane("mn", page.text("status.meaning"), body = @`
          @if(suspending)<p><b>${page.text("status.meaning.unrecorded")}</b></p>@endif
          @template.status.effects(page, page.permissions())
          @if(page.permissions().grantOf(LineAction.DECLARE) == Permissions.Grant.YES)
            @for(var word : words.stream().filter(each -> each.counts() && each.state() == PartyState.SUSPENDED).toList())
              <p><b>${page.text("status.meaning.one", Format.party(word.party()), ConditionFields.describeScope(word.scope()))}</b></p>
            @endfor
          @endif
          @if(conditional)<p>${page.text("status.meaning.condition")}</p>@endif
          @template.profile.note(page)
        `)
      @endif
      @if(!outside.outside().isEmpty())
        <details id="affected" open="${page.request().queryParameter("show").equals("flights")}">
          <summary>${AlarmShapes.renderLabelledShape("p2", page.text("status.outside", outside.outside().size() + outside.more()))}</summary>
          @template.status.flights(page, "ou", page.text("status.outside.heading"), page.text("status.outside.limit"), outside.outside())
        </details>
      @endif
    </div>
  </div>
  <div class="contents casework" id="offers" data-live>
    @for(var offer : offers)
      @if(offer.state() == OfferState.OPEN)<div class="wide" data-key="${offer.id()}">@template.status.offer(page, offer, offers)</div>@endif
    @endfor
    !{var earlier = offers.stream().filter(each -> each.state() != OfferState.OPEN).limit(12).toList();}
    !{var last = page.view().partyStatus().entriesDuringLastSuspension().orElse(null);}
    @if(last != null || !earlier.isEmpty() || !outside.again().isEmpty())
      <details class="wide" id="earlier" open="${!offers.isEmpty() && offers.getFirst().state() == OfferState.REFUSED}">
        <summary>${page.text("status.earlier")}</summary>
        <div class="stack gap1">
          @template.status.flights(page, "oa", page.text("status.again"), page.localise(outside.since()), outside.again())
          @template.status.history(page, earlier, last)
        </div>
      </details>
    @endif
  </div>
</main>
