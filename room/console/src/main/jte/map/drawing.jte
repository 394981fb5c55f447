<%-- Never drawn smaller than its viewBox, so that its labels stay readable. --%>
@import hotline.console.map.MapDrawing
@import hotline.console.page.Html
@import java.util.List
@param String size
@param String box
@param gg.jte.Content name
@param Boolean patterns
@param List<MapDrawing.Shape> shapes
@param List<MapDrawing.Label> labels
<div class="map drawn ${size}" dir="ltr" tabindex="0" role="img" aria-label="${name}">
  <svg viewBox="${box}" aria-hidden="true">
    @if(patterns)
      <defs>
        <pattern id="mn" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <path class="nv hatch" d="M0 0v9"/>
        </pattern>
        <pattern id="ms" width="9" height="9" patternUnits="userSpaceOnUse">
          <circle class="dot" cx="4.5" cy="4.5" r="1.5"/>
        </pattern>
      </defs>
    @endif
    @for(var shape : shapes)<path class="${shape.css()}" d="${shape.path()}"/>@endfor
    @for(var label : labels)
      <text class="${label.css()}" x="${label.x()}" y="${label.y()}">${Html.text(label.text())}</text>
    @endfor
  </svg>
</div>
