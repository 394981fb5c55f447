@import hotline.console.incident.CaseOptions
@import hotline.api.request.BreachRequest
@import hotline.api.view.casefile.BreachState
@param hotline.console.page.PageContext page
!{var breaches = page.view().breachClaims().breaches();}
!{var unanswered = breaches.stream().filter(each -> each.state() != BreachState.WITHDRAWN && each.answers().isEmpty()).toList();}
!{long againstUs = unanswered.stream().filter(each -> each.accused().equals(page.line().party())).count();}
<main class="page" id="main">
  <div class="page casework" id="breach-list" data-live>
    @if(!breaches.isEmpty() && !page.isObserver())
      <ul class="figures">
        @template.part.figure("bl", page.text("breaches.figure.ours"), Long.toString(againstUs), needsAttention = againstUs > 0)
        @template.part.figure("bl", page.text("breaches.figure.theirs"), Long.toString(unanswered.size() - againstUs))
      </ul>
    @endif
    @template.part.table("bl", page.text("breaches.heading"), page.textColumns("breaches.columns"), rows = @`
      @for(var breach : breaches.stream().limit(200).toList())@template.incident.breach(page, breach)@endfor
    `, none = page.text("breaches.none"), aside = page.text("breaches.count", breaches.size()))
  </div>
  !{var form = page.form(BreachRequest.Claim.class);}
  !{var presets = hotline.console.incident.BreachPresets.of(page);}
  !{var none = page.text("page.none");}
  @template.part.fold(form, page.text("breaches.claim"), open = !presets.isEmpty(), body = @`
    @template.part.select(form, "party", page.text("breaches.party"), CaseOptions.otherPartyOptions(page),
      none = page.text("page.choose"))
    <fieldset class="fields">
      <legend>${page.text("breaches.one-of")}</legend>
      @template.part.select(form, "clause", page.text("breaches.clause"), CaseOptions.clauseOptions(page), none)
      @template.part.field(form, "notice", page.text("breaches.notice"), max = 40)
      @template.part.field(form, "track", page.text("breaches.track"), max = 80, preset = presets.getOrDefault("track", ""))
    </fieldset>
    @template.incident.eventFields(page, form, presets)
    @template.part.select(form, "zone", page.text("breaches.zone"), CaseOptions.zoneOptions(page), none)
    @template.part.area(form, "words", page.text("breaches.words"), preset = presets.getOrDefault("words", ""))
    <button class="btn big">${page.text("file.send")}</button>
  `)
  <div class="page casework" id="breach-statistics" data-live>
    @template.incident.statistics(page, page.view().lineStatistics().statistics())
  </div>
</main>
