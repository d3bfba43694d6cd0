#include "cases.h"

static int words[2];
static volatile int locked;

static long futex(int *word, int operation, int value, long fourth, int *second, int third) {
  return syscall(SYS_futex, word, operation, value, fourth, second, third);
}

static pthread_mutex_t *mutex(int robustness, int protocol) {
  pthread_mutexattr_t wishes;
  pthread_mutex_t *lock = shared();
  pthread_mutexattr_init(&wishes);
  pthread_mutexattr_setpshared(&wishes, PTHREAD_PROCESS_SHARED);
  pthread_mutexattr_setrobust(&wishes, robustness);
  pthread_mutexattr_setprotocol(&wishes, protocol);
  CHECK(pthread_mutex_init(lock, &wishes) == 0);
  return lock;
}

static void *end_as_owner(void *lock) { pthread_mutex_lock(lock); locked = 1; usleep(2000); return 0; }

static void recover(pthread_mutex_t *lock) {
  CHECK(pthread_mutex_lock(lock) == EOWNERDEAD && pthread_mutex_consistent(lock) == 0 && pthread_mutex_unlock(lock) == 0);
}

CASE(a_robust_lock_outlives_a_thread) {
  for (int protocol = PTHREAD_PRIO_NONE; protocol <= PTHREAD_PRIO_INHERIT; protocol++) {
    pthread_mutex_t *lock = mutex(PTHREAD_MUTEX_ROBUST, protocol);
    pthread_join(start(end_as_owner, lock), 0);
    recover(lock);
    locked = 0;
    start(end_as_owner, lock);
    while (!locked) usleep(100);
    recover(lock);
  }
}

CASE(a_robust_lock_outlives_a_process_however_it_ends) {
  int signals[] = { 0, SIGTERM, SIGKILL };
  for (int i = 0; i < 6; i++) {
    pthread_mutex_t *lock = mutex(PTHREAD_MUTEX_ROBUST, i < 3 ? PTHREAD_PRIO_NONE : PTHREAD_PRIO_INHERIT);
    volatile int *has = shared();
    CHILD(pthread_mutex_lock(lock); *has = 1; usleep(2000); kill(getpid(), signals[i % 3]));
    while (!*has) usleep(100);
    recover(lock);
  }
}

static void *add(void *lock) {
  for (int i = 0; i < 20; i++) {
    CHECK(pthread_mutex_lock(lock) == 0);
    int before = locked;
    usleep(10);
    locked = before + 1;
    CHECK(pthread_mutex_unlock(lock) == 0);
  }
  return 0;
}

CASE(a_lock_with_inheritance_excludes) {
  pthread_mutex_t *lock = mutex(PTHREAD_MUTEX_STALLED, PTHREAD_PRIO_INHERIT);
  pthread_t one = start(add, lock), other = start(add, lock);
  add(lock);
  pthread_join(one, 0);
  pthread_join(other, 0);
  CHECK(locked == 60);
}

CASE(a_lock_with_inheritance_knows_its_owner) {
  int *word = shared();
  CHECK(futex(word, FUTEX_LOCK_PI, 0, 0, 0, 0) == 0 && *word == gettid());
  FAILS(futex(word, FUTEX_LOCK_PI, 0, 0, 0, 0), EDEADLK);
  CHECK(status_of(CHILD(
    FAILS(futex(word, FUTEX_UNLOCK_PI, 0, 0, 0, 0), EPERM);
    FAILS(futex(word, FUTEX_TRYLOCK_PI, 0, 0, 0, 0), EAGAIN);
    FAILS(futex(word, FUTEX_LOCK_PI, 0, (long)&MS(now(CLOCK_REALTIME) + 3), 0, 0), ETIMEDOUT)), 0) == 0);
  CHECK(futex(word, FUTEX_UNLOCK_PI, 0, 0, 0, 0) == 0 && *word == 0);
}

static void *wait_for_lock(void *unused) {
  CHECK(futex(words, FUTEX_WAIT_REQUEUE_PI, 0, 0, words + 1, 0) == 0 && (words[1] & FUTEX_TID_MASK) == gettid());
  return 0;
}

CASE(a_waiter_is_moved_to_a_lock_with_inheritance) {
  pthread_t waiter = start(wait_for_lock, 0);
  words[1] = gettid();
  while (futex(words, FUTEX_CMP_REQUEUE_PI, 1, 0, words + 1, 0) == 0) usleep(100);
  CHECK(futex(words + 1, FUTEX_UNLOCK_PI, 0, 0, 0, 0) == 0);
  pthread_join(waiter, 0);
}

static void *wait_with_bits(void *bits) { CHECK(futex(words, FUTEX_WAIT_BITSET, 0, 0, 0, (long)bits) == 0); return 0; }

CASE(waiters_are_counted_moved_and_woken_by_their_bits) {
  pthread_t one = start(wait_with_bits, (void *)1), other = start(wait_with_bits, (void *)2);
  while (futex(words, FUTEX_REQUEUE, 0, 9, words, 0) < 2) usleep(100);
  CHECK(futex(words, FUTEX_WAKE_BITSET, 9, 0, 0, 2) == 1);
  pthread_join(other, 0);
  FAILS(futex(words, FUTEX_CMP_REQUEUE, 0, 1, words + 1, 5), EAGAIN);
  CHECK(futex(words, FUTEX_CMP_REQUEUE, 0, 1, words + 1, 0) == 1 && futex(words, FUTEX_WAKE, 1, 0, 0, 0) == 0);
  CHECK(futex(words, FUTEX_WAKE_OP, 1, 1, words + 1, FUTEX_OP(FUTEX_OP_ADD, 3, FUTEX_OP_CMP_EQ, 0)) == 1 && words[1] == 3);
  pthread_join(one, 0);
}

CASE(processes_meet_at_a_shared_futex_with_two_addresses) {
  int file = memfd_create("futex", 0);
  CHECK(ftruncate(file, 4096) == 0);
  int *one = mmap(0, 4096, 3, MAP_SHARED, file, 0), *other = mmap(0, 4096, 3, MAP_SHARED, file, 0);
  int child = CHILD(CHECK(futex(one, FUTEX_WAIT, 0, 0, 0, 0) == 0));
  while (futex(other, FUTEX_WAKE, 0, 0, 0, 0) == 0) usleep(100);
  CHECK(status_of(child, 0) == 0);
}

static void *wake_the_second(void *unused) {
  while (futex(words + 1, FUTEX_WAKE_PRIVATE, 1, 0, 0, 0) == 0) usleep(100);
  return 0;
}

CASE(a_thread_waits_at_several_futexes) {
  struct futex_waitv both[] = { { 0, (long)words, FUTEX_32 }, { 0, (long)(words + 1), FUTEX_32 | FUTEX_PRIVATE_FLAG } };
  if (syscall(SYS_futex_waitv, both, 0, 0, 0, 0) < 0 && errno == ENOSYS && !getenv("SIMULATED")) return;
  FAILS(syscall(SYS_futex_waitv, both, 2, 0, &MS(1), CLOCK_MONOTONIC), ETIMEDOUT);
  pthread_t waker = start(wake_the_second, 0);
  CHECK(syscall(SYS_futex_waitv, both, 2, 0, 0, 0) == 1 && futex(words, FUTEX_WAKE, 1, 0, 0, 0) == 0);
  pthread_join(waker, 0);
  both[1].val = 1;
  FAILS(syscall(SYS_futex_waitv, both, 2, 0, 0, 0), EAGAIN);
  both[1].flags = 0;
  FAILS(syscall(SYS_futex_waitv, both, 2, 0, 0, 0), EINVAL);
}

CASE(bad_arguments_are_refused) {
  FAILS(futex((int *)8, FUTEX_WAKE, 1, 0, 0, 0), EFAULT);
  FAILS(futex(words, FUTEX_CMP_REQUEUE, 1, 1, (int *)8, 0), EFAULT);
  CHECK(futex((int *)8, FUTEX_WAKE_PRIVATE, 1, 0, 0, 0) == 0);
  FAILS(futex((int *)((char *)words + 1), FUTEX_WAKE, 1, 0, 0, 0), EINVAL);
  FAILS(futex(words, FUTEX_WAIT_BITSET, 0, 0, 0, 0), EINVAL);
  FAILS(futex(words, FUTEX_WAIT, 0, (long)&(struct timespec){ 0, 1000000000 }, 0, 0), EINVAL);
  FAILS(futex((int *)8, FUTEX_WAIT_PRIVATE, 0, 0, 0, 0), EFAULT);
  FAILS(futex(words, FUTEX_WAKE | FUTEX_CLOCK_REALTIME, 1, 0, 0, 0), ENOSYS);
  FAILS(futex(words, FUTEX_REQUEUE, -1, 0, words + 1, 0), EINVAL);
  FAILS(futex(words, 99, 0, 0, 0, 0), ENOSYS);
}
