import js from "@eslint/js";
import globals from "globals";

// Scripts of the product run in browsers, and so do those of its browser tests. All others run in Node.js.
const browser = ["src/**", "apps/**", "tests/Faultline.Browser.Tests/**"];

export default [
  js.configs.recommended,
  { rules: { "eqeqeq": ["error", "smart"], "max-len": ["error", 120], "no-var": "error", "prefer-const": "error" } },
  { files: browser, languageOptions: { globals: globals.browser } },
  { ignores: browser, languageOptions: { globals: globals.node } },
  { files: ["**/*.cjs"], languageOptions: { globals: globals.node } },
];
