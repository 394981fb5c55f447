<%-- The header of a small map, with its buttons. A switch stays pressed while it is on. --%>
@param hotline.console.page.PageContext page
@param java.util.List<String> switches
<header>
  <h2 id="hm">${page.text("map.title")}</h2>
  <div class="map-tools row" id="map-tools" role="group" aria-label="${page.text("map.tools")}" hidden data-needs-map>
    <button class="btn" type="button" data-tool="in" aria-label="${page.text("map.tool.in")}">+</button>
    <button class="btn" type="button" data-tool="out" aria-label="${page.text("map.tool.out")}">−</button>
    <button class="btn" type="button" data-tool="all">${page.text("map.tool.all")}</button>
    @for(String tool : switches)
      <button class="btn" type="button" data-tool="${tool}" aria-pressed="false">${page.word("map.tool", tool)}</button>
    @endfor
    <button class="btn" type="button" data-tool="clear">${page.text("map.tool.clear")}</button>
  </div>
</header>
