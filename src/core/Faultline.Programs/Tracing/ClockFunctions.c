// Clock functions for the vDSO of a traced program: they read and advance the virtual time in a page of the program.
#include <sys/syscall.h>
struct page { long now, reads, real, boot; };
#ifdef __aarch64__
#define PAGE ((volatile struct page *)0xaaaa00000000)
#else
#define PAGE ((volatile struct page *)0x550000000000)
#endif
#define ALIGNED __attribute__((noinline, used, aligned(16)))
static inline long call(long number, long a, long b) {
#ifdef __aarch64__
  register long r __asm__("x0") = a, second __asm__("x1") = b, wanted __asm__("x8") = number;
  __asm__ volatile("svc 0" : "+r"(r) : "r"(second), "r"(wanted) : "memory");
#else
  long r;
  __asm__ volatile("syscall" : "=a"(r) : "0"(number), "D"(a), "S"(b) : "rcx", "r11", "memory");
#endif
  return r;
}
static inline long tick(void) {
  long now = PAGE->now + (PAGE->reads++ < 16 ? 1000 : 3000);
  PAGE->now = now;
  return now;
}
ALIGNED long clock_gettime(unsigned clock, long *time) {
  if (clock > 7 || clock == 2 || clock == 3 || PAGE->reads >= 1000) return call(SYS_clock_gettime, clock, (long)time);
  long now = tick() + (clock == 0 || clock == 5 ? PAGE->real : PAGE->boot);
  time[0] = (unsigned long)now / 1000000000;
  time[1] = (unsigned long)now % 1000000000;
  return 0;
}
ALIGNED long gettimeofday(long *time, int *zone) {
  if (!time || zone || PAGE->reads >= 1000) return call(SYS_gettimeofday, (long)time, (long)zone);
  long now = tick() + PAGE->real;
  time[0] = (unsigned long)now / 1000000000;
  time[1] = (unsigned long)now % 1000000000 / 1000;
  return 0;
}
