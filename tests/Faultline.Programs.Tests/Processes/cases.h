// Runs each CASE in a process of its own, and prints a line for it. The same lines must come natively and simulated.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/times.h>
#include <sys/timex.h>
#include <sys/wait.h>
#include <unistd.h>

static struct { const char *name; void (*run)(void); } cases[100];
static int count;
static volatile int handled;

#define CASE(name) \
  static void name(void); \
  __attribute__((constructor)) static void add_##name(void) { cases[count++] = (typeof(cases[0])){ #name, name }; } \
  static void name(void)
#define CHECK(condition) do { if (!(condition)) { dprintf(1, "line %d, errno %d: ", __LINE__, errno); _exit(1); } } while (0)
#define FAILS(call, error) CHECK((errno = 0, (long)(call) == -1 && errno == (error)))
#define CHILD(...) ({ int child_ = fork(); if (!child_) { __VA_ARGS__; _exit(0); } child_; })
#define MS(n) ((struct timespec){ (n) / 1000, (n) % 1000 * 1000000L })

static void note(int signal) { handled++; }
static void handle(int signal, int flags) { sigaction(signal, &(struct sigaction){ .sa_handler = note, .sa_flags = flags }, 0); }
static sigset_t only(int signal) { sigset_t set; sigemptyset(&set); sigaddset(&set, signal); return set; }
static sigset_t block(int signal) { sigset_t set = only(signal); pthread_sigmask(SIG_BLOCK, &set, 0); return set; }
static int status_of(int child, int options) { int status; CHECK(waitpid(child, &status, options) == child); return status; }
static void *shared(void) { return mmap(0, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0); }
static pthread_t start(void *(*run)(void *), void *value) { pthread_t thread; pthread_create(&thread, 0, run, value); return thread; }
static long now(int clock) { struct timespec time; clock_gettime(clock, &time); return time.tv_sec * 1000 + time.tv_nsec / 1000000; }
static void compute(int ms) { long end = now(CLOCK_THREAD_CPUTIME_ID) + ms; while (now(CLOCK_THREAD_CPUTIME_ID) <= end) {} }

// The signals go on, so one finds the next call waiting however slow the machine is.
static void pester(int flags) { handle(SIGALRM, flags); setitimer(ITIMER_REAL, &(struct itimerval){ { 0, 5000 }, { 0, 5000 } }, 0); }

int main(void) {
  for (int i = 0; i < count; i++) {
    int status = status_of(CHILD(setsid(); cases[i].run()), 0);
    dprintf(1, "%s %s\n", cases[i].name, status ? "FAILED" : "ok");
  }
}
