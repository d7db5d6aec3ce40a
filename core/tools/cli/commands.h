/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.h - what a group of commands includes. Group NAME is the array
 * vt_cli_NAME_commands, which ends with a zeroed row. It is defined beside its
 * functions in a cmd_*.c file, or in generated code.
 */
#ifndef VT_CLI_COMMANDS_H
#define VT_CLI_COMMANDS_H

#include "cli/cli.h"
#include "cli/command_options.h"

#endif
