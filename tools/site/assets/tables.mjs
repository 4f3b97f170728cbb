// A table that is wider than the page scrolls, so the keyboard must reach it.
addEventListener('load', () => {
    for (const frame of document.querySelectorAll('.md-typeset__scrollwrap')) {
        if (frame.scrollWidth > frame.clientWidth) frame.tabIndex = 0;
    }
});
