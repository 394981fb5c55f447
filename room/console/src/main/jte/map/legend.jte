<%-- The legend of the watch page's map. It also tells the script whether there is traffic to load. --%>
@import hotline.console.map.TrackData
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
!{boolean traffic = page.isReplay() ? page.traffic().isPresent() : !page.api().traffic().feeds().isEmpty();}
!{boolean shared = page.sharedTraffic().filter(each -> each.receivesAny() || !each.tracks().isEmpty()).isPresent();}
<ul class="map-legend" id="map-legend" data-live data-tracks="${traffic || shared ? page.urlFor("/" + TrackData.TRACK_DATA_PATH) : null}">
  @if(!page.isObserver())
    @template.map.sign("solid side-" + page.partyStyleCode(page.line().party()),
        "M0-9Q1.5-8.5 1.5-6v3L9 2v1.8L1.5 1.6v4l2.1 1.8v1.4L0 7.8l-3.6 1v-1.4l2.1-1.8v-4L-9 3.8V2l7.5-5v-3Q-1.5-8.5 0-9z", page.text("map.sign.ours"))
  @endif
  @if(traffic)@template.map.sign("solid traffic", "M0-6.5L4.8 5.5L0 3L-4.8 5.5z", page.text("map.sign.traffic"))@endif
  @if(traffic && !page.isReplay() && page.api().traffic().unreliableTraffic().doubtful() > 0)
    @template.map.sign("dashed conflict", "M-7 0a7 7 0 1 0 14 0a7 7 0 1 0-14 0", page.text("map.sign.doubtful"))
  @endif
  @if(shared)@template.map.sign("solid traffic", "M0-8L5.5 0L0 8L-5.5 0z", page.text("map.sign.reported"))@endif
  @for(var party : page.otherParties().stream().filter(each -> !page.hasUrgentProfile(each.party())).toList())
    @template.map.sign("dashed side-" + page.partyStyleCode(party.party()), "M-7-6H7V6H-7z", page.text("map.sign.declared", Format.party(party.party())))
  @endfor
  @if(!page.keepOuts().isEmpty())@template.map.sign("keep-out", "M-7-6H7V6H-7zM-7 6L7-6", page.text("keep-out.name"))@endif
  @template.map.sign("conflict", "M0-7L8 7H-8z", page.text("map.sign.conflict"))
</ul>
