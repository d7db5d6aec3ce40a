// SPDX-License-Identifier: Apache-2.0
// A page imports its style sheets so that esbuild bundles them.
declare module '*.css';
