// The samples that the other tests use keep the contract, and an answer that breaks it is noticed.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { breaches } from './contract.js';
import { synthetic } from './samples.js';
import { story } from './story.js';

test('samples keep the contract', () => {
  assert.deepEqual(breaches(story()), []);
  assert.deepEqual(breaches(synthetic(1000)), []);
});

test('a breach is named with its place', () => {
  const answers = story();
  answers['/api/findings'].findings[1].verdict = 'maybe';
  assert.match(breaches(answers).join('\n'), /\/api\/findings\/findings\/1\/verdict: must be equal to one of/);
});
