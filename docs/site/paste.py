"""The box of the first page into which a DBA pastes, and a script to try it with."""
import json
import pathlib
import subprocess
from html import escape


def paste_box(program: pathlib.Path, example: pathlib.Path) -> str:
    """The box, and what `ssbroute where` says of the example."""
    done = subprocess.run([program, "where", "--json", example], text=True, capture_output=True, check=True)
    cause = json.loads(done.stdout.splitlines()[0])["causes"][0]
    script = escape(example.read_text(encoding="utf-8"), quote=True).replace("\n", "&#10;")
    return f"""<div>
<ssbroute-paste example="{script}">
<form>
<label for="pasted">Paste the script with your routes, or rows of <code>sys.routes</code></label>
<textarea id="pasted" rows="7" spellcheck="false"></textarea>
<div>
<button type="submit" class="md-button md-button--primary">Where does it go?</button>
<button type="button" class="md-button">Try an example</button>
</div>
<p role="alert"></p>
<noscript>Enable JavaScript: the diagnosis runs in your browser.</noscript>
</form>
<figure>
<figcaption>Cause and fix for the example:</figcaption>
<p><strong>{escape(cause["sentence"])}</strong></p>
<pre><code>{escape(cause["repair"]["statement"])}</code></pre>
</figure>
</ssbroute-paste>
</div>
"""
