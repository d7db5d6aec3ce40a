// SPDX-License-Identifier: Apache-2.0
//
// node --no-liftoff bench.mjs MODULE ROUNDS NAME=SIZE... prints, for each
// kernel, the least CPU time in seconds that V8's optimising compiler needs.
import fs from "node:fs";

const [file, rounds, ...kernels] = process.argv.slice(2);
const { exports } = new WebAssembly.Instance(new WebAssembly.Module(fs.readFileSync(file)));
for (const [name, size] of kernels.map((kernel) => kernel.split("="))) {
    let best = Infinity;
    for (let round = 0; round < Number(rounds); round++) {
        const start = process.cpuUsage();
        exports[`kernel_${name}`](Number(size));
        const { user, system } = process.cpuUsage(start);
        best = Math.min(best, (user + system) / 1e6);
    }
    console.log(best);
}
