<%-- The state of the record, followed by its entries. --%>
@import hotline.api.view.DisclosureViews
@import hotline.console.notice.DisclosureRows
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.record.EntryRange
@import hotline.api.request.RecordRequest
@import hotline.api.view.EntryVerdict
@param hotline.console.page.PageContext page
!{var range = EntryRange.of(page);}
!{var state = page.line().record();}
<main class="page" id="main">
  <div class="page three">
    @template.part.pane("rs", page.text("record.state"), live = "state", body = @`
      <p class="lead">${page.text("record.size", state.size(), state.confirmedSize())}</p>
      <p>${page.text("record.host", Format.party(page.line().host()))} ${page.word("record.sequencer", state.sequencer())}</p>
      <p><a href="/keys">${page.text("record.keys")}</a></p>
      @template.part.details(page, body = @`
        <dl class="facts">
          @template.part.fact(page.text("record.origin"), state.origin())
          @template.part.fact(page.text("record.root"), state.root())
          @template.part.fact(page.text("record.outcomes"), state.outcomesSize())
          @template.part.fact(page.text("record.outcomes-root"), state.outcomesRoot())
        </dl>
        <p>${page.text("record.verify", @`<code>hotline record verify</code>`)}</p>
      `)
    `)
    @template.part.pane("rt", page.text("record.troubles"), live = "troubles", body = @`
      @for(var trouble : page.line().troubles())
        <div class="motion p2">
          ${AlarmShapes.renderLabelledShape("p2", page.time(trouble.since()))} ${page.localise(trouble.sentence())}
          @template.part.details(page, Format.isolateValue(trouble.code()))
          @if(RecordRequest.CloseWarning.CODES.contains(trouble.code()) && !page.isReadOnly())
            @template.part.form(page.form(RecordRequest.CloseWarning.class, trouble.code()), body = @`
              <button class="btn">${page.text("record.warning.close")}</button>
            `)
          @endif
        </div>
      @else
        <p class="soft">${page.text("page.empty")}</p>
      @endfor
    `)
    @template.part.pane("ro", page.text("record.waiting", page.line().outbox().waiting()), live = "outbox", body = @`
      @for(var waiting : page.line().outbox().statements())
        <p>${page.time(waiting.signed())} <b>${waiting.kind()}</b> ${page.localise(waiting.why())}</p>
      @else
        <p class="soft">${page.text("page.empty")}</p>
      @endfor
    `)
  </div>
  @template.part.table("re", page.text("record.entries"), page.textColumns("record.columns"), rows = @`
    @for(var entry : range.entries())
      <tr class="${entry.verdict() == EntryVerdict.VOID ? "p2" : null}" data-entry="${entry.index()}">
        <th scope="row">${entry.index()}</th>
        <td>
          @if(entry.by().officer() == null)${page.partyBadge(entry.party(), true)}@else@template.inline.person(page, entry.party(), entry.by().officer())@endif
        </td>
        <td>${EntryRange.kindName(page, entry)}</td>
        <td>${page.time(entry.signed())}</td>
        <td>${entry.confirmed() ? page.text("record.by-all") : page.text(page.hasUrgentProfile() ? "file.unconfirmed" : "record.not-yet")}</td>
        <td class="full result">
          ${page.word("record.verdict", entry.verdict())}
          @if(entry.verdict() != EntryVerdict.ACCEPTED)${page.localise(entry.sentence())}@endif
          @template.part.details(page, body = @`
            <code>${entry.code()} · ${entry.id()} · ${entry.node()} ${entry.lane()} ${entry.sequence()}</code>
          `)
        </td>
      </tr>
    @endfor
  `, none = page.text("page.empty"), aside = page.text("page.newest", range.recordSize()), live = "entries")
  <p class="row" id="entry-pages" data-live>
    @if(range.firstIndex() > 0)
      <a class="btn" href="/record?from=${range.previousPageStart()}">${page.text("record.earlier")}</a>
    @endif
    @if(range.nextPageStart() < range.recordSize())
      <a class="btn" href="/record?from=${range.nextPageStart()}">${page.text("record.later")}</a>
    @endif
  </p>
  @template.notice.disclosureGap(page)
  !{var totals = DisclosureRows.read(page, "disclosures.totals.none", () -> page.api().disclosures().disclosureTotals());}
  @template.part.table("rg", page.text("disclosures.totals", DisclosureViews.TOTAL_DAYS), page.textColumns("disclosures.totals.columns"), none = totals.none(), live = "given", rows = @`
    @for(var each : totals.rows())
      <tr>
        <th scope="row">${page.partyBadge(each.party(), true)}</th>
        <td>${page.word("disclosures.basis", each.basis())}</td>
        <td>${each.flights()}</td>
        <td>${each.volumes()}</td>
        <td>${page.time(each.last())}</td>
      </tr>
    @endfor
  `)
  !{var exchanges = DisclosureRows.read(page, "page.empty", () -> page.api().disclosures().disclosures(20));}
  @template.part.pane("rd", page.text("record.disclosures"), live = "disclosures", body = @`
    @for(var shown : exchanges.rows())
      <div>
        ${page.time(shown.at())} ${page.partyBadge(shown.peer(), true)} ${page.word("record.direction", shown.direction())}
        ${page.text("record.disclosed", shown.opened(), shown.withheld())}
        @template.part.details(page, Format.isolateWrappableValue(shown.onBehalfOf() + " · " + shown.requestDigest()))
      </div>
    @else
      <p class="soft">${exchanges.none()}</p>
    @endfor
  `)
</main>
