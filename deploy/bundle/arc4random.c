/* The two functions of glibc 2.36 that bundled libraries use. Like glibc's, they ask the kernel. */

#include <stdint.h>
#include <stdlib.h>
#include <sys/random.h>

void arc4random_buf(void* buf, size_t size) {
  const size_t piece = 256; /* The limit of getentropy(3). */
  for (size_t done = 0; done < size; done += piece) {
    if (getentropy((char*)buf + done, size - done < piece ? size - done : piece) != 0) {
      abort();
    }
  }
}

uint32_t arc4random(void) {
  uint32_t value = 0;
  arc4random_buf(&value, sizeof value);
  return value;
}
