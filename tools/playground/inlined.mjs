// The page is a single file, so the resources that it would fetch are inlined.
import files from 'inlined-files';

/** Replaces `fetch` throughout the page. */
export async function fetchInlined(address) {
    const name = new URL(address, 'inlined:/').pathname.slice(1);
    const packed = Uint8Array.from(atob(files[name]), (character) => character.charCodeAt(0));
    return new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('deflate-raw')));
}
