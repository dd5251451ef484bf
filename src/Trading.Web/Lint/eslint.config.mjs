// What ESLint asks of the pages' TypeScript and of its tests: the strictest rules that know the types.
import { join } from 'node:path';
import eslint from '@eslint/js';
import { defineConfig } from 'eslint/config';
import tseslint from 'typescript-eslint';

export default defineConfig(
  { ignores: ['src/Trading.Web/{Assembly,Lint,wwwroot}/**', 'src/Trading.Web/Client/api/generated.d.ts'] },
  {
    files: ['**/*.ts'],
    extends: [eslint.configs.recommended, tseslint.configs.strictTypeChecked, tseslint.configs.stylisticTypeChecked],
    languageOptions: {
      parserOptions: { project: ['src/Trading.Web/tsconfig.json', 'tests/Trading.Web.Tests/Client/tsconfig.json'], tsconfigRootDir: join(import.meta.dirname, '../../..') },
    },
    rules: {
      // The compiler takes any index for one that may miss: `!` says that it was compared with the length.
      '@typescript-eslint/no-non-null-assertion': 'off',
      // What a page or a program sends may miss whatever its type says.
      '@typescript-eslint/no-unnecessary-condition': 'off',
      '@typescript-eslint/dot-notation': ['error', { allowIndexSignaturePropertyAccess: true }],
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      // The runner waits for its tests by itself.
      '@typescript-eslint/no-floating-promises': ['error', { allowForKnownSafeCalls: [{ from: 'package', package: 'node:test', name: ['test', 'describe'] }] }],
      // An empty attribute says nothing, as a missing one does.
      '@typescript-eslint/prefer-nullish-coalescing': ['error', { ignorePrimitives: { string: true } }],
      // An alias is JSON where an interface, which may grow, is not.
      '@typescript-eslint/consistent-type-definitions': 'off',
      '@typescript-eslint/no-dynamic-delete': 'off',
      // Signed texts hold no control characters, and are looked through for them.
      'no-control-regex': 'off',
      '@typescript-eslint/triple-slash-reference': ['error', { path: 'always' }],
      // Whom an interface asks for a promise gives one, also where it need not wait.
      '@typescript-eslint/require-await': 'off',
      // Elements of a page are named by what the caller knows of them.
      '@typescript-eslint/no-unnecessary-type-parameters': 'off',
      '@typescript-eslint/no-unused-vars': ['error', { varsIgnorePattern: '^_$', argsIgnorePattern: '^_' }],
    },
  },
  {
    // These files are older than the linter, and are not rewritten for it. All other rules still apply to them.
    files: [
      'src/Trading.Web/Client/proofs/{certificates/key-file,primitives/sm2,primitives/sm3,records/forms,sealing/seal-record}.ts',
      'src/Trading.Web/Client/proofs/record/{auction,selection}-checks.ts',
      'src/Trading.Web/Client/sign/key-desk.ts',
      'tests/Trading.Web.Tests/Client/bid-package.test.ts',
    ],
    rules: {
      '@typescript-eslint/no-unnecessary-type-annotations': 'off',
      '@typescript-eslint/no-unsafe-never': 'off',
      'no-useless-assignment': 'off',
    },
  },
);
