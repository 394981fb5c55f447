<%-- The actions that apply to this party's status. A live update leaves an open form alone. --%>
@import hotline.api.request.StatusRequest
@import hotline.api.view.LineAction
@import hotline.api.view.PartyState
@import hotline.console.status.StatusPage
@import hotline.console.page.ConditionFields
@param hotline.console.page.PageContext page
@param hotline.api.view.Views.PartyStatus party
@param java.util.List<hotline.api.view.TermsViews.ChannelWord> words
!{var permissions = page.permissions();}
!{var form = ConditionFields.addTo(page.form(StatusRequest.State.class));}
!{String newest = StatusPage.newestOwnStatusId(words);}
!{boolean restricted = words.stream().anyMatch(each -> each.own() && StatusPage.restricts(each));}
<div class="status-actions" id="fs">
  @if(permissions.allows(LineAction.OPEN) && (restricted || (party.state() == PartyState.UNKNOWN && !page.hasUrgentProfile())))
    <div data-key="${newest}">
      @template.part.form(form.withId("open"), css = "commits", body = @`
        @template.part.hidden(form.withId("open"), "after", newest)
        @template.part.button(form, "state", "IN_FORCE", label = page.text(party.state() == PartyState.IN_FORCE ? "status.restore.fully" : "status.restore"))
      `)
    </div>
  @endif
  @if(permissions.allows(LineAction.OFFER) && (words.stream().anyMatch(StatusPage::restricts) || form.withId("offer").isRedisplayed()))
    <details id="fo" data-kept open="${form.withId("offer").isRedisplayed()}">
      <summary class="btn big">${page.text("offer.make")} …</summary>
      @template.status.offering(page, "", page.text("offer.send"))
    </details>
  @endif
  @if(permissions.allows(LineAction.RESTRICT))
    @if(party.state() != PartyState.SUSPENDED)
      !{var suspend = form.withId("status");}
      <details id="suspend" data-kept open="${suspend.isRedisplayed()}">
        <summary class="btn big">${page.text("status.suspend")} …</summary>
        @template.part.form(suspend, body = @`
          @template.part.hidden(suspend, "after", newest)
          <h3>${page.text("status.if-suspended")}</h3>
          @template.status.effects(page, page.api().permissions().ifSuspended())
          <p>${page.text("status.outside.limit")}</p>
          @template.part.area(suspend, "words", page.text("status.form.words"), max = 1000)
          @template.part.button(suspend, "state", "SUSPENDED", page.text("status.confirm.yes"))
        `)
      </details>
    @endif
    !{var other = form.withId("other-status");}
    <details id="other-status" data-kept open="${other.isRedisplayed()}">
      <summary>${page.text("status.other")}</summary>
      @template.part.form(other, body = @`
        <%-- A disabled first button prevents Enter from sending a suspension whose scope has not been chosen yet. --%>
        <button disabled hidden></button>
        @template.part.hidden(other, "after", newest)
        @template.part.choice(other, "state", page.text("status.form"),
            hotline.console.page.Option.of(java.util.List.of(PartyState.IN_FORCE, PartyState.SUSPENDED), each -> page.word("status.state", each)))
        @template.part.area(other, "words", page.text("status.form.words"), max = 1000)
        @template.part.field(other, "effective", page.text("status.form.effective"), max = 40)
        @template.status.fields(page, other)
        <button class="btn big">${page.text("status.form")}</button>
      `)
    </details>
  @endif
</div>
