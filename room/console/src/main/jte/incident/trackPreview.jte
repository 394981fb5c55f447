<%-- The track in a file that is about to be sealed. track-preview.js puts it into the evidence form. --%>
@import hotline.console.incident.TrackChoice
@import hotline.console.incident.TrackPreview
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param TrackPreview preview
!{var track = preview.track();}
<div class="stack tight track-preview">
  @if(track != null)
    <div class="pane incident-picture">@template.incident.trackMap(page, TrackPreview.mapOf(page, track))</div>
    !{var start = track.points().getFirst();}
    <p>
      <b>${Format.isolateValue(track.name())}</b> · ${page.text("track-file.positions", preview.positions())}
      · @template.incident.when(page, start.at(), track.points().getLast().at())
      · ${page.localise(page.describePosition(start.latLng().getFirst(), start.latLng().getLast()))}
      @if(track.hasHeights()) · ${Format.isolateValue(TrackChoice.levelsOf(track))}@endif
    </p>
    @if(!track.hasHeights())<p class="note">${page.text("track-file.no-heights")}</p>@endif
  @endif
  @for(var fault : preview.faults())<p class="v warn">${page.localise(fault)}</p>@endfor
  @if(!preview.faults().isEmpty())<p class="note">${page.text("track-file.seal-anyway")}</p>@endif
</div>
