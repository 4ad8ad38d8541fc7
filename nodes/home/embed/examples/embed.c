/* Serves a folder of media until standard input ends.
 *     cc embed.c -o embed $(pkg-config --cflags --libs hearth-home) */
#include <hearth/home.h>
#include <stdio.h>

int main(int argc, char** argv) {
  hearth_home* home = NULL;
  hearth_status* status = NULL;
  if (argc != 3) {
    fputs("usage: embed DATA_DIR MEDIA_DIR\n", stderr);
    return 2;
  }
  if (hearth_home_create(argv[1], &home) != HEARTH_OK ||
      hearth_home_add_folder(home, argv[2]) != HEARTH_OK || hearth_home_start(home) != HEARTH_OK ||
      hearth_home_get_status(home, &status) != HEARTH_OK) {
    fprintf(stderr, "embed: %s\n", hearth_last_error());
    hearth_home_destroy(home);
    return 1;
  }
  puts(status->login_link);
  fflush(stdout);
  hearth_status_free(status);

  while (getchar() != EOF) {
    /* The home runs on its own threads. A real program would also poll hearth_home_event_fd. */
  }

  int failed = 0;
  for (hearth_event* event; hearth_home_next_event(home, 0, &event) == HEARTH_OK;) {
    if (event->type == HEARTH_EVENT_ERROR) {
      fprintf(stderr, "embed: %s\n", event->message);
      failed = 1;
    }
    hearth_event_free(event);
  }
  hearth_home_destroy(home);
  return failed;
}
