// Three threads that sleep for up to an hour.
#include <pthread.h>
#include <stdio.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

static void *work(void *none) {
  unsigned seconds;
  if (getrandom(&seconds, sizeof seconds, 0) > 0) sleep(seconds % 3600);
  printf("hello %ld %p\n", time(0), (void *)&seconds);
  return none;
}

int main(void) {
  pthread_t threads[3];
  for (int i = 0; i < 3; i++) pthread_create(&threads[i], 0, work, 0);
  for (int i = 0; i < 3; i++) pthread_join(threads[i], 0);
}
