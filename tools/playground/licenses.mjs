// Collects the licenses of the libraries that assemble.mjs bundles into the page.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const debianLicenses = fileURLToPath(new URL('../../packaging/third_party_licenses.sh', import.meta.url));

function npmLicense(folder) {
    const { name, version } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
    return `===== ${name} ${version} (npm) =====\n\n${readFileSync(`${folder}/LICENSE`, 'utf8')}`;
}

/** The licenses of the libraries in the WebAssembly, and of the npm packages that these source files belong to. */
export function licenses(files) {
    const folders = new Set(files.flatMap((file) => file.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/u) ?? []));
    return [execFileSync(debianLicenses, ['emscripten'], { encoding: 'utf8' }), ...[...folders].sort().map(npmLicense)].join('\n');
}
