<%-- The player of a call's recording, which call-player.js operates. --%>
@param hotline.console.page.PageContext page
@param hotline.console.call.CallDescription text
<div class="call-player" data-key="player" data-kept data-start-s="${text.playbackStartS()}">
  <a class="btn" href="/calls/${text.call().id()}/audio" download="${text.fileName("opus")}">${page.text("call.play")}</a>
  <audio controls hidden aria-label="${page.text("call.recording")}"></audio>
  <output class="call-warning"></output>
  <ul class="call-reception">
    @for(var note : hotline.console.call.ReceptionNote.of(text))
      <li data-from-ms="${note.fromMs()}" data-to-ms="${note.toMs()}">${note.text()}</li>
    @endfor
  </ul>
</div>
