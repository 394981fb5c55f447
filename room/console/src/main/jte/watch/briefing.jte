<%-- The beginning of a handover: our aircraft in the air, what is in force, and the worst event of the watch. --%>
@import hotline.api.query.TodoItem
@import hotline.api.view.StripViews.StripState
@import hotline.console.encounter.EncounterPage
@import hotline.console.message.MessageText
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@import hotline.console.watch.Briefing
@import hotline.console.watch.StripRow
@param hotline.console.page.PageContext page
@param hotline.api.view.MessagingViews.Watch post
@param java.util.List<TodoItem> items
!{var aircraft = Briefing.aircraftInTheAir(page);}
<h3>${page.text("handover.aircraft")}</h3>
<ul class="rules">
  @for(var row : aircraft.stream().limit(StripRow.ROWS_MAX).toList())
    <li>
      <b>${Format.isolateValue(row.strip().name())}</b>
      @for(var concern : row.concerns())${AlarmShapes.renderLabelledShape(concern.priority(), page.word("strip.concern", concern))} @endfor
      @if(row.strip().state() == StripState.NOT_SEEN)
        ${page.localise(row.strip().words())}
      @elseif(row.track() != null)
        ${TrafficText.formatLevel(row.track())} · ${TrafficText.describePlace(page, row.track())}
      @endif
    </li>
  @else
    <li>${page.text(page.api().traffic().feeds().isEmpty() ? "handover.aircraft.unknown" : "handover.aircraft.none")}</li>
  @endfor
  @if(aircraft.size() > StripRow.ROWS_MAX)<li><a href="/traffic?show=ours#tsh">${page.text("strip.more", aircraft.size() - StripRow.ROWS_MAX)}</a></li>@endif
</ul>
<h3>${page.text("handover.in-force")}</h3>
@template.watch.itemList(page, items.stream().filter(Briefing::isInForce).limit(64).toList())
@template.watch.lineCondition(page)
@template.todo.exclusions(page)
@if(post.since() != null)
  !{var distress = Briefing.latestDistress(page, post.since()).orElse(null);}
  !{var encounters = Briefing.encountersSince(page, post.since());}
  !{var worst = encounters.flatMap(Briefing::worstOf).orElse(null);}
  <h3>${page.text("handover.worst")}</h3>
  @if(distress != null)
    <p><a href="${page.messageUrl(distress.id())}">${new MessageText(page, distress).headlineWithSubject()}</a> · ${page.text("frame.banner.sent", distress.signed())}</p>
  @endif
  @if(worst != null)
    <p>
      <b>${page.localise(worst.aircraft().stream().map(each -> Format.isolateValue(each.name())).toList())}</b>
      @if(worst.area() != null)· ${Format.userText(worst.area())}@endif
      @for(var finding : worst.findings())· ${page.word("encounters.finding", finding)} @endfor
      @if(worst.closestMm() != null)· <b>${page.text("handover.worst.closest", EncounterPage.closest(page, worst))}</b>@endif
      · ${page.text("handover.worst.began", worst.at())}
      · <a href="/encounters?own=true">${page.text("encounters.title")}</a>
    </p>
  @elseif(distress == null || encounters.isEmpty())
    <p>${page.text(encounters.isEmpty() ? "handover.worst.unknown" : "handover.worst.none")}</p>
  @endif
@endif
