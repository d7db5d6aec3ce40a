// SPDX-License-Identifier: Apache-2.0
export { Process, ProcessBadge, useProcess, withoutRepeatedReports } from '../common/index.js';
