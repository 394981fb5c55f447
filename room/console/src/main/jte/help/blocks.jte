<%-- The blocks of a page of the manual, without its title. --%>
@import hotline.console.help.Markdown.BlockKind
@param hotline.console.help.HelpPage help
@param hotline.console.page.Assets assets
@for(var block : help.blocks())
  @if(block.kind() == BlockKind.HEADING)
    <h2 id="${help.anchorOf(block)}">@template.help.passage(block.first())</h2>
  @elseif(block.kind() == BlockKind.PARAGRAPH)
    <p>@template.help.passage(block.first())</p>
  @elseif(block.kind() == BlockKind.PICTURE)
    <figure>
      <img src="${assets.versionedPath(hotline.console.help.HelpPage.assetOf(block))}" alt="" loading="lazy">
      <figcaption>${block.first().plainText()}.</figcaption>
    </figure>
  @elseif(block.kind() == BlockKind.STEPS)
    <ol>@for(var row : block.rows())<li>@template.help.passage(row.getFirst())</li>@endfor</ol>
  @elseif(block.kind() == BlockKind.BULLETS)
    <ul>@for(var row : block.rows())<li>@template.help.passage(row.getFirst())</li>@endfor</ul>
  @elseif(block.kind() == BlockKind.TABLE)
    <table data-columns="${block.rows().getFirst().size()}">
      <thead><tr>@for(var cell : block.rows().getFirst())<th scope="col">@template.help.passage(cell)</th>@endfor</tr></thead>
      <tbody>
        @for(var row : block.rows().subList(1, block.rows().size()))
          <tr>@for(var cell : row)<td>@template.help.passage(cell)</td>@endfor</tr>
        @endfor
      </tbody>
    </table>
  @endif
@endfor
