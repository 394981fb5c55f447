<%-- The shape of a kind of conflict, centred on the origin of an SVG element. --%>
@param hotline.console.notice.FlightObstacles.Kind kind
<use class="${kind.style()}" href="#${kind.shape()}" x="-7" y="-7" width="14" height="14"/>
