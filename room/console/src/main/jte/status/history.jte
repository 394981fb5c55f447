<%-- The offers that are over, and what was said during the last suspension. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.api.view.Views
@import java.util.List
@param hotline.console.page.PageContext page
@param List<Views.Offer> offers
@param hotline.api.view.TermsViews.Reconciliation last
@if(!offers.isEmpty())
  @template.part.pane("po", page.text("offer.earlier"), body = @`
    <ul class="list">
      @for(var offer : offers)
        <li>
          ${page.partyBadge(offer.party(), false)}
          <div>
            ${Format.userText(offer.words())} · ${ConditionFields.describeScope(offer.scope())}
            @template.status.answers(page, offer)
          </div>
          <span class="soft">${page.word("offer.state", offer.state())}</span>
        </li>
      @endfor
    </ul>
  `)
@endif
@if(last != null)
  @template.part.pane("rc", page.text("status.meanwhile"), body = @`
    !{var by = Format.party(last.suspendedBy());}
    !{var scope = ConditionFields.describeScope(last.scope());}
    <p>${last.restoredAt() == null
        ? page.text("status.meanwhile.lasts", by, last.suspendedAt(), scope)
        : page.text("status.meanwhile.over", by, last.suspendedAt(), last.restoredAt(), scope)}</p>
    <ul class="list">
      @for(var entry : last.entries())
        <li>
          ${page.partyBadge(entry.party(), false)}
          <a href="/record?from=${entry.index()}">${Format.isolateValue(entry.kind())}@if(!entry.sentence().isEmpty()) · ${page.localise(entry.sentence())}@endif</a>
          ${page.time(entry.signed())}
        </li>
      @endfor
    </ul>
    @if(last.more() > 0)<p>${page.text("status.meanwhile.more", last.more())}</p>@endif
    <p><a class="btn" href="/record?from=${last.suspendedAt()}">${page.text("status.meanwhile.record")}</a></p>
  `)
@endif
