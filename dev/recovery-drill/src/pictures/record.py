"""Runs a command in a terminal, and draws what a person sees there as an animated SVG.

usage: record.py PICTURE.svg FIRST_TEXT COMMAND [ARGUMENT...]

The picture begins when the command prints FIRST_TEXT. The command gets no input.
Paths below the working folder are shown relative to it.
"""
import fcntl
import os
import pty
import select
import struct
import sys
import termios
import time
from xml.sax.saxutils import escape

import pyte

COLUMNS, ROWS = 80, 50
CHARACTER, LINE, MARGIN = 7.85, 17, 14
SETTLED = 0.3  # seconds without output after which a frame is complete
TO_READ = 0.3  # seconds for each new line
TICK, LONGEST, LAST = 0.15, 8.0, 8.0  # seconds that a frame is shown

STYLE = """
rect { fill: #10151f }
text { font: 13px "DejaVu Sans Mono", Menlo, Consolas, monospace; fill: #d7dde8; white-space: pre }
"""


def frames(first, command):
    """Each state of the screen that stood still, with the time when it appeared."""
    screen = pyte.Screen(COLUMNS, ROWS)
    stream = pyte.ByteStream(screen)
    pid, terminal = pty.fork()
    if pid == 0:
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.execvp(command[0], command)
    fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("HHHH", ROWS, COLUMNS, 0, 0))
    seen = []
    skipped = b""

    def keep():
        lines = [line.rstrip() for line in screen.display]
        if any(lines) and (not seen or seen[-1][1] != lines):
            seen.append((time.monotonic(), lines))

    while True:
        ready, _, _ = select.select([terminal], [], [], SETTLED)
        if not ready:
            keep()
            continue
        try:
            output = os.read(terminal, 65536)
        except OSError:  # Linux ends a terminal that nobody writes to any more in this way.
            output = b""
        if not output:
            break
        if first not in skipped:
            skipped += output
            output = b"".join(skipped.partition(first)[1:])
        stream.feed(output.replace(os.getcwdb() + b"/", b""))
    keep()
    return seen, os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])


def shown(seen):
    """How long each frame is shown: a wait passes quickly, and new lines stay to be read."""
    times = []
    for (_, before), (at, lines), (until, _) in zip([(0, [])] + seen, seen, seen[1:]):
        news = len(set(lines) - set(before))
        times.append(TICK if news <= 1 else min(max(until - at, news * TO_READ), LONGEST))
    return times + [LAST]


def drawing(seen):
    """All frames beside each other; an animation moves one after the other into the picture."""
    width, height = round(COLUMNS * CHARACTER + 2 * MARGIN), ROWS * LINE + 2 * MARGIN
    times = shown(seen)
    whole = sum(times)
    known, steps, groups, start = {}, [], [], 0.0
    for index, ((_, lines), duration) in enumerate(zip(seen, times)):
        steps.append(f"{100 * start / whole:.3f}% {{ transform: translateX({-index * width}px) }}")
        start += duration
        uses = [
            f'<use href="#l{known.setdefault(line, len(known))}" y="{MARGIN + (row + 1) * LINE - 4}"/>'
            for row, line in enumerate(lines)
            if line
        ]
        groups.append(f'<g transform="translate({index * width + MARGIN})">{"".join(uses)}</g>')
    texts = [f'<text id="l{number}">{escape(line)}</text>' for line, number in known.items()]
    return "\n".join(
        [
            f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}">',
            f"<style>{STYLE}#film {{ animation: film {whole:.1f}s step-end infinite }}",
            f"@keyframes film {{ {' '.join(steps)} }}</style>",
            f"<defs>{''.join(texts)}</defs>",
            f'<rect width="{width}" height="{height}" rx="8"/>',
            f'<g id="film">{"".join(groups)}</g>',
            "</svg>\n",
        ]
    )


def main(picture, first, *command):
    seen, status = frames(first.encode(), command)
    with open(picture, "w", encoding="utf-8") as file:
        file.write(drawing(seen))
    return status


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    sys.exit(main(*sys.argv[1:]))
