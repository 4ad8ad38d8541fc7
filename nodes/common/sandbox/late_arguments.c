/* hearth-sandbox preloads this into a program whose last argument is `-arguments-from=N`. Once its
 * libraries are loaded, the program writes one byte to descriptor N, and reads the arguments that
 * replace that one until the descriptor's end. Each of them ends with a zero byte. */

#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { text_bytes_max = 1 << 18 };

typedef int Main(int argc, char** argv, char** environment);
typedef int Start(Main* main, int argc, char** argv, void* init, void* fini, void* loader_fini,
                  void* stack_end);

static Main* program_main;
static char text[text_bytes_max];
static char* arguments[text_bytes_max];

/* Returns zero if the text is too long, or its sender has gone without sending any. */
static size_t receive_text(int channel) {
  size_t size = 0;
  ssize_t count = write(channel, "", 1);
  while (count > 0) {
    count = read(channel, text + size, sizeof text - size);
    size += count > 0 ? (size_t)count : 0;
  }
  close(channel);
  return count == 0 && size > 0 && size < sizeof text / 2 && text[size - 1] == 0 ? size : 0;
}

static int main_with_late_arguments(int argc, char** argv, char** environment) {
  static const char marker[] = "-arguments-from=";
  if (strncmp(argv[argc - 1], marker, sizeof marker - 1) != 0) {
    return program_main(argc, argv, environment); /* A wrapper has received them. */
  }
  const size_t size = receive_text((int)strtol(argv[argc - 1] + sizeof marker - 1, NULL, 10));
  if (size == 0 || argc > text_bytes_max / 2) {
    return EXIT_FAILURE;
  }
  int count = 0;
  for (; count < argc - 1; ++count) {
    arguments[count] = argv[count];
  }
  for (char* word = text; word < text + size; word += strlen(word) + 1) {
    arguments[count++] = word;
  }
  return program_main(count, arguments, environment);
}

/* The C library's entry point, which runs the program's constructors and then calls `main`. */
Start start_with_late_arguments __asm__("__libc_start_main");

/* NOLINTNEXTLINE(readability-function-size): the C library fixes the parameters. */
int start_with_late_arguments(Main* main, int argc, char** argv, void* init, void* fini,
                              void* loader_fini, void* stack_end) {
  union {
    void* symbol;
    Start* call;
  } start = {dlsym(RTLD_NEXT, "__libc_start_main")};
  program_main = main;
  return start.call(main_with_late_arguments, argc, argv, init, fini, loader_fini, stack_end);
}
