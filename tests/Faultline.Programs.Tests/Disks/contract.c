// Runs one script of the disk's contract each minute, and prints what the power loss has left of the one before.
// Usage: contract ROUNDS-OF-EACH SCRIPT...
// On a real disk, in the present folder: contract do SCRIPT, and contract show
#define _GNU_SOURCE
#include <dirent.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define IS(name) (strcmp(word[0], name) == 0)
enum { SECTOR = 512 };
static time_t minute;
static int is_real;
static char bytes[64 * SECTOR];

static void sleep_until(int second, long nanoseconds) {
  clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &(struct timespec){minute + second, nanoseconds}, 0);
}

static int show(const char *folder, int shown) {
  struct dirent **names;
  for (int count = scandir(folder, &names, 0, alphasort), i = 2; i < count; i++) {
    char path[300];
    struct stat state;
    sprintf(path, "%s/%s", folder, names[i]->d_name);
    lstat(path, &state);
    if (strcmp(path, "./t") == 0) continue;
    printf(shown++ ? " %s" : "%s", path + 2);
    if (S_ISDIR(state.st_mode)) { putchar('/'); shown = show(path, shown); continue; }
    if (S_ISLNK(state.st_mode)) { printf(">%.*s", (int)readlink(path, bytes, 100), bytes); continue; }
    if ((state.st_mode & 0777) != 0600) printf("(%o)", state.st_mode & 0777);
    if (state.st_mtime > minute || state.st_mtime < minute - 60) printf("(time)");
    putchar('=');
    for (int file = open(path, O_RDONLY); read(file, bytes, SECTOR) > 0;)
      putchar(memcmp(bytes, bytes + 1, SECTOR - 1) ? '?' : bytes[0] ? bytes[0] : '0');
  }
  return shown;
}

static void submit(int file, int command, long offset, long count) {
  aio_context_t context = 0;
  struct iocb request = {.aio_lio_opcode = command, .aio_fildes = file, .aio_offset = offset, .aio_nbytes = count};
  struct io_event event;
  if (count) request.aio_buf = (long)bytes;
  syscall(SYS_io_setup, 4, &context);
  syscall(SYS_io_submit, context, 1, &(struct iocb *){&request});
  if (syscall(SYS_io_getevents, context, 1, 1, &event, 0) != 1 || event.res != count) exit(3);
}

static void step(char **word) {
  if (IS("settle")) return (void)syncfs(open(".", O_RDONLY));
  if (IS("wait")) return is_real ? (void)sleep(atoi(word[1])) : sleep_until(atoi(word[1]), 0);
  if (IS("close")) return (void)close_range(3, ~0, 0);
  if (IS("datasync")) return (void)fdatasync(open(word[1], O_RDONLY));
  if (IS("rename")) return (void)rename(word[1], word[2]);
  if (IS("exchange")) return (void)renameat2(AT_FDCWD, word[1], AT_FDCWD, word[2], RENAME_EXCHANGE);
  if (IS("link")) return (void)link(word[1], word[2]);
  if (IS("symlink")) return (void)symlink(word[1], word[2]);
  if (IS("remove")) return (void)remove(word[1]);
  if (IS("mkdir")) return (void)mkdir(word[1], 0700);
  if (IS("resize")) return (void)truncate(word[1], atoi(word[2]) * SECTOR);
  if (IS("sync")) return (void)fsync(open(word[1], O_RDONLY));
  int flags = IS("dsync") ? O_DSYNC : IS("rewrite") ? O_TRUNC | O_SYNC : IS("append") ? O_APPEND : 0;
  int file = open(word[1], O_RDWR | O_CREAT | flags, 0600);
  long offset = word[2] ? atoi(word[2]) * SECTOR : 0, count = word[3] ? strlen(word[3]) * SECTOR : 0;
  for (long i = 0; i < count; i++) bytes[i] = word[3][i / SECTOR];
  if (IS("begin")) sleep_until(2, 999800000), fsync(file);
  else if (IS("fail")) sleep_until(1, 500000000), fsync(file), sleep_until(2, 500000000);
  else if (IS("syncfs")) syncfs(file);
  else if (IS("flush")) sync_file_range(file, 0, 0, 7);
  else if (IS("allocate")) fallocate(file, 0, 0, offset);
  else if (IS("punch")) fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset, SECTOR);
  else if (IS("rwf")) pwritev2(file, &(struct iovec){bytes, count}, 1, offset, RWF_DSYNC);
  else if (IS("copy")) copy_file_range(open("t", O_RDONLY), 0, file, &offset, 1 << 30, 0);
  else if (IS("aio")) submit(file, IOCB_CMD_PWRITE, offset, count);
  else if (IS("aiosync")) submit(file, IOCB_CMD_FDSYNC, 0, 0);
  else if (IS("map")) memcpy((char *)mmap(0, 1 << 16, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0) + offset, bytes, count);
  else if (IS("msync")) msync(mmap(0, 4096, PROT_READ, MAP_SHARED, file, offset), 4096, MS_SYNC);
  else pwrite(file, bytes, count, offset);
}

static void run(char *script) {
  char *steps, *words;
  for (char *one = strtok_r(script, ";", &steps); one; one = strtok_r(0, ";", &steps)) {
    char *word[4] = {strtok_r(one, " ", &words)};
    for (int i = 1; i < 4; i++) word[i] = strtok_r(0, " ", &words);
    step(word);
  }
}

int main(int count, char **arguments) {
  char folder[30];
  is_real = atoi(arguments[1]) == 0;
  if (is_real) {
    minute = time(0) + 1;
    if (count > 2) run(arguments[2]);
    else printf(show(".", 0) ? "" : "none");
    return 0;
  }
  minute = time(0) / 60 * 60;
  int round = minute / 60 % 1440, script = 2 + round / atoi(arguments[1]);
  sprintf(folder, "/tmp/%d.d", round - 1);
  if (chdir(folder) == 0) puts(show(".", 0) ? "" : "none");
  fflush(stdout);
  if (script >= count) return 0;
  sprintf(folder, "/tmp/%d.d", round);
  mkdir(folder, 0700);
  chdir(folder);
  run(arguments[script]);
  pause();
}
