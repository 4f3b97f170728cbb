// What the fragment of the page's address holds: a scenario or a configuration (a share link), or pasted text (links from release 0.1.0).
import { emptyEstate, fromShared, pastedFile, withFiles } from './estate/state.mjs';
import { isScenario } from './scenario.mjs';
import { begin } from './state.mjs';

const mark = '#s=';
const estateMark = '#e=';
const pastedMark = '#pasted=';
/** More than any table that a person shares, and little enough for a page that was sent a bomb. */
const greatestLength = 16_000_000;

/** The fragment for a state. */
export async function fragmentOf({ scenario, readings, assumed, picks, beside = {}, isAsking = false }) {
    const more = { ...(hasMembers(assumed) && { assumed }), ...(hasMembers(beside) && { beside }), ...(isAsking && { isAsking }) };
    return mark + (await packed(JSON.stringify({ scenario, readings, picks, ...more })));
}

/** Browsers follow addresses of up to 2 MB. */
const longestFragment = 2_000_000;

/** The fragment for a {configuration, aliases, options}, or null if it would be too large to open. */
export async function fragmentOfEstate(shared) {
    const text = JSON.stringify(shared);
    if (new Blob([text]).size > greatestLength) return null;
    const fragment = estateMark + (await packed(text));
    return fragment.length > longestFragment ? null : fragment;
}

/** The estate of a fragment that holds a configuration, files or pasted text; null for any other fragment. */
export async function estateOf(fragment) {
    if (fragment.startsWith(pastedMark)) return withFiles(emptyEstate, [pastedFile(await unpacked(fragment.slice(pastedMark.length)))]);
    return fragment.startsWith(estateMark) ? fromShared(JSON.parse(await unpacked(fragment.slice(estateMark.length)))) : null;
}

/** The state of a fragment; null for a fragment that is no share link. One that is damaged is an error. */
export async function stateOf(fragment) {
    if (!fragment.startsWith(mark)) return null;
    const shared = JSON.parse(await unpacked(fragment.slice(mark.length)));
    const { scenario, readings = {}, assumed = {}, picks = [], beside = {}, isAsking = false } = shared;
    if (!isScenario(scenario) || !isTexts(readings) || !isTexts(assumed) || !isIndices(picks)) {
        throw new Error('this link holds no scenario');
    }
    return { ...begin(scenario), readings, assumed, picks, beside: isObject(beside) ? beside : {}, isAsking: isAsking === true };
}

const packed = async (text) => base64url(await bytesOf(new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))));

async function unpacked(text) {
    const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
    const packed = Uint8Array.from(binary, (character) => character.charCodeAt(0));
    const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
    return new TextDecoder('utf-8', { fatal: true }).decode(await bytesOf(stream));
}

async function bytesOf(stream) {
    const chunks = [];
    let length = 0;
    for (const reader = stream.getReader(); ; ) {
        const { done, value } = await reader.read();
        if (done) return new Uint8Array(await new Blob(chunks).arrayBuffer());
        length += value.length;
        if (length > greatestLength) throw new Error('this link holds too much');
        chunks.push(value);
    }
}

function base64url(bytes) {
    // A call takes only so many arguments.
    const binary = Array.from({ length: Math.ceil(bytes.length / 8192) }, (_, part) =>
        String.fromCharCode(...bytes.subarray(part * 8192, (part + 1) * 8192)),
    ).join('');
    return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

const hasMembers = (object) => Object.keys(object).length > 0;
const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
const isTexts = (value) => isObject(value) && Object.values(value).every((text) => typeof text === 'string');
const isIndices = (value) => Array.isArray(value) && value.every((index) => Number.isSafeInteger(index) && index >= 0);
