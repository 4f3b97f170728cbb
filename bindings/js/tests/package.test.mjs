// The package as it is published: what is in it, its types, and its README's example where it is
// installed.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { folder, root, ssbroute } from './given.mjs';

function npm(args, cwd) {
    return execFileSync('npm', [...args, '--offline', '--no-audit', '--no-fund', '--loglevel=error'], {
        cwd,
        encoding: 'utf8',
    });
}

// Runs with the package installed into a folder that has nothing else.
function inEmptyFolder(body) {
    const empty = mkdtempSync(join(tmpdir(), 'ssbroute-'));
    try {
        const [packed] = JSON.parse(npm(['pack', '--json', '--pack-destination', empty, folder], empty));
        writeFileSync(join(empty, 'package.json'), '{"private": true}');
        npm(['install', join(empty, packed.filename)], empty);
        body(empty, packed);
    } finally {
        rmSync(empty, { recursive: true });
    }
}

function blocks(markdown, language) {
    const pattern = new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\`$`, 'gms');
    return [...markdown.matchAll(pattern)].map(([, text]) => text);
}

test('installed into an empty folder, it runs the example of its README', () => {
    inEmptyFolder((empty, packed) => {
        assert.deepEqual(
            // The command line and its manual page are there once `./dev package` has made them.
            packed.files.map(({ path }) => path).filter((path) => !/^(?:command\.|THIRD-PARTY|ssbroute\.1$)/u.test(path)).sort(),
            ['LICENSE', 'README.md', 'completion.bash', 'package.json', 'ssbroute.d.ts', 'ssbroute.mjs', 'ssbroute.wasm'],
        );
        const readme = readFileSync(join(empty, 'node_modules/ssbroute/README.md'), 'utf8');
        const [example] = blocks(readme, 'js');
        const [output] = blocks(readme, 'text');
        writeFileSync(join(empty, 'example.mjs'), example);
        assert.equal(execFileSync(process.execPath, ['example.mjs'], { cwd: empty, encoding: 'utf8' }), output);
    });
});

test('a bundler for browsers takes it', () => {
    const esbuild = join(root, 'bindings/js/node_modules/.bin/esbuild');
    inEmptyFolder((empty) => {
        writeFileSync(join(empty, 'page.mjs'), "import { version } from 'ssbroute'; console.log(version);");
        execFileSync(esbuild, ['page.mjs', '--bundle', '--format=esm', '--log-level=warning', '--outfile=bundle.mjs'], {
            cwd: empty,
            stdio: 'pipe',
        });
        copyFileSync(join(folder, 'ssbroute.wasm'), join(empty, 'ssbroute.wasm'));
        const output = execFileSync(process.execPath, ['bundle.mjs'], { cwd: empty, encoding: 'utf8' });
        assert.equal(output, `${ssbroute.version}\n`);
    });
});

test('its version is the library\'s', () => {
    const { version, dependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    assert.equal(version, ssbroute.version);
    assert.equal(dependencies, undefined);
});

test('its types are those that it is used with', () => {
    const tsc = join(root, 'bindings/js/node_modules/.bin/tsc');
    const usage = join(root, 'bindings/js/tests/usage.mts');
    const options = ['--noEmit', '--strict', '--target', 'es2022', '--module', 'node16', '--moduleResolution', 'node16'];
    inEmptyFolder((empty) => {
        writeFileSync(join(empty, 'usage.mts'), readFileSync(usage));
        execFileSync(tsc, [...options, 'usage.mts'], { cwd: empty, encoding: 'utf8', stdio: 'pipe' });
    });
});

test('its types name what it exports', () => {
    const types = readFileSync(join(folder, 'ssbroute.d.ts'), 'utf8');
    const declared = [...types.matchAll(/^export (?:function|const|class) (\w+)/gm)].map(([, name]) => name);
    assert.deepEqual([...new Set(declared)].sort(), Object.keys(ssbroute).sort());
});
