<%-- The connectors to this party's other systems, each with its state and a test button. --%>
@import hotline.api.query.ConnectorApi.ConnectorState
@import hotline.api.request.ConnectorRequest
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
!{var connectors = page.api().connectors().connectorStatuses();}
<main class="page" id="main">
  <div class="stack gap1" id="connectors" data-live>
    @for(var connector : connectors)
      !{var state = page.word("connector.state", connector.state());}
      @template.part.pane("c-" + connector.name(), Format.isolateValue(connector.name()),
        aside = Format.isolateWrappableValue(connector.kind() + " · " + connector.destination()),
        body = @`
        <p><b>${connector.state() == ConnectorState.FAILING ? AlarmShapes.renderLabelledShape("p2", state) : state}</b></p>
        @if(connector.problem() != null)<p>${page.localise(connector.problem())}</p>@endif
        @if(connector.activity() != null)<p>${page.localise(connector.activity())}</p>@endif
        @template.part.form(page.form(ConnectorRequest.Test.class, connector.name()), css = "row", body = @`
          <button class="btn">${page.text("connectors.test")}</button>
          <span class="soft">
            ${page.text("connectors.counts", connector.sent(), connector.failed(), connector.dropped())}
            @if(connector.lastSent() != null) · ${page.text("connectors.last-sent", page.time(connector.lastSent()))}@endif
          </span>
        `)
      `)
    @else
      <p>${page.text("connectors.none")}</p>
    @endfor
  </div>
  <p class="soft">${page.text("connectors.about")}</p>
</main>
