<%-- The only template with scripts. The first one collects the keys that are pressed before urgent.js
     has loaded; the content security policy names its hash. The map's scripts come last. --%>
@import gg.jte.Content
@import hotline.console.page.Assets
@import hotline.console.page.JoinedFiles
@import hotline.console.page.Texts
@import java.util.List
@param Assets assets
@param String title
@param String alarm
@param Content body
@param String refresh
@param List<String> scripts
@param boolean framed
<html lang="${Texts.language().code()}" dir="${Texts.language().direction()}">
<head>
  <meta charset="utf-8">
  @if(framed)
    <script id="first">earlyKeys = []; onkeydown = onkeyup = (event) => { earlyKeys.push(event); };</script>
    <script src="${assets.versionedPath("urgent.js")}"></script>
  @endif
  <script src="${assets.versionedPath("theme.js")}"></script>
  <meta name="viewport" content="width=device-width, initial-scale=1">
  @if(!refresh.isEmpty())<noscript><meta http-equiv="refresh" content="${refresh}"></noscript>@endif
  <title data-page="${title} · Hotline">@if(!alarm.isEmpty())${alarm} · @endif${title} · Hotline</title>
  <link rel="icon" href="${assets.versionedPath("icon.svg")}">
  <link rel="stylesheet" href="${assets.versionedPath(JoinedFiles.STYLES)}">
  @if(framed)
    <meta name="backdrop" content="${assets.backdrop().settingsJson()}">
    <meta name="call-scripts" content="" data-worker="${assets.versionedPath("call-worker.js")}" data-worklet="${assets.versionedPath("call-worklet.js")}">
    <script src="${assets.versionedPath(JoinedFiles.FRAME_SCRIPTS)}" defer data-texts="${Texts.scriptTextsJson()}"></script>
    <script src="${assets.versionedPath("modules/console.js")}" type="module" data-stream="${assets.versionedPath("stream.js")}"
            data-map-scripts="${assets.versionedPath("ol.js")} ${assets.versionedPath("modules/map-figure.js")}"></script>
    @for(String name : List.of("modules/on-watch.js", "modules/edited-forms.js"))<script src="${assets.versionedPath(name)}" type="module"></script>@endfor
    @for(String path : assets.importedPaths(List.of("modules/console.js", "modules/edited-forms.js")))<link rel="modulepreload" href="${path}">@endfor
  @endif
  @for(String name : scripts)<script src="${assets.versionedPath(name)}" type="${Assets.isModule(name) ? "module" : null}" defer="${!Assets.isModule(name)}"></script>@endfor
  @for(String path : assets.importedPaths(scripts))<link rel="modulepreload" href="${path}">@endfor
</head>
<body>${body}</body>
</html>
