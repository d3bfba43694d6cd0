// Stores that count: each start prints "found N", and each commit "stored N". A damaged store is "found -1".
// Usage: stores KIND SETTING. For the small ones of our own, the setting is "mistaken" or "mended".
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define IS(name) (strcmp(kind, name) == 0)
enum { SIZE = 1500, PAGE = 4096 };
static char *kind, *setting;
static int file, is_mended;

// A record is its number, again and again.
static int record[SIZE / 4];
static void fill(int number) { for (int i = 0; i < SIZE / 4; i++) record[i] = number; }
static int number_at(long offset) {
  if (pread(file, record, SIZE, offset) != SIZE || memcmp(record, record + 1, SIZE - 4)) return -1;
  return record[0];
}

static int load_replaced(void) { return (file = open("value", O_RDONLY)) < 0 ? 0 : number_at(0); }
static void store_replaced(int number) {
  int next = open("next", O_WRONLY | O_CREAT | O_TRUNC, 0600), folder = open(".", O_RDONLY);
  write(next, record, SIZE);
  if (is_mended || !IS("no-sync-before-rename")) fsync(next);
  rename("next", "value");
  if (is_mended || !IS("no-sync-of-folder")) fsync(folder);
  close(next), close(folder);
}

// The header has the number of the last record, which is in one of two pages.
static int load_header(void) {
  int number = 0;
  pread(file, &number, 4, 0);
  return number == 0 || number_at((1 + number % 2) * PAGE) == number ? number : -1;
}
static void store_header(int number) {
  pwrite(file, record, SIZE, (1 + number % 2) * PAGE);
  if (is_mended) fsync(file);
  pwrite(file, &number, 4, 0);
  fsync(file);
}

// Each record of the log has two pages, so that no later one shares a page with it.
static int load_log(void) {
  int count = (lseek(file, 0, SEEK_END) + 2 * PAGE - SIZE) / (2 * PAGE), whole = 0;
  while (whole < count && number_at(whole * 2L * PAGE) == whole + 1) whole++;
  return whole < count && IS("no-checksum") && !is_mended ? -1 : whole;
}
static void *sync_log(void *none) { return fsync(file), none; }
static void store_log(int number) {
  pthread_t thread;
  pwrite(file, record, SIZE, (number - 1) * 2L * PAGE);
  if (IS("early-answer")) {
    pthread_create(&thread, 0, sync_log, 0);
    if (is_mended) pthread_join(thread, 0);
    else pthread_detach(thread);
    return;
  }
  while (fsync(file) != 0)
    if (is_mended) pwrite(file, record, SIZE, (number - 1) * 2L * PAGE);
}

static sqlite3 *database;
static int take(void *target, int count, char **values, char **names) { return snprintf(target, 50, "%s", values[0]), 0; }
static int load_sqlite(void) {
  char check[50] = "", last[50] = "";
  sqlite3_open("data", &database);
  int error = sqlite3_exec(database, setting, 0, 0, 0)
    || sqlite3_exec(database, "create table if not exists rows(slot primary key, number, text)", 0, 0, 0)
    || sqlite3_exec(database, "pragma integrity_check", take, check, 0)
    || sqlite3_exec(database, "select iif(count(*) = min(max(number), 9), max(number), -count(*)) from rows", take, last, 0);
  return error || strcmp(check, "ok") || atoi(last) < 0 ? -1 : atoi(last);
}
static void store_sqlite(int number) {
  char text[200];
  sprintf(text, "replace into rows values(%d, %d, hex(randomblob(%d)))", number % 9, number, number * 700 % 3000);
  if (sqlite3_exec(database, text, 0, 0, 0)) exit(4);
}

typedef struct { size_t size; void *data; } value;
int mdb_env_create(void **), mdb_env_open(void *, const char *, unsigned, int), mdb_txn_commit(void *);
int mdb_txn_begin(void *, void *, unsigned, void **), mdb_dbi_open(void *, const char *, unsigned, unsigned *);
int mdb_get(void *, unsigned, value *, value *), mdb_put(void *, unsigned, value *, value *, unsigned);
static void *environment, *transaction;
static unsigned table;
static int load_lmdb(void) {
  int last = 0, count = 0;
  mdb_env_create(&environment);
  if (mdb_env_open(environment, ".", strtol(setting, 0, 16), 0600)) return -1;

  // LMDB leaves this to its users.
  fsync(open("data.mdb", O_RDONLY)), fsync(open(".", O_RDONLY));
  mdb_txn_begin(environment, 0, 0, &transaction), mdb_dbi_open(transaction, 0, 0, &table);
  for (int slot = 0; slot < 9; slot++) {
    value found;
    if (mdb_get(transaction, table, &(value){4, &slot}, &found)) continue;
    memcpy(record, found.data, SIZE);
    if (memcmp(record, record + 1, SIZE - 4) || record[0] % 9 != slot) return -1;
    count++, last = record[0] > last ? record[0] : last;
  }
  return mdb_txn_commit(transaction) || count != (last < 9 ? last : 9) ? -1 : last;
}
static void store_lmdb(int number) {
  mdb_txn_begin(environment, 0, 0, &transaction);
  mdb_put(transaction, table, &(value){4, &(int){number % 9}}, &(value){SIZE, record}, 0);
  if (mdb_txn_commit(transaction)) exit(4);
}

int main(int count, char **arguments) {
  kind = arguments[1], setting = arguments[2], is_mended = strcmp(setting, "mended") == 0;
  int replaces = strncmp(kind, "no-sync", 7) == 0, has_header = IS("header-before-data");
  setlinebuf(stdout);
  chdir("/tmp");
  if (!IS("sqlite") && !IS("lmdb")) file = open("log", O_RDWR | O_CREAT, 0600), sync();
  int number = (IS("sqlite") ? load_sqlite : IS("lmdb") ? load_lmdb : replaces ? load_replaced : has_header ? load_header : load_log)();
  printf("found %d\n", number);
  if (number < 0) pause();
  for (usleep(100000);; usleep(100000)) {
    fill(++number);
    (IS("sqlite") ? store_sqlite : IS("lmdb") ? store_lmdb : replaces ? store_replaced : has_header ? store_header : store_log)(number);
    printf("stored %d\n", number);
  }
}
