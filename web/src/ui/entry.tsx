import type { ComponentChildren } from "preact";

export function Panel({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section class="panel">
      <h2 dir="auto">{title}</h2>
      {children}
    </section>
  );
}

interface EntryProps {
  title: string;
  about?: ComponentChildren;
  picture?: ComponentChildren;
  children?: ComponentChildren;
}

/** A line of a short list, such as a device with its buttons. It belongs in a `ul.entries`. */
export function Entry({ title, about, picture, children }: EntryProps) {
  return (
    <li>
      {picture}
      <span class="words">
        <span class="title" dir="auto">
          {title}
        </span>
        {about && (
          <span class="about" dir="auto">
            {about}
          </span>
        )}
      </span>
      {children}
    </li>
  );
}
