#pragma once
#include <sqlite3.h>

/// Binds a copy of a text; Swift cannot import SQLITE_TRANSIENT.
static inline void nocturne_bind_text(sqlite3_stmt *statement, int place, const char *text) {
  sqlite3_bind_text(statement, place, text, -1, SQLITE_TRANSIENT);
}
