// Ways to use memory, processes and disk space: `limits WAY AMOUNT`. Each one ends by itself, so none needs a limit.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define MB (1L << 20)
#define WAY(name) if (strcmp(argv[1], name) == 0)
#define TIMES(count) for (long i = 0; i < (count); i++)

static char *reserve(long size, int flags) {
  char *memory = mmap(0, size, PROT_READ | PROT_WRITE, MAP_ANONYMOUS | MAP_NORESERVE | flags, -1, 0);
  if (memory == MAP_FAILED) exit(3);
  return memory;
}

// Zeros take memory as any other value does.
static char *fill(volatile char *memory, long size) {
  for (long at = 0; at < size; at += 4096) memory[at] = 0;
  return (char *)memory;
}

static char *take(long size) { return fill(reserve(size, MAP_PRIVATE), size); }

static void *rest(void *unused) { sleep(5); return unused; }

static int collect(void) {
  int status, killed = 0;
  while (wait(&status) > 0) killed += WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL;
  printf("%d killed\n", killed);
  return 0;
}

static int refused(long count) { printf("%s after %ld\n", strerror(errno), count); return 1; }

int main(int argc, char **argv) {
  long amount = atol(argv[2]), size = amount * MB;
  setvbuf(stdout, 0, _IONBF, 0);
  WAY("leak") TIMES(amount) { take(MB); printf("%ld\n", i + 1); usleep(100000); }
  WAY("drip") {
    // Pages that were only read take nothing, and each step is one page.
    volatile char *memory = reserve(64 * MB, MAP_PRIVATE);
    for (long at = 0; at < 64 * MB; at += 4096) (void)memory[at];
    TIMES(size / 4096) { memory[i * 4096] = 0; usleep(1000); }
  }
  WAY("compute") {
    char *memory = reserve(size, MAP_PRIVATE);
    struct timespec now;
    TIMES(amount) { fill(memory + i * MB, MB); if (i % 4 == 0) clock_gettime(CLOCK_MONOTONIC, &now); }
  }
  WAY("peak") munmap(take(size), size);
  WAY("populate") munmap(reserve(size, MAP_PRIVATE | MAP_POPULATE), size);
  WAY("churn") TIMES(20) munmap(take(size), size);
  WAY("lazy") TIMES(20) madvise(take(size), size, MADV_FREE);
  WAY("huge") {
    char *memory = reserve(200 * 2 * MB, MAP_PRIVATE);
    prctl(PR_SET_THP_DISABLE, 0, 0, 0, 0);
    madvise(memory, 200 * 2 * MB, MADV_HUGEPAGE);
    TIMES(200) memory[i * 2 * MB] = 1;
    take(size);
  }
  WAY("receive") {
    // The simulator, and not the program, writes these pages.
    int ends[2];
    char *memory = reserve(size, MAP_PRIVATE), *sent = take(32768);
    socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
    TIMES(size / 32768) if (write(ends[0], sent, 32768) < 0 || read(ends[1], memory + i * 32768, 32768) < 0) return 3;
  }
  WAY("shared") fill(reserve(size, MAP_SHARED), size);
  WAY("inherit") { take(size); TIMES(5) if (!fork()) return sleep(1); return collect(); }
  WAY("copy") { char *memory = take(size); if (!fork()) return !fill(memory, size); sleep(1); }
  WAY("workers") { TIMES(4) if (!fork()) { take(size); return sleep(1); } return collect(); }
  WAY("bystander") {
    if (!fork()) { take(size); return sleep(2); }
    sleep(1);
    take(16 * MB);
    return collect();
  }

  WAY("forks") TIMES(amount) { int child = fork(); if (child < 0) return refused(i); if (!child) return sleep(5); }
  WAY("threads") TIMES(amount) {
    pthread_t thread;
    pthread_attr_t small;
    pthread_attr_init(&small);
    pthread_attr_setstacksize(&small, 1 << 17);
    if ((errno = pthread_create(&thread, &small, rest, 0))) return refused(i);
  }
  WAY("ignored") signal(SIGCHLD, SIG_IGN);
  if (strstr("zombies collected ignored", argv[1])) TIMES(amount) {
    int child = fork();
    if (child < 0) return refused(i);
    if (!child) return 0;
    usleep(1000);
    WAY("collected") wait(0);
  }

  int file = strstr("write removed hole mapped allocate", argv[1]) ? open("big", O_CREAT | O_RDWR, 0600) : -1;
  WAY("memfd") file = memfd_create("big", 0);
  WAY("removed") unlink("big");
  if (strstr("write removed memfd", argv[1]))
    TIMES(amount) if (write(file, reserve(MB, MAP_PRIVATE), MB) != MB) return 3;
  if (strstr("hole mapped", argv[1]) && (ftruncate(file, size) || pwrite(file, "x", 1, size) != 1)) return 3;
  WAY("mapped") fill(mmap(0, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0), size);
  WAY("allocate") if (fallocate(file, 0, 0, size)) return 3;

  // A default limit is noticed in real time, so the program stays until then.
  if (argc > 3) for (;;) usleep(1000);
  puts("done");
  return 0;
}
