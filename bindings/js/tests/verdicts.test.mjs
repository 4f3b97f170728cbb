// Every interface gives the same verdict on an outcome.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { faultOf, root, run, ssbroute } from './given.mjs';

const linesOf = ({ stdout }) => stdout.trimEnd().split('\n').map((line) => JSON.parse(line));
const records = linesOf(run(['cases', '--no-derived'])).flatMap(({ id, scenario, permitted }) =>
    [permitted[0], { outcome: 'drop' }].map((outcome) => ({ id, scenario, outcome })));
const log = records.map((record) => JSON.stringify(record)).join('\n');

for (const [name, optional] of [['preferred', false], ['reported', true]]) {
    test(`JavaScript, C, C++, serve and check-decisions agree under the ${name} profile`, () => {
        const profile = join(root, 'spec/profiles', `${name}.json`);
        const options = { ...JSON.parse(readFileSync(profile, 'utf8')), optional };
        const flags = ['--profile', profile, ...(optional ? ['--optional'] : [])];
        const checked = linesOf(run(['check-decisions', '--json', ...flags, '-'], log));
        const served = linesOf(run(['serve', ...flags], log));
        const native = linesOf(run([JSON.stringify(options)], log, 'NATIVE_VERDICTS'));
        records.forEach(({ id, scenario, outcome }, index) => {
            const verdict = ssbroute.checkDecision(scenario, outcome, options);
            assert.deepEqual(checked[index], { file: '-', line: index + 1, id, ...verdict });
            assert.deepEqual(served[index], { id, ...verdict, ...ssbroute.decide(scenario, options) });
            assert.deepEqual(native[index].c, verdict);
            assert.equal(native[index].is_permitted, verdict.passed, id);
            assert.equal(native[index].explain_verdict, verdict.explanation);
        });
        const kinds = ['permitted', 'contested', 'not permitted', ...(optional ? [] : ['tolerated'])];
        assert.deepEqual(new Set(checked.map(({ verdict }) => verdict)), new Set(kinds));
    });
}

test('checkDecision throws for a missing outcome', () => {
    for (const outcome of [undefined, null, {}])
        assert.equal(faultOf(() => ssbroute.checkDecision(records[0].scenario, outcome)).where, '/outcome');
});
