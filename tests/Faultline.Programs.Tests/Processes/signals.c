#include "cases.h"

static int ends[2];
static char byte;

static void *call_for_ever(void *unused) { for (;;) close(-1); }
static void *pause_for_ever(void *unused) { for (;;) pause(); }
static void write_at_third(int signal) { if (++handled == 3) CHECK(write(ends[1], "x", 1) == 1); }

CASE(a_wait_is_unharmed_when_another_thread_could_take_the_signal) {
  handle(SIGCHLD, SA_RESTART);
  start(call_for_ever, 0);
  for (int i = 0; i < 30; i++) CHECK(status_of(CHILD(usleep(10)), 0) == 0);
}

CASE(the_end_of_a_child_does_not_interrupt_the_wait_for_it) {
  handle(SIGCHLD, 0);
  CHECK(status_of(CHILD(usleep(2000)), 0) == 0);
}

CASE(the_first_thread_gets_the_signal) {
  start(call_for_ever, 0);
  CHECK(pipe(ends) == 0);
  pester(0);
  for (int i = 0; i < 5; i++) FAILS(read(ends[0], &byte, 1), EINTR);
}

CASE(calls_fail_without_sa_restart) {
  int word = 0, child = CHILD(pause());
  siginfo_t information;
  pester(0);
  FAILS(syscall(SYS_futex, &word, FUTEX_WAIT, 0, 0), EINTR);
  FAILS(waitid(P_ALL, 0, &information, WEXITED), EINTR);
  kill(child, SIGKILL);
}

CASE(a_read_goes_on_with_sa_restart) {
  CHECK(pipe(ends) == 0);
  pester(SA_RESTART);
  signal(SIGALRM, write_at_third);
  CHECK(read(ends[0], &byte, 1) == 1 && handled >= 3);
}

CASE(calls_with_a_time_fail_even_with_sa_restart) {
  int word = 0;
  struct epoll_event event;
  struct timespec rest = {};
  struct timeval left = { 1000 };
  sigset_t set = block(SIGUSR1);
  pester(SA_RESTART);
  FAILS(syscall(SYS_futex, &word, FUTEX_WAIT, 0, &MS(1000000)), EINTR);
  FAILS(epoll_wait(epoll_create1(0), &event, 1, -1), EINTR);
  FAILS(sigwaitinfo(&set, 0), EINTR);
  FAILS(sigtimedwait(&set, 0, &MS(1000000)), EINTR);
  FAILS(nanosleep(&MS(1000500), &rest), EINTR);
  CHECK(rest.tv_sec > 900 && rest.tv_sec <= 1000);
  FAILS(select(0, 0, 0, 0, &left), EINTR);
  CHECK(left.tv_sec > 900 && left.tv_sec < 1000);
  rest.tv_sec = 7;
  CHECK(clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &(struct timespec){ 1L << 62 }, &rest) == EINTR && rest.tv_sec == 7);
}

CASE(a_call_with_a_mask_gets_a_signal_that_is_pending) {
  sigset_t none, after;
  struct epoll_event event;
  CHECK(pipe(ends) == 0);
  sigemptyset(&none);
  handle(SIGUSR1, SA_RESTART);
  block(SIGUSR1);
  raise(SIGUSR1);
  FAILS(ppoll(&(struct pollfd){ ends[0], POLLIN }, 1, 0, &none), EINTR);
  raise(SIGUSR1);
  FAILS(pselect(0, 0, 0, 0, 0, &none), EINTR);
  raise(SIGUSR1);
  FAILS(epoll_pwait(epoll_create1(0), &event, 1, -1, &none), EINTR);
  raise(SIGUSR1);
  FAILS(sigsuspend(&none), EINTR);
  sigprocmask(SIG_BLOCK, 0, &after);
  CHECK(handled == 4 && sigismember(&after, SIGUSR1));
}

CASE(sigtimedwait_names_the_sender_and_gives_up) {
  siginfo_t information;
  sigset_t set = block(SIGUSR1);
  FAILS(sigtimedwait(&set, 0, &MS(0)), EAGAIN);
  FAILS(sigtimedwait(&set, 0, &MS(2)), EAGAIN);
  FAILS(sigtimedwait(&set, 0, &(struct timespec){ -1 }), EINVAL);
  int child = CHILD(usleep(2000); kill(getppid(), SIGUSR1));
  CHECK(sigwaitinfo(&set, &information) == SIGUSR1 && information.si_pid == child);
}

CASE(every_signal_reaches_its_handler) {
  handle(SIGSTKFLT, 0);
  raise(SIGSTKFLT);
  CHECK(handled == 1);
}

CASE(a_blocked_signal_survives_the_start_of_a_program) {
  CHECK(status_of(CHILD(block(SIGUSR1); raise(SIGUSR1); execlp("grep", "grep", "-q", "SigPnd.*200", "/proc/self/status", NULL)), 0) == 0);
}

CASE(a_signal_during_the_start_of_a_program_is_not_lost) {
  for (int i = 0; i < 12; i++) {
    int child = CHILD(execl("/bin/sleep", "sleep", "100", NULL));
    for (int turns = i; turns > 0; turns--) sched_yield();
    kill(child, SIGTERM);
    CHECK(WTERMSIG(status_of(child, 0)) == SIGTERM);
  }
}

static void *read_own_signal(void *file) {
  struct signalfd_siginfo got;
  CHECK(poll(&(struct pollfd){ *(int *)file, POLLIN }, 1, -1) == 1);
  CHECK(read(*(int *)file, &got, sizeof got) == sizeof got && got.ssi_signo == SIGUSR1);
  return 0;
}

CASE(a_signalfd_has_the_signals_of_its_reader) {
  sigset_t set = block(SIGUSR1);
  int file = signalfd(-1, &set, 0);
  pthread_t reader = start(read_own_signal, &file);
  usleep(1000);
  pthread_kill(reader, SIGUSR1);
  CHECK(poll(&(struct pollfd){ file, POLLIN }, 1, 0) == 0);
  pthread_join(reader, 0);
  int child = CHILD(read_own_signal(&file));
  kill(child, SIGUSR1);
  CHECK(status_of(child, 0) == 0);
}

static void *count_for_ever(void *counter) { for (;; usleep(100)) ++*(volatile int *)counter; }

CASE(a_stopped_process_stands_still_until_it_is_continued) {
  volatile int *counter = shared();
  int child = CHILD(start(count_for_ever, (void *)counter); start(pause_for_ever, 0); start(call_for_ever, 0); pause());
  while (!*counter) usleep(100);
  for (int i = 0; i < 3; i++) {
    kill(child, SIGSTOP);
    int status = status_of(child, WUNTRACED), before = *counter;
    CHECK(WIFSTOPPED(status) && WSTOPSIG(status) == SIGSTOP);
    usleep(3000);
    CHECK(*counter == before);
    kill(child, SIGCONT);
    CHECK(WIFCONTINUED(status_of(child, WCONTINUED)));
    while (*counter == before) usleep(100);
  }
  kill(child, SIGSTOP);
  status_of(child, WUNTRACED);
  kill(child, SIGKILL);
  CHECK(WTERMSIG(status_of(child, 0)) == SIGKILL);
}

CASE(a_parent_gets_a_signal_for_a_stop_and_for_its_end) {
  siginfo_t information;
  sigset_t set = block(SIGCHLD);
  int child = CHILD(setpgid(0, 0); raise(SIGTSTP); pause());
  CHECK(sigwaitinfo(&set, &information) == SIGCHLD && information.si_code == CLD_STOPPED);
  kill(child, SIGCONT);
  CHECK(sigwaitinfo(&set, &information) == SIGCHLD && information.si_code == CLD_CONTINUED);
  kill(child, SIGKILL);
}

// However long the stop lasts, the child is done soon after it: its timeout has passed meanwhile.
CASE(a_timeout_goes_on_during_a_stop) {
  volatile int *began = shared();
  int child = CHILD(*began = 1; CHECK(poll(0, 0, 300) == 0));
  while (!*began) usleep(1000);
  usleep(1000);
  kill(child, SIGSTOP);
  usleep(300000);
  long continued = now(CLOCK_MONOTONIC);
  kill(child, SIGCONT);
  CHECK(status_of(child, 0) == 0);
  CHECK(!getenv("SIMULATED") || now(CLOCK_MONOTONIC) - continued < 5);
}

CASE(a_stopped_group_without_a_parent_is_hung_up) {
  CHECK(pipe(ends) == 0);
  CHILD(status_of(CHILD(setpgid(0, 0); signal(SIGHUP, write_at_third); handled = 2; raise(SIGSTOP)), WUNTRACED));
  close(ends[1]);
  CHECK(read(ends[0], &byte, 1) == 1);
}

CASE(a_signal_for_a_group_reaches_its_members_only) {
  int first = CHILD(pause()), second = CHILD(pause()), other = CHILD(pause());
  CHECK(setpgid(first, first) == 0 && setpgid(second, first) == 0 && getpgid(second) == first && getsid(second) == getpid());
  CHECK(killpg(first, SIGTERM) == 0);
  CHECK(waitpid(-first, 0, 0) > 0 && waitpid(-first, 0, 0) > 0);
  FAILS(killpg(first, 0), ESRCH);
  CHECK(waitpid(other, 0, WNOHANG) == 0);
  kill(other, SIGKILL);
}

CASE(a_child_can_ask_to_die_with_its_parent_and_a_reaper_sees_it) {
  volatile int *orphan = shared();
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  for (int signal = SIGKILL; signal <= SIGUSR1; signal++) {
    *orphan = 0;
    status_of(CHILD(CHILD(prctl(PR_SET_PDEATHSIG, signal); start(pause_for_ever, 0); *orphan = getpid(); pause()); while (!*orphan) usleep(100)), 0);
    CHECK(WTERMSIG(status_of(*orphan, 0)) == signal);
  }
}

CASE(a_pidfd_is_signalled_polled_and_awaited) {
  siginfo_t information;
  int child = CHILD(pause()), file = syscall(SYS_pidfd_open, child, 0);
  struct pollfd ended = { file, POLLIN };
  CHECK(file >= 0 && poll(&ended, 1, 1) == 0);
  FAILS(waitid(P_PIDFD, syscall(SYS_pidfd_open, child, O_NONBLOCK), &information, WEXITED), EAGAIN);
  CHECK(syscall(SYS_pidfd_send_signal, file, SIGTERM, 0, 0) == 0 && poll(&ended, 1, -1) == 1);
  CHECK(poll(&(struct pollfd){ syscall(SYS_pidfd_open, child, 0), POLLIN }, 1, 0) == 1);
  CHECK(waitid(P_PIDFD, file, &information, WEXITED) == 0 && information.si_pid == child && information.si_status == SIGTERM);
  FAILS(syscall(SYS_pidfd_send_signal, file, SIGTERM, 0, 0), ESRCH);
  FAILS(syscall(SYS_pidfd_open, child, 0), ESRCH);
}

CASE(clone_gives_a_pidfd_and_a_folder_of_proc_will_do) {
  char path[32];
  int file = -1, child = syscall(SYS_clone, CLONE_PIDFD | SIGCHLD, 0, &file, 0, 0);
  if (!child) _exit(pause());
  CHECK(poll(&(struct pollfd){ file, POLLIN }, 1, 1) == 0);
  sprintf(path, "/proc/%d", child);
  CHECK(syscall(SYS_pidfd_send_signal, open(path, O_RDONLY), SIGKILL, 0, 0) == 0);
  CHECK(poll(&(struct pollfd){ file, POLLIN }, 1, -1) == 1 && syscall(SYS_waitid, P_PIDFD, file, 0, WEXITED, 0) == 0);
}

static long used(struct rusage *usage) {
  return (usage->ru_utime.tv_sec + usage->ru_stime.tv_sec) * 1000 + (usage->ru_utime.tv_usec + usage->ru_stime.tv_usec) / 1000;
}

CASE(the_usage_of_children_counts_once_they_are_awaited) {
  struct rusage usage;
  struct tms ticks;
  int child = CHILD(compute(20); status_of(CHILD(compute(20)), 0));
  CHECK(getrusage(RUSAGE_CHILDREN, &usage) == 0 && used(&usage) == 0);
  CHECK(wait4(child, 0, 0, &usage) == child && used(&usage) >= 39);
  CHECK(getrusage(RUSAGE_CHILDREN, &usage) == 0 && used(&usage) >= 39);
  CHECK(times(&ticks) != -1 && ticks.tms_cutime + ticks.tms_cstime >= 2);
  FAILS(getrusage(7, &usage), EINVAL);
}

CASE(priorities_are_checked_and_inherited) {
  struct sched_param none = {0}, some = {5};
  struct { unsigned size, policy; unsigned long flags; int nice; unsigned level; unsigned long rest[3]; } attributes;
  CHECK(setpriority(PRIO_PROCESS, 0, 99) == 0 && getpriority(PRIO_PROCESS, getpid()) == 19);
  FAILS(setpriority(7, 0, 19), EINVAL);
  FAILS(sched_getscheduler(-1), EINVAL);
  FAILS(sched_setscheduler(0, SCHED_BATCH, &some), EINVAL);
  FAILS(sched_setscheduler(0, SCHED_FIFO, &none), EINVAL);
  FAILS(sched_setparam(0, &some), EINVAL);
  CHECK(sched_setscheduler(0, SCHED_BATCH | SCHED_RESET_ON_FORK, &none) == 0);
  CHECK(sched_getscheduler(0) == (SCHED_BATCH | SCHED_RESET_ON_FORK));
  CHECK(sched_getparam(0, &some) == 0 && some.sched_priority == 0);
  FAILS(syscall(SYS_sched_getattr, 0, &attributes, 8, 0), EINVAL);
  CHECK(syscall(SYS_sched_getattr, 0, &attributes, sizeof attributes, 0) == 0);
  CHECK(attributes.size == 48 && attributes.policy == SCHED_BATCH && attributes.flags == 1 && attributes.nice == 19);
  attributes.policy = SCHED_OTHER;
  CHECK(syscall(SYS_sched_setattr, 0, &attributes, 0) == 0);
  FAILS(syscall(SYS_ioprio_set, 1, 0, 7 << 13), EINVAL);
  CHECK(syscall(SYS_ioprio_set, 1, 0, 2 << 13 | 6) == 0);
  CHECK(status_of(CHILD(CHECK(getpriority(PRIO_PROCESS, 0) == 19 && sched_getscheduler(0) == SCHED_OTHER);
                        CHECK(syscall(SYS_ioprio_get, 1, 0) == (2 << 13 | 6))), 0) == 0);
}

CASE(the_priority_of_a_group_is_that_of_its_best_member) {
  int one = CHILD(pause()), other = CHILD(pause()), outside = CHILD(pause());
  CHECK(setpgid(one, one) == 0 && setpgid(other, one) == 0);
  int own = getpriority(PRIO_PROCESS, 0);
  CHECK(setpriority(PRIO_PROCESS, one, 19) == 0 && getpriority(PRIO_PGRP, one) == own);
  CHECK(setpriority(PRIO_PGRP, one, 19) == 0 && getpriority(PRIO_PGRP, one) == 19);
  CHECK(getpriority(PRIO_PROCESS, other) == 19 && getpriority(PRIO_PROCESS, outside) == own);
  CHECK(getpriority(PRIO_USER, 0) <= own);
  FAILS(setpriority(PRIO_PGRP, other, 19), ESRCH);
  CHECK(syscall(SYS_ioprio_set, 2, one, 2 << 13 | 6) == 0 && syscall(SYS_ioprio_get, 1, other) == (2 << 13 | 6));
  CHECK(syscall(SYS_ioprio_set, 1, other, 2 << 13 | 5) == 0 && syscall(SYS_ioprio_get, 2, one) == (2 << 13 | 5));
  CHECK(kill(-one, SIGKILL) == 0 && kill(outside, SIGKILL) == 0);
}

CASE(affinity_is_checked_and_inherited) {
  cpu_set_t set, same;
  CPU_ZERO(&set);
  FAILS(sched_setaffinity(0, sizeof set, &set), EINVAL);
  FAILS(sched_getaffinity(-1, sizeof set, &set), ESRCH);
  int own = sched_getcpu();
  CPU_SET(own, &set);
  CHECK(sched_setaffinity(0, sizeof set, &set) == 0);
  CHECK(status_of(CHILD(sched_getaffinity(0, sizeof same, &same); CHECK(CPU_EQUAL(&set, &same) && sched_getcpu() == own)), 0) == 0);
}
