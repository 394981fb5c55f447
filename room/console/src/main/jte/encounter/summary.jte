<%-- The totals of the selected encounters, and where they cluster. --%>
@import hotline.console.encounter.SoundChart
@import hotline.console.encounter.EncounterPage
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param EncounterPage view
!{var totals = view.log().totals();}
!{var clusters = view.log().clusters();}
<ul class="figures">
  @template.part.figure("enl", page.text("encounters.rate"), totals.formatAlarmRate(),
    page.text("encounters.rate.note", totals.alarms(), totals.formatWatchedHours(), totals.busiestHourAlarms()))
  @template.part.figure("enl", page.text("encounters.nuisance"), Format.isolateValue(totals.formatNuisanceShare()),
    page.text("encounters.nuisance.note", totals.nuisances(), totals.alerts()))
  @template.part.figure("enl", page.text("encounters.warning"), view.seconds(totals.warning().medianS()),
    page.text("encounters.warning.note", view.seconds(totals.warning().leastS()), totals.warning().count()))
  @template.part.figure("enl", page.text("encounters.response"), view.seconds(totals.acknowledgement().medianS()),
    page.text("encounters.response.note", view.seconds(totals.acknowledgement().mostS()), totals.unacknowledged()))
  @if(totals.missed() > 0)
    @template.part.figure("enl", page.text("encounters.missed"), totals.missed(), page.text("encounters.missed.note"))
  @endif
</ul>
@if(view.log().periods().stream().anyMatch(SoundChart::hasRate))@template.encounter.chart(page, view)@endif
@if(!clusters.isEmpty())
  <div class="page two">
    @template.part.pane("enm", page.text("encounters.map"), view.map(clusters), flush = true)
    @template.part.table("enc", page.text("encounters.places"), page.textColumns("encounters.places.columns"), rows = @`
      @for(var cluster : clusters.stream().limit(EncounterPage.NAMED_CLUSTERS).toList())
        <tr>
          <th scope="row"><a href="${view.url(EncounterPage.PATH, java.util.Map.of("cell", cluster.cell()))}">${view.describe(cluster.place())}</a></th>
          <td>${page.localise(cluster.count())}</td>
        </tr>
      @endfor
    `)
  </div>
@endif
