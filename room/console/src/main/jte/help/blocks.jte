<%-- The blocks of a page of the manual, without its title. --%>
@import hotline.console.help.HelpPage
@import org.commonmark.ext.gfm.tables.TableBlock
@import org.commonmark.node.*
@param HelpPage help
@param hotline.console.page.Assets assets
@for(var block : HelpPage.childrenOf(help.document()))
  @if(block instanceof Heading heading && heading.getLevel() > 1)
    <h2 id="${help.anchorOf(block)}">@template.help.passage(block)</h2>
  @elseif(block.getFirstChild() instanceof Image picture)
    <figure>
      <img src="${assets.versionedPath(HelpPage.assetOf(picture))}" alt="" loading="lazy">
      <figcaption>@template.help.passage(picture).</figcaption>
    </figure>
  @elseif(block instanceof Paragraph)
    <p>@template.help.passage(block)</p>
  @elseif(block instanceof OrderedList)
    <ol>@for(var item : HelpPage.childrenOf(block))<li>@template.help.passage(item)</li>@endfor</ol>
  @elseif(block instanceof BulletList)
    <ul>@for(var item : HelpPage.childrenOf(block))<li>@template.help.passage(item)</li>@endfor</ul>
  @elseif(block instanceof TableBlock)
    !{var headings = HelpPage.childrenOf(block.getFirstChild().getFirstChild());}
    <table data-columns="${headings.size()}">
      <thead><tr>@for(var cell : headings)<th scope="col">@template.help.passage(cell)</th>@endfor</tr></thead>
      <tbody>
        @for(var row : HelpPage.childrenOf(block.getLastChild()))
          <tr>@for(var cell : HelpPage.childrenOf(row))<td>@template.help.passage(cell)</td>@endfor</tr>
        @endfor
      </tbody>
    </table>
  @endif
@endfor
