/* hearth-sandbox preloads this into a program that cannot open its inputs again, as under Landlock
 * on a stacked file system. Opening /proc/self/fd/N then gives a copy of the inherited descriptor.
 * Copies share one position, and FFmpeg may open a file twice, so each keeps a position of its own
 * here. FFmpeg's protocol "fd" would share it, and needs version 6. */

#include <linux/fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { copies_max = 4096 };

/* By descriptor. Only one thread at a time uses an input. */
static struct {
  int is_open;
  off_t position;
} copies[copies_max];

static int is_copy(int fd) {
  return fd >= 0 && fd < copies_max && copies[fd].is_open;
}

/* The sandbox lets no file be created, so the mode is not needed. */
int open(const char* path, int flags, ...) {
  static const char inherited[] = "/proc/self/fd/";
  if (strncmp(path, inherited, sizeof inherited - 1) != 0) {
    return (int)syscall(SYS_openat, AT_FDCWD, path, flags, 0);
  }
  const int fd = dup((int)strtol(path + sizeof inherited - 1, NULL, 10));
  if (fd >= 0 && fd < copies_max) {
    copies[fd].is_open = 1;
    copies[fd].position = 0;
  }
  return fd;
}

ssize_t read(int fd, void* buf, size_t nbytes) {
  if (!is_copy(fd)) {
    return syscall(SYS_read, fd, buf, nbytes);
  }
  const ssize_t count = pread(fd, buf, nbytes, copies[fd].position);
  copies[fd].position += count > 0 ? count : 0;
  return count;
}

off_t lseek(int fd, off_t offset, int whence) {
  if (is_copy(fd) && whence == SEEK_CUR) {
    offset += copies[fd].position;
    whence = SEEK_SET;
  }
  const off_t position = syscall(SYS_lseek, fd, offset, whence);
  if (is_copy(fd) && position >= 0) {
    copies[fd].position = position;
  }
  return position;
}

int close(int fd) {
  if (is_copy(fd)) {
    copies[fd].is_open = 0;
  }
  return (int)syscall(SYS_close, fd);
}

int open64(const char* path, int flags, ...) __attribute__((alias("open")));
off_t lseek64(int fd, off_t offset, int whence) __attribute__((alias("lseek"), nothrow));
