// <ssbroute-paste example="TEXT">: a form with a box; what is pasted into it is answered in the playground.
import { fragmentOfPasted } from '../playground/share.mjs';

/** Browsers follow no longer address. */
const greatestLength = 2_000_000;

class SsbroutePaste extends HTMLElement {
    connectedCallback() {
        const form = this.querySelector('form');
        const box = form.querySelector('textarea');
        form.addEventListener('submit', (event) => {
            event.preventDefault();
            this.#answer(box.value);
        });
        form.querySelector('[type=button]').addEventListener('click', () => {
            box.value = this.getAttribute('example');
            box.focus();
        });
    }

    async #answer(text) {
        const address = new URL('../playground/', import.meta.url);
        if (text.trim() !== '') address.hash = await fragmentOfPasted(text);
        if (address.href.length < greatestLength) location.assign(address);
        else this.querySelector('[role=alert]').textContent = 'This text is too long to fit in a URL. Open the playground and paste it there, or load it as a file.';
    }
}

customElements.define('ssbroute-paste', SsbroutePaste);
