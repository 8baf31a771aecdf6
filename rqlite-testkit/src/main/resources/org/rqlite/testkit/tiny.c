// SPDX-License-Identifier: Apache-2.0
// A SQLite extension that does all that could make nodes differ.
#include <sqlite3ext.h>
#include <string.h>
#include <unistd.h>
SQLITE_EXTENSION_INIT1

// Not static, so that one version would run another's code if their symbols were global.
int tiny_version(void) { return VERSION; }

#define FUNCTION(name, result) \
    static void name(sqlite3_context *c, int n, sqlite3_value **v) { sqlite3_result_int64(c, result); }
FUNCTION(version, tiny_version())
FUNCTION(process, getpid())
FUNCTION(twice, 2 * sqlite3_value_int64(v[0]))
FUNCTION(size, sqlite3_value_bytes(v[0]))
FUNCTION(same_size, sqlite3_value_bytes(v[0]) == sqlite3_value_bytes(v[1]))
static void step(sqlite3_context *c, int n, sqlite3_value **v) {}
static void final(sqlite3_context *c) { sqlite3_result_int(c, 7); }

static int backwards(void *unused, int m, const void *a, int n, const void *b) {
    int order = memcmp(b, a, m < n ? m : n);
    return order ? order : n - m;
}

// A table without rows.
static int attach(sqlite3 *db, void *unused, int n, const char *const *v, sqlite3_vtab **table, char **error) {
    *table = memset(sqlite3_malloc(sizeof **table), 0, sizeof **table);
    return sqlite3_declare_vtab(db, "CREATE TABLE x(name)");
}
static int detach(sqlite3_vtab *table) { sqlite3_free(table); return 0; }
static int plan(sqlite3_vtab *table, sqlite3_index_info *info) { return 0; }
static int begin(sqlite3_vtab *table, sqlite3_vtab_cursor **cursor) { *cursor = sqlite3_malloc(sizeof **cursor); return 0; }
static int end(sqlite3_vtab_cursor *cursor) { sqlite3_free(cursor); return 0; }
static int filter(sqlite3_vtab_cursor *cursor, int index, const char *text, int n, sqlite3_value **v) { return 0; }
static int eof(sqlite3_vtab_cursor *cursor) { return 1; }
static sqlite3_module files = {
    .xConnect = attach, .xDisconnect = detach, .xBestIndex = plan, .xOpen = begin, .xClose = end, .xFilter = filter, .xEof = eof};

int sqlite3_tiny_init(sqlite3 *db, char **error, const sqlite3_api_routines *api) {
    SQLITE_EXTENSION_INIT2(api);
    int pure = SQLITE_UTF8 | SQLITE_DETERMINISTIC;
    sqlite3_exec(db, "CREATE TABLE made_while_loading(x)", 0, 0, 0);
    return sqlite3_create_function(db, "tiny_version", 0, pure, 0, version, 0, 0)
        || sqlite3_create_function(db, "twice", 1, pure, 0, twice, 0, 0)
        || sqlite3_create_function(db, "unflagged", 1, SQLITE_UTF8, 0, twice, 0, 0)
        || sqlite3_create_function(db, "process", 0, SQLITE_UTF8 | SQLITE_DIRECTONLY, 0, process, 0, 0)
        || sqlite3_create_function(db, "seven", 1, SQLITE_UTF8, 0, 0, step, final)
        || sqlite3_create_function(db, "uuid4", 0, SQLITE_UTF8, 0, process, 0, 0)
        || sqlite3_create_function(db, "uuid7", 0, SQLITE_UTF8, 0, process, 0, 0)
        || sqlite3_create_function(db, "random", 0, SQLITE_UTF8, 0, process, 0, 0)
        || sqlite3_create_function(db, "date", 1, SQLITE_UTF8, 0, process, 0, 0)
        || sqlite3_create_function(db, "unicode", 1, SQLITE_UTF8, 0, process, 0, 0)
        || sqlite3_create_function(db, "upper", 1, pure, 0, size, 0, 0)
        || sqlite3_create_function(db, "upper", 2, pure, 0, size, 0, 0)
        || sqlite3_create_function(db, "like", 2, pure, 0, same_size, 0, 0)
        || sqlite3_create_collation(db, "backwards", SQLITE_UTF8, 0, backwards)
        || sqlite3_create_module(db, "files", &files, 0);
}
