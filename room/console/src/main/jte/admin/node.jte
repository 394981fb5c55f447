<%-- The state of the node. Addresses are shown, but can be changed only in the settings file. --%>
@import hotline.api.BuildInfo
@import hotline.api.admin.AdminViews
@import hotline.api.query.IfRecordOpen
@import hotline.api.alarm.CheckName
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import java.time.Duration
@import java.util.Optional
@import java.util.TreeMap
@param hotline.console.page.PageContext page
@param AdminViews.Installation installation
@param AdminViews.CheckRun run
!{var rules = IfRecordOpen.queryOrEmpty(() -> Optional.of(page.api().rulesVersion().rules())).orElse(null);}
!{var feeds = IfRecordOpen.queryOrEmpty(() -> Optional.of(page.api().traffic().feeds()));}
!{var health = page.api().health().checks();}
!{var backup = installation.lastBackup();}
<main class="page" id="main">
  <div class="stack gap1" id="admin" data-live>
    @for(var problem : installation.problems())
      <section class="pane p2"><p class="body">${page.text("admin.disk", problem)}</p></section>
    @endfor
    <div class="page two">
      @template.part.pane("ad-versions", page.text("admin.versions"), body = @`
        <dl class="facts">
          <dt>Hotline</dt><dd><code>${BuildInfo.CURRENT.version()} (${BuildInfo.CURRENT.shortCommit()})</code></dd>
          <dt><code>Java</code></dt><dd><code>${Runtime.version().toString()}</code></dd>
          @if(rules != null)
            <dt>${page.text("admin.versions.rules")}</dt><dd>${rules.inForce()}</dd>
            @for(var party : rules.parties())
              <dt>${page.partyBadge(party.party(), true)}</dt><dd>${page.text("admin.versions.supports", party.knows())}</dd>
            @endfor
          @endif
        </dl>
      `)
      @template.part.pane("ad-backup", page.text("admin.backup"), body = @`
        @if(backup == null)
          <p>${AlarmShapes.renderLabelledShape("p3", page.text("admin.backup.none"))}</p>
          <p class="note">${page.text("admin.backup.how", @`<code>hotline backup</code>`)}</p>
        @else
          <p class="lead">${page.text("admin.backup.time", backup.time(), Duration.between(backup.time(), page.now()).abs())}</p>
          <p><code class="said">${backup.file()}</code></p>
          <p>${page.text(backup.encrypted() ? "admin.backup.encrypted" : "admin.backup.plain")}</p>
        @endif
      `)
    </div>
    @template.admin.checks(page, run)
    @template.part.table("ad-peers", page.text("admin.peers"), page.textColumns("admin.peers.columns"), rows = @`
      @for(var peer : new TreeMap<>(installation.peerAddresses()).entrySet())
        !{var check = health.stream().filter(each -> each.name() == CheckName.PEER && each.subject().equals(peer.getKey())).findFirst().orElse(null);}
        <tr>
          <th scope="row">${page.partyBadge(peer.getKey(), true)}</th>
          <td>
            @if(check == null)${page.text("health.state.not-applicable")}
            @elseif(check.passed())${page.word("health.state", check.state())}
            @else${AlarmShapes.renderLabelledShape("p2", page.word("health.state", check.state()))}@endif
          </td>
          <td>@if(check != null && check.evidenceAgeMs() != null)${page.text("health.age", check.evidenceAgeMs() / 1000)}@endif</td>
          <td class="full">@for(var address : peer.getValue())<p><code class="said">${address.toString()}</code></p>@endfor</td>
        </tr>
      @endfor
    `, none = page.text("admin.peers.none"), aside = page.text("admin.in-settings", @`<code>hotline.toml</code>`))
    @template.part.table("ad-feeds", page.text("traffic.feeds"), page.textColumns("admin.feeds.columns"), rows = @`
      @for(var feed : feeds.orElse(java.util.List.of()))
        <tr>
          <th scope="row">${Format.isolateValue(feed.name())}</th>
          <td>${page.word("traffic.feed-state", feed.state())}</td>
          <td>${feed.perSecond()}</td>
          <td class="full"><code class="said">${feed.kind().toString()} ${feed.at()}</code></td>
          <td class="full">${page.localise(feed.trouble())}</td>
        </tr>
      @endfor
    `, none = page.text(feeds.isPresent() ? "admin.feeds.none" : "urgent-only.title"),
       aside = page.text("admin.in-settings", @`<code>hotline.toml</code>`))
    @template.part.table("ad-certificates", page.text("admin.certificates"), page.textColumns("admin.certificates.columns"), rows = @`
      @for(var certificate : installation.certificates())
        <tr>
          <th scope="row">${page.word("admin.certificate", certificate.kind())}</th>
          <td>${page.partyBadge(certificate.party(), true)}</td>
          <td>${page.time(certificate.expires())}</td>
          <td>@template.admin.grade(page, certificate.grade())</td>
        </tr>
      @endfor
    `, none = page.text("admin.certificates.none"))
  </div>
</main>
