#include "cases.h"

CASE(timers_of_processor_time_count_only_that) {
  int signals[] = { [ITIMER_VIRTUAL] = SIGVTALRM, [ITIMER_PROF] = SIGPROF };
  for (int which = ITIMER_VIRTUAL; which <= ITIMER_PROF; which++) {
    struct itimerval left = { { 9, 9 }, { 9, 9 } };
    CHECK(getitimer(which, &left) == 0 && !timerisset(&left.it_value) && !timerisset(&left.it_interval));
    handled = 0;
    handle(signals[which], 0);
    setitimer(which, &(struct itimerval){ .it_value.tv_usec = 50000 }, 0);
    CHECK(usleep(60000) == 0 && !handled);
    while (!handled) now(CLOCK_MONOTONIC);
  }
}

CASE(a_loop_without_calls_uses_processor_time) {
  handle(SIGPROF, 0);
  setitimer(ITIMER_PROF, &(struct itimerval){ .it_value.tv_usec = 30000 }, 0);
  while (!handled) {}
  CHECK(now(CLOCK_THREAD_CPUTIME_ID) >= 15);
}

static void *work(void *unused) { compute(40); handled = 1; pause(); return 0; }

CASE(each_thread_and_process_has_its_processor_time) {
  clockid_t clock;
  struct timespec time;
  pthread_t worker = start(work, 0);
  CHECK(clock_nanosleep(CLOCK_PROCESS_CPUTIME_ID, 0, &MS(10), 0) == 0);
  while (!handled) usleep(20000);
  CHECK(pthread_getcpuclockid(worker, &clock) == 0 && now(clock) >= 40);
  CHECK(now(CLOCK_PROCESS_CPUTIME_ID) + 1 >= now(clock) + now(CLOCK_THREAD_CPUTIME_ID) - 1);
  int child = CHILD(compute(10); pause());
  CHECK(clock_getcpuclockid(child, &clock) == 0);
  while (now(clock) < 10) usleep(1000);
  kill(child, SIGKILL);
  status_of(child, 0);
  FAILS(clock_gettime(clock, &time), EINVAL);
}

CASE(a_timer_counts_overruns_while_its_signal_is_pending) {
  timer_t timer;
  siginfo_t information;
  sigset_t set = block(SIGRTMIN);
  struct sigevent wish = { .sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGRTMIN, .sigev_value.sival_int = 7 };
  CHECK(timer_create(CLOCK_MONOTONIC, &wish, &timer) == 0);
  timer_settime(timer, TIMER_ABSTIME, &(struct itimerspec){ MS(10000), MS(now(CLOCK_MONOTONIC) - 35000) }, 0);
  CHECK(sigwaitinfo(&set, &information) == SIGRTMIN && information.si_value.sival_int == 7);
  CHECK(timer_getoverrun(timer) == 3);
  timer_settime(timer, 0, &(struct itimerspec){ MS(1), MS(1) }, 0);
  usleep(10500);
  CHECK(sigwaitinfo(&set, 0) == SIGRTMIN && timer_getoverrun(timer) >= 8);
}

CASE(a_timerfd_counts_from_a_time_in_the_past) {
  long expirations;
  int file = timerfd_create(CLOCK_REALTIME, 0);
  timerfd_settime(file, TFD_TIMER_ABSTIME, &(struct itimerspec){ MS(100000), MS(now(CLOCK_REALTIME) - 250000) }, 0);
  CHECK(read(file, &expirations, 8) == 8 && expirations == 3);
}

CASE(a_new_program_keeps_the_alarm_and_no_other_timer) {
  timer_t timer;
  struct sigevent wish = { .sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGUSR1 };
  int status = status_of(CHILD(
    block(SIGUSR1);
    timer_create(CLOCK_THREAD_CPUTIME_ID, &wish, &timer);
    timer_settime(timer, 0, &(struct itimerspec){ .it_value = MS(100000) }, 0);
    ualarm(20000, 0);
    execl("/bin/sleep", "sleep", "infinity", NULL)), 0);
  CHECK(WTERMSIG(status) == SIGALRM);
}

CASE(the_clock_says_the_same_in_each_way) {
  struct timex state = {};
  long before = now(CLOCK_REALTIME) / 1000;
  CHECK(adjtimex(&state) >= 0 && state.time.tv_sec >= before && state.time.tv_sec <= now(CLOCK_REALTIME) / 1000);
}

CASE(bad_arguments_are_refused) {
  timer_t timer;
  struct timespec time;
  struct itimerval value = {};
  int file = timerfd_create(CLOCK_MONOTONIC, 0);
  FAILS(setitimer(-1, &value, 0), EINVAL);
  FAILS(getitimer(3, &value), EINVAL);
  FAILS(setitimer(ITIMER_REAL, &(struct itimerval){ .it_value.tv_usec = 1000000 }, 0), EINVAL);
  FAILS(nanosleep(&(struct timespec){ 0, -1 }, 0), EINVAL);
  FAILS(syscall(SYS_nanosleep, 8, 0), EFAULT);
  FAILS(clock_gettime(99, &time), EINVAL);
  CHECK(clock_nanosleep(CLOCK_MONOTONIC_RAW, 0, &MS(1), 0) == EOPNOTSUPP);
  FAILS(timer_create(99, 0, &timer), EINVAL);
  FAILS(timer_create(CLOCK_MONOTONIC, &(struct sigevent){ .sigev_signo = 99 }, &timer), EINVAL);
  FAILS(syscall(SYS_timer_delete, 5), EINVAL);
  FAILS(timerfd_settime(file, 4, &(struct itimerspec){}, 0), EINVAL);
  FAILS(timerfd_settime(file, 0, &(struct itimerspec){ { -1 } }, 0), EINVAL);
  FAILS(timerfd_settime(1, 0, &(struct itimerspec){}, 0), EINVAL);
  FAILS(timerfd_gettime(99, &(struct itimerspec){}), EBADF);
}
