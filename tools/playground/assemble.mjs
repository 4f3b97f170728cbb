#!/usr/bin/env node
// Puts the page together as one file: assemble.mjs BUILD_FOLDER OUTPUT_FOLDER [PACKAGE_FOLDER]. What it needs: `npm ci` in this folder, the
// corpus in the build folder, and the package ssbroute with its WebAssembly, which `./dev wasm` leaves at build-wasm/bindings/js.
import { build } from 'esbuild';
import { createHash } from 'node:crypto';
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { startingPoints } from './corpus.mjs';
import { licenses } from './licenses.mjs';

const here = dirname(fileURLToPath(import.meta.url));
/** The other pages of the site decide and link with these. */
const shared = ['estate/state.mjs', 'pointer.mjs', 'scenario.mjs', 'share.mjs', 'state.mjs', 'words.mjs'];

const [buildFolder, output, source = join(here, '../../build-wasm/bindings/js')] = process.argv.slice(2);
if (output === undefined) {
    process.stderr.write('usage: assemble.mjs BUILD_FOLDER OUTPUT_FOLDER [PACKAGE_FOLDER]\n');
    process.exit(2);
}

const packed = (bytes) => deflateRawSync(bytes, { level: 9 }).toString('base64');

/** The {address, title} of each rule and reading in the manual. tools/site/generate.py writes them beside the output folder. */
async function placesInManual() {
    const { places } = await import(pathToFileURL(join(output, '../assets/places.mjs')));
    return Object.fromEntries(Object.entries(places).map(([id, [address, title]]) => [id, { address, title }]));
}

/** The titles of the documentation conflicts by id, from their headings. */
const conflictsIn = (markdown) => Object.fromEntries([...markdown.matchAll(/^### (C-\d+): (.*)$/gmu)].map(([, id, title]) => [id, title]));

const specification = (page) => readFile(join(here, '../../spec', page), 'utf8');

/** The module `inlined-files`: {name: packed file}. */
const inlining = (files) => ({
    name: 'inlined-files',
    setup(build) {
        build.onResolve({ filter: /^inlined-files$/u }, ({ path }) => ({ path, namespace: 'inlined' }));
        build.onLoad({ filter: /./u, namespace: 'inlined' }, () => ({ contents: JSON.stringify(files), loader: 'json' }));
    },
});

async function bundled() {
    const conflicts = conflictsIn(`${await specification('errata.md')}${await specification('sources.md')}`);
    const corpus = startingPoints(await readFile(join(buildFolder, 'golden/corpus.jsonl'), 'utf8'), conflicts);
    const files = {
        'corpus.json': packed(JSON.stringify(corpus)),
        'places.json': packed(JSON.stringify(await placesInManual())),
        'ssbroute.wasm': packed(await readFile(join(source, 'ssbroute.wasm'))),
    };
    const { outputFiles, metafile } = await build({
        entryPoints: [join(here, 'main.mjs')],
        bundle: true,
        minify: true,
        write: false,
        metafile: true,
        format: 'esm',
        target: 'es2022',
        charset: 'utf8',
        legalComments: 'inline',
        alias: { ssbroute: join(source, 'ssbroute.mjs') },
        external: ['node:*'],
        loader: { '.sql': 'text' },
        inject: [join(here, 'inlined.mjs')],
        define: { fetch: 'fetchInlined', 'import.meta.url': '"inlined:/"' },
        plugins: [inlining(files)],
    });
    return { script: outputFiles[0].text, inputs: Object.keys(metafile.inputs) };
}

/** A policy that lets the page's own script run, and asks nothing of anyone. */
function policyFor(script) {
    const hash = createHash('sha256').update(script).digest('base64');
    return [
        "default-src 'none'",
        `script-src 'sha256-${hash}' 'wasm-unsafe-eval'`,
        "style-src 'unsafe-inline'",
        'img-src data:',
        "base-uri 'none'",
        "form-action 'none'",
    ].join('; ');
}

async function assemble() {
    await rm(output, { recursive: true, force: true });
    await mkdir(join(output, 'ssbroute'), { recursive: true });
    const { script, inputs } = await bundled();
    const parts = { POLICY: policyFor(script), STYLE: await readFile(join(here, 'playground.css'), 'utf8'), SCRIPT: script };
    const template = await readFile(join(here, 'index.html'), 'utf8');
    await writeFile(join(output, 'index.html'), template.replaceAll(/POLICY|STYLE|SCRIPT/gu, (name) => parts[name]));
    await writeFile(join(output, 'THIRD-PARTY-LICENSES.txt'), licenses(inputs));
    await Promise.all([
        ...shared.map((name) => cp(join(here, name), join(output, name))),
        ...['ssbroute.mjs', 'ssbroute.wasm'].map((name) => cp(join(source, name), join(output, 'ssbroute', name))),
    ]);
}

await assemble();
