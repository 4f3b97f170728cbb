/*
 * The C interface of ssbroute: JSON in, JSON out.
 *
 * - Text is UTF-8. Arguments that come with a size in bytes need no terminating null.
 * - Options are a JSON object; pass a size of 0 for the defaults. Unknown members are errors.
 * - Every call returns a result that the caller frees. Arguments can be freed as soon as the call returns.
 * - No function throws, prints, or opens a file. All functions are thread-safe.
 * - If memory runs out, a call either reports SSBROUTE_FAILED or aborts the process.
 */
#ifndef SSBROUTE_H
#define SSBROUTE_H

#include <stddef.h>

#if defined(__EMSCRIPTEN__)
#define SSBROUTE_API __attribute__((used, visibility("default")))
#elif defined(__GNUC__)
#define SSBROUTE_API __attribute__((visibility("default")))
#else
#define SSBROUTE_API
#endif

#ifdef __cplusplus
extern "C" {
#endif

/* Incremented when something is removed or changes its meaning. Additions do not change it. */
#define SSBROUTE_INTERFACE_VERSION 1

/* The interface version of the loaded library. */
SSBROUTE_API int ssbroute_interface_version(void);
/* The version of ssbroute, as "MAJOR.MINOR.PATCH". */
SSBROUTE_API char const* ssbroute_version(void);

/* --- results --- */

typedef struct ssbroute_result ssbroute_result;

typedef enum ssbroute_status {
    SSBROUTE_DONE = 0,        /* the text is the answer */
    SSBROUTE_WRONG_INPUT = 1, /* the text says what is wrong with the input, and where */
    SSBROUTE_FAILED = 2       /* an internal error, or a recoverable allocation failure */
} ssbroute_status;

/* These functions accept a null pointer and treat it as the result of a failed call. */
SSBROUTE_API ssbroute_status ssbroute_result_status(ssbroute_result const* result);
/* The null-terminated text, and its size without the terminator. */
SSBROUTE_API char const* ssbroute_result_text(ssbroute_result const* result);
SSBROUTE_API size_t ssbroute_result_size(ssbroute_result const* result);
/* The location of an input error: a file name, a JSON pointer, or a line and column. May be empty. */
SSBROUTE_API char const* ssbroute_result_where(ssbroute_result const* result);
SSBROUTE_API void ssbroute_result_free(ssbroute_result* result);

/* --- scenarios --- */

/* Immutable settings for deciding scenarios. */
typedef struct ssbroute_oracle ssbroute_oracle;

/*
 * Creates an oracle. *oracle is null unless the status is SSBROUTE_DONE. Options:
 *   "readings": {"absent-service-outgoing": "drop"}  preferred answers to open questions (spec/readings.md)
 *   "contested": false      omit outcomes that require non-preferred answers
 *   "ways": 1000000         reject a message with more possible paths than this
 *   "explanations": 250000  reject an explanation if outcomes times routes exceeds this
 *   "optional": true        make ssbroute_check_decision fail tolerated replies
 * The text of a profile (spec/schema/profile.schema.json) is valid as options.
 */
SSBROUTE_API ssbroute_result* ssbroute_oracle_new(char const* options, size_t options_size,
                                                  ssbroute_oracle** oracle);
SSBROUTE_API void ssbroute_oracle_free(ssbroute_oracle* oracle);

/* Returns {"permitted": [...], "contested": [...]} for a scenario (spec/schema/scenario.schema.json). */
SSBROUTE_API ssbroute_result* ssbroute_decide(ssbroute_oracle const* oracle, char const* scenario,
                                              size_t scenario_size);
/* Like ssbroute_decide, with "trace", "why_not" and "transmission_status" in each outcome. */
SSBROUTE_API ssbroute_result* ssbroute_explain(ssbroute_oracle const* oracle, char const* scenario,
                                               size_t scenario_size);
/*
 * Judges an outcome, such as {"outcome": "drop"}. Returns {"passed", "verdict"}, with an "explanation" if it
 * fails (spec/schema/verdict.schema.json). A wrong outcome also has the status SSBROUTE_DONE: check "passed".
 */
SSBROUTE_API ssbroute_result* ssbroute_check_decision(ssbroute_oracle const* oracle, char const* scenario,
                                                      size_t scenario_size, char const* outcome,
                                                      size_t outcome_size);
/*
 * Follows one path through the rules under the preferred readings. Returns {"outcome", "choices": [{"rule",
 * "alternatives", "pick"}], "trace", "why_not", "transmission_status"}. Either option selects the path:
 *   "picks": [1, 0]                  the alternative to take at each arbitrary choice; by default the first
 *   "outcome": {"outcome": "delay"}  a permitted outcome to find a path to
 */
SSBROUTE_API ssbroute_result* ssbroute_follow(ssbroute_oracle const* oracle, char const* scenario,
                                              size_t scenario_size, char const* options, size_t options_size);
/* Draws that path. Takes the same options, and "format": "svg" (the default), "mmd" or "dot". */
SSBROUTE_API ssbroute_result* ssbroute_picture(ssbroute_oracle const* oracle, char const* scenario,
                                               size_t scenario_size, char const* options,
                                               size_t options_size);

/* --- servers --- */

/*
 * These functions read T-SQL scripts, exports of catalog views, database projects, or JSON (an import, an
 * instance or a scenario). Each takes one text, or a list of files to read in order. Common options:
 *   "now": "2026-01-01T00:00:00Z"   the current time, for route lifetimes; by default the system clock,
 *                                   but where and lint prefer the "now" of a scenario
 *   "database": "Sales"             the database to use when the input names none
 *   "database_for": {"hr": "Staff"} the same for one named server, file, folder or wildcard
 *   "variables": {"Host": "host1"}  SQLCMD variables
 *   "lenient": true                 accept statements that SQL Server rejects, and skip unreadable rows
 */

/* A file in memory. The three strings are null-terminated, or null pointers if they do not apply. */
typedef struct ssbroute_file {
    char const* name;    /* its path, by which messages, projects and :r refer to it */
    char const* server;  /* the server that it describes; exports name their own */
    char const* folder;  /* the folder that the user chose, if any; unrelated files in it are skipped */
    void const* content; /* UTF-8 or UTF-16 */
    size_t size;
} ssbroute_file;

/*
 * Returns an import (spec/schema/import.schema.json). Additional options:
 *   "name": "routes.sql", "instance": "SQL01"  the file name and server to use if the input has none
 *   "aliases"                as for ssbroute_lint, to bind the names in scripts; they are not saved
 *   "redact_statuses": true  reduce each transmission_status to the phrases that ssbroute recognizes
 */
SSBROUTE_API ssbroute_result* ssbroute_import_sql(char const* text, size_t text_size, char const* options,
                                                  size_t options_size);
SSBROUTE_API ssbroute_result* ssbroute_import_sql_files(ssbroute_file const* files, size_t count,
                                                        char const* options, size_t options_size);

/*
 * Returns {"text", "left_out"}: a script that recreates the configuration, and what T-SQL cannot express.
 * It replaces the hosts in route addresses and leaves out TRANSPORT routes, so that a test copy cannot reach
 * the original servers. Set the option "keep_hosts" to true to keep both.
 */
SSBROUTE_API ssbroute_result* ssbroute_emit_sql(char const* text, size_t text_size, char const* options,
                                                size_t options_size);
SSBROUTE_API ssbroute_result* ssbroute_emit_sql_files(ssbroute_file const* files, size_t count,
                                                      char const* options, size_t options_size);

/*
 * Returns findings (spec/schema/findings.schema.json). Additional options:
 *   "aliases": [{"host": "listener.example", "server": "SQL01"}]  other names for servers
 *   "soon": 7                 report routes that expire within this many days
 *   "ignore": ["open-relay"]  findings to omit
 */
SSBROUTE_API ssbroute_result* ssbroute_lint(char const* text, size_t text_size, char const* options,
                                            size_t options_size);
SSBROUTE_API ssbroute_result* ssbroute_lint_files(ssbroute_file const* files, size_t count,
                                                  char const* options, size_t options_size);

/*
 * Diagnoses messages. Returns:
 *   "answers"        what `ssbroute where --json` prints for each message
 *   "groups"         [{"messages", "answers"}]: the count and the answer indexes for each cause
 *   "script"         what `ssbroute where --fix` writes
 *   "unknown_hosts"  the host name for each address that matches no server in the input
 *   "files"          [{"name", "read_as", "servers", "is_skipped", "part_of", "is_server_assumed"}]
 *   "server_question"  {"files", "servers", "reason"}, if the answers assume the server of those files
 *   "now"            the time at which route lifetimes were evaluated
 *   "reported", "servers", "services"  remarks about the files, and what the files describe
 * Additional options:
 *   "aliases"            as for ssbroute_lint
 *   "to": "OrderParts"   ask about this service instead of the messages in the input; "from" (a database),
 *                        "from_service", "identifier" and "sent_by" describe the message further
 *   "readings"           as for ssbroute_oracle_new
 *   "ask_for_servers": true  if files are refused for lack of a server, return only "server_question"
 *   "known_senders": true  without "from", use only the senders that the input has messages from, or else
 *                        only databases
 *   "after_fixes": true  answer as if the verified fixes had been applied
 *   "distinct": true     answer identical messages only once
 *   "map": "svg"         add "map", in "svg", "mmd" or "dot"; "map_group": 0 draws only that group
 *   "decision": {"answer": 0, "hop": 1}  add "decision": {"server", "scenario", "picks"}, the input to
 *                        ssbroute_follow for one hop in the path of a distinct answer
 */
SSBROUTE_API ssbroute_result* ssbroute_where(char const* text, size_t text_size, char const* options,
                                             size_t options_size);
SSBROUTE_API ssbroute_result* ssbroute_where_files(ssbroute_file const* files, size_t count,
                                                   char const* options, size_t options_size);

/* --- the specification --- */

/* {"rules": [{"id", "text", "details"}], "readings": [{"id", "text", "details", "answers": [...]}]}. */
SSBROUTE_API ssbroute_result* ssbroute_rules(void);

#ifdef __cplusplus
}
#endif

#endif
